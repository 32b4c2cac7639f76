#include "scenarios/grading/gradebook.h"

#include <algorithm>
#include <map>
#include <utility>

#include "base/text.h"
#include "scenarios/grading/pasted_codes.h"

namespace paxoscope::grading {
namespace {

/// Returns the id of the exam that most codes name. The exam that reaches that count first wins a tie.
std::string most_frequent_exam(const std::vector<PastedCode>& codes) {
  std::map<std::string, size_t> counts;
  std::string best;
  size_t best_count = 0;
  for (const PastedCode& code : codes) {
    if (!code.submission) continue;
    const std::string id = assignment_id(code.submission->assignment);
    if (++counts[id] <= best_count) continue;
    best = id;
    best_count = counts[id];
  }
  return best;
}

std::string other_exam_error(const std::string& id, const std::string& expected) {
  return concat("The result code is for ", id, ", but the table is for ", expected,
                ". Clear the table to import this code.");
}

std::string describe_answer(const exam::Question& question, uint32_t answer) {
  std::string text;
  for (size_t i = 0; i < question.options.size(); ++i)
    if ((answer >> i & 1) != 0) text += concat(text.empty() ? "" : ", ", question.options[i].words);
  return text.empty() ? "none of the options" : text;
}

bool spreadsheet_would_convert(std::string_view name) {
  if (name.empty()) return false;
  std::string lower(name);
  for (char& c : lower) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  const bool starts_with_sign =
      static_cast<unsigned char>(lower[0]) < 0x80 && (lower[0] < 'a' || lower[0] > 'z');
  // East Asian spreadsheets treat the full-width forms from U+FF00 like ASCII.
  const bool full_width = name.starts_with("\xef\xbc");
  const bool has_digit = name.find_first_of("0123456789") != std::string_view::npos;
  return starts_with_sign || full_width || has_digit || lower == "true" || lower == "false";
}

}  // namespace

std::string csv_name(std::string_view name) {
  std::string cell = spreadsheet_would_convert(name) ? "\"'" : "\"";
  for (const char c : name) cell.append(c == '"' ? 2 : 1, c);
  return cell + "\"";
}

Result<ImportReport> Gradebook::read_codes(std::string_view text) {
  if (text.size() > kMaxPastedBytes)
    return fail(
        "The text is longer than the limit of 1 MB, so nothing was imported. Paste it in smaller parts.");
  PastedCodes found = find_codes(text);
  const std::string expected =
      students_.empty() ? most_frequent_exam(found.codes) : assignment_id(assignment());
  ImportReport report;
  report.lines_without_code = std::move(found.lines_without_code);
  size_t last_rejected_line = 0;
  for (const PastedCode& code : found.codes) {
    const auto reject = [&](const std::string& reason) {
      report.errors.push_back(concat("Line ", code.line, ": ", reason));
      if (std::exchange(last_rejected_line, code.line) != code.line)
        report.rejected_text += concat(code.text, "\n");
    };
    if (!code.submission) {
      reject(code.submission.error().text);
      continue;
    }
    const Submission& submission = *code.submission;
    // Equal codes without a name may well come from different students.
    const bool duplicate = !submission.name.empty() &&
                           std::find(students_.begin(), students_.end(), submission) != students_.end();
    if (const std::string id = assignment_id(submission.assignment); id != expected)
      reject(other_exam_error(id, expected));
    else if (duplicate)
      ++report.duplicates;
    else if (const auto added = add(submission); !added)
      reject(added.error().text);
    else
      ++report.added;
  }
  return report;
}

Result<void> Gradebook::add(Submission submission) {
  if (students_.size() >= kMaxStudents) {
    return fail(concat("The table is at its limit of ", kMaxStudents,
                       " students. Export it, clear it, and import the remaining codes."));
  }
  if (students_.empty())
    drawer_.emplace(submission.assignment.plan);
  else if (submission.assignment != assignment())
    return fail(other_exam_error(assignment_id(submission.assignment), assignment_id(assignment())));
  students_.push_back(std::move(submission));
  return {};
}

bool Gradebook::advance() {
  if (drawer_ && !ready()) drawer_->draw();
  return ready();
}

bool Gradebook::ready() const {
  return drawer_ && questions().size() == assignment().plan.count;
}

Mark Gradebook::mark(const Submission& student, size_t question) const {
  if (question >= student.answers.size()) return Mark::unanswered;
  return exam::is_correct(questions()[question], student.answers[question]) ? Mark::correct : Mark::incorrect;
}

size_t Gradebook::correct_answers(const Submission& student) const {
  size_t correct = 0;
  for (size_t i = 0; i < student.answers.size(); ++i) correct += mark(student, i) == Mark::correct ? 1 : 0;
  return correct;
}

QuestionStatistics Gradebook::statistics(size_t question) const {
  QuestionStatistics result;
  std::map<uint32_t, size_t> mistakes;
  for (const Submission& student : students_) {
    switch (mark(student, question)) {
      case Mark::correct:
        ++result.correct;
        break;
      case Mark::unanswered:
        ++result.unanswered;
        break;
      case Mark::incorrect:
        ++mistakes[student.answers[question]];
        break;
    }
  }
  for (const auto& [answer, count] : mistakes) {
    if (count <= result.common_mistake_count) continue;
    result.common_mistake = describe_answer(questions()[question], answer);
    result.common_mistake_count = count;
  }
  return result;
}

std::string Gradebook::csv() const {
  const size_t count = questions().size();
  std::string text = "\xef\xbb\xbf";
  text += "Name,Correct,Questions,Percent,Result";
  for (size_t i = 0; i < count; ++i) text += concat(",Q", i + 1);
  text += "\r\n";
  for (const Submission& student : students_) {
    const size_t correct = correct_answers(student);
    text += concat(csv_name(student.name), ",", correct, ",", count, ",", percent(correct, count), ",",
                   outcome_label(assignment(), correct));
    for (size_t i = 0; i < count; ++i) {
      const Mark given = mark(student, i);
      text += given == Mark::correct ? ",1" : given == Mark::incorrect ? ",0" : ",";
    }
    text += "\r\n";
  }
  return text;
}

const char* outcome_label(const Assignment& assignment, size_t correct) {
  const std::optional<bool> passed = passes(assignment, correct);
  return !passed ? "" : *passed ? "Passed" : "Failed";
}

}  // namespace paxoscope::grading
