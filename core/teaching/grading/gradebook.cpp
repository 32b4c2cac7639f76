#include "grading/gradebook.h"

#include <algorithm>
#include <map>
#include <utility>

#include "base/ascii.h"
#include "base/assert.h"
#include "base/csv.h"
#include "base/plain_line.h"
#include "base/text.h"
#include "grading/escaped_text.h"

namespace paxoscope::grading {
namespace {

/// Returns the id of the exam that most codes name. The exam that reaches that count first wins a tie.
std::string most_frequent_exam(const std::vector<PastedRow>& rows) {
  std::map<std::string, size_t> counts;
  std::string best;
  size_t best_count = 0;
  for (const PastedRow& row : rows) {
    for (const PastedCode& code : row.codes) {
      if (!code.intact) continue;
      const std::string id = assignment_id(read_submission(code.text)->assignment);
      if (++counts[id] <= best_count) continue;
      best = id;
      best_count = counts[id];
    }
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
    if ((answer >> i & 1) != 0) append_item(text, ", ", question.options[i].words);
  return text.empty() ? "none of the options" : text;
}

bool spreadsheet_would_convert(std::string_view name) {
  if (name.empty()) return false;
  const std::string lower = ascii_lowercase(name);
  const bool starts_with_sign =
      static_cast<unsigned char>(lower[0]) < 0x80 && (lower[0] < 'a' || lower[0] > 'z');
  // East Asian spreadsheets treat the full-width forms from U+FF00 like ASCII.
  const bool full_width = name.starts_with("\xef\xbc");
  const bool has_digit = name.find_first_of("0123456789") != std::string_view::npos;
  return starts_with_sign || full_width || has_digit || lower == "true" || lower == "false";
}

}  // namespace

std::string csv_name(std::string_view name) {
  return csv_cell(concat(spreadsheet_would_convert(name) ? "'" : "", name));
}

std::string csv_student_number(std::string_view number) {
  const bool is_plain = !number.empty() && ascii_lowercase(number).find_first_not_of(
                                               "0123456789abcdefghijklmnopqrstuvwxyz") == std::string::npos;
  return is_plain ? std::string(number) : csv_cell(number);
}

std::string csv_note(const UnmarkedEntry& entry) {
  return csv_cell(plain_line(entry.message()));
}

Result<ImportReport> Gradebook::read_codes(std::string_view text) {
  if (text.size() > kMaxPastedBytes)
    return fail(
        "The text is longer than the limit of 1 MB, so nothing was imported. Paste it in smaller parts.");
  const std::vector<PastedRow> rows =
      read_rows(text, {}, [](std::string_view code) { return read_submission(code).has_value(); });
  const std::string expected = students_.empty() ? most_frequent_exam(rows) : assignment_id(assignment());
  const auto offer = [&](const PastedCode& code, const PastedRow& row) { return admit(code, row, expected); };
  return ledger_.import(rows, {}, AdmitCode(offer));
}

Admission Gradebook::admit(const PastedCode& code, const PastedRow& row, const std::string& expected_exam) {
  auto submission = read_submission(code.text);
  if (!submission) return {tl::unexpected<Error>(submission.error())};
  // Individual questions may depend on the name, which must then stay as it is.
  if (submission->name.empty() && !submission->assignment.individual && row.label_is_name)
    submission->name = row.label;
  const std::string& name = submission->name;
  if (const std::string id = assignment_id(submission->assignment); id != expected_exam)
    return {fail(other_exam_error(id, expected_exam)), false, name};
  // Equal codes without a name may well come from different students.
  const auto same =
      name.empty() ? students_.end() : std::find(students_.begin(), students_.end(), *submission);
  const auto index = static_cast<size_t>(same - students_.begin());
  if (same != students_.end()) return {index, false, name};
  return {add(*submission).map([index] { return index; }), true, name};
}

Result<void> Gradebook::add(Submission submission) {
  if (students_.size() >= kMaxStudents) {
    return fail(concat("The table is at its limit of ", kMaxStudents,
                       " students. Export it, clear it, and import the remaining codes."));
  }
  if (!students_.empty() && submission.assignment != assignment())
    return fail(other_exam_error(assignment_id(submission.assignment), assignment_id(assignment())));
  students_.push_back(std::move(submission));
  skip_marked_students();
  return {};
}

void Gradebook::skip_marked_students() {
  while (marked_ < students_.size() && questions_.contains(student_plan(students_[marked_]).seed)) ++marked_;
}

const std::vector<exam::Question>& Gradebook::questions_of(const Submission& student) const {
  const auto found = questions_.find(student_plan(student).seed);
  PAXO_ASSERT(found != questions_.end());
  return found->second;
}

bool Gradebook::advance() {
  if (marked_ == students_.size()) return ready();
  const exam::Plan plan = student_plan(students_[marked_]);
  exam::Drawer& drawer = drawer_ ? *drawer_ : drawer_.emplace(plan);
  drawer.draw();
  if (drawer.asked().size() < plan.count) return false;
  // The runs of a whole class's questions would take too much memory.
  for (const exam::Question& question : drawer.asked()) {
    exam::Question& kept = questions_[plan.seed].emplace_back();
    kept.kind = question.kind;
    kept.text = question.text;
    kept.options = question.options;
  }
  drawer_.reset();
  skip_marked_students();
  return ready();
}

bool Gradebook::ready() const {
  return !students_.empty() && marked_ == students_.size();
}

Mark Gradebook::mark(const Submission& student, size_t question) const {
  if (question >= student.answers.size()) return Mark::unanswered;
  return exam::is_correct(questions_of(student)[question], student.answers[question]) ? Mark::correct
                                                                                      : Mark::incorrect;
}

size_t Gradebook::correct_answers(const Submission& student) const {
  size_t correct = 0;
  const std::vector<exam::Question>& asked = questions_of(student);
  for (size_t i = 0; i < student.answers.size(); ++i)
    correct += exam::is_correct(asked[i], student.answers[i]) ? 1 : 0;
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
        if (!assignment().individual) ++mistakes[student.answers[question]];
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
  const bool numbered = assignment().asks_number;
  text += concat("Name,", numbered ? "Student number," : "", "Correct,Questions,Percent,Result");
  for (size_t i = 0; i < count; ++i) text += concat(",Q", i + 1);
  const bool has_notes = ledger_.has_problems();
  text += has_notes ? ",Note\r\n" : "\r\n";
  for (const Submission& student : students_) {
    const size_t correct = correct_answers(student);
    text +=
        concat(csv_name(student.name), ",", numbered ? csv_student_number(student.number) + "," : "", correct,
               ",", count, ",", percent(correct, count), ",", outcome_label(assignment(), correct));
    for (size_t i = 0; i < count; ++i) {
      const Mark given = mark(student, i);
      text += given == Mark::correct ? ",1" : given == Mark::incorrect ? ",0" : ",";
    }
    text += has_notes ? ",\r\n" : "\r\n";
  }
  for (const UnmarkedEntry& entry : ledger_.entries())
    if (entry.is_problem())
      text += concat(csv_name(entry.label), numbered ? ",,,,," : ",,,,", status_label(entry.status),
                     std::string(count + 1, ','), csv_note(entry), "\r\n");
  return text;
}

const char* outcome_label(const Assignment& assignment, size_t correct) {
  const std::optional<bool> passed = passes(assignment, correct);
  return !passed ? "" : *passed ? "Passed" : "Failed";
}

}  // namespace paxoscope::grading
