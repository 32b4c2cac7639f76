#include "ui/cli/mark.h"

#include <algorithm>
#include <filesystem>
#include <map>

#include "assignment/class_results.h"
#include "base/json_writer.h"
#include "base/quantity.h"
#include "ui/cli/command.h"
#include "ui/cli/mark_files.h"

namespace paxoscope::command {
namespace {

/// Standard error gets at most this many problems, and as many ignored rows, for each file.
constexpr size_t kMaxMessagesPerFile = 50;

Result<assignment::Assignment> assignment_to_mark(const std::string& argument) {
  std::error_code ignored;
  auto found = std::filesystem::is_regular_file(argument, ignored)
                   ? read_code_file(argument).and_then(
                         [](const CodeFileText& file) { return assignment::find_assignment(file.text); })
                   : assignment::find_assignment(argument);
  if (const auto valid = found.and_then(assignment::check_assignment); !valid)
    return fail(concat("--assignment: ", valid.error().text));
  return found;
}

Result<std::vector<grading::ListedStudent>> class_list_in(const std::string& path) {
  auto listed = read_code_file(path).and_then([](const CodeFileText& file) {
    return file.is_binary ? fail("The file is not text. Save it as CSV.")
                          : grading::read_class_list(file.text);
  });
  if (!listed) return fail(concat("--class-list: ", path, ": ", listed.error().text));
  return listed;
}

/// Reports what gave no result on standard error. `owned_files` are one student's each, so the text around
/// their codes is not worth a message.
void report_unmarked(const assignment::Markbook& book, const std::set<std::string>& owned_files) {
  const auto report = [](std::string_view file, std::string_view message) {
    print_safe_line(stderr, concat("paxoscope: ", file, ": ", message));
  };
  // The problems come last, where they do not scroll away.
  for (const bool problems : {false, true}) {
    std::map<std::string_view, size_t> messages;  // By file.
    for (const grading::UnmarkedEntry& entry : book.ledger().entries()) {
      const bool surrounds_code =
          entry.place.line > 0 && !entry.original && owned_files.contains(entry.place.file);
      if (entry.is_problem() != problems || (!problems && surrounds_code)) continue;
      const bool sums_up_rest = problems && entry.count > 1;
      if (!sums_up_rest && ++messages[entry.place.file] > kMaxMessagesPerFile) continue;
      report(entry.place.file, concat(entry.message(), " [", status_label(entry.status),
                                      entry.label.empty() ? "" : ": ", entry.label, "]"));
    }
    for (const auto& [file, count] : messages)
      if (count > kMaxMessagesPerFile)
        report(file,
               concat("Use --json to see ", quantity(count - kMaxMessagesPerFile, "more message"), "."));
  }
  // A later attempt may have been handed in by another student, so the teacher should see where it was.
  for (size_t i = 0; i < book.size(); ++i) {
    const assignment::MarkedCode& row = book.rows()[i];
    const std::string note = book.ledger().origin_note(i);
    if (row.attempt > 1)
      report(row.source,
             concat("Line ", row.line, ": Marked as ", student_label(row), note.empty() ? "." : ". ", note));
  }
}

Json unmarked_json(const grading::UnmarkedEntry& entry) {
  Json json = {{"file", entry.place.file},
               {entry.is_problem() ? "error" : "reason", entry.message()},
               {"line", entry.place.line == 0 ? Json() : Json(entry.place.line)},
               {"row", entry.label},
               {"count", entry.count}};
  if (entry.original) json["duplicate_of"] = {{"file", entry.original->file}, {"line", entry.original->line}};
  return json;
}

const char* marked_outcome_id(assignment::Outcome outcome) {
  switch (outcome) {
    case assignment::Outcome::reached:
      return "reached";
    case assignment::Outcome::not_reached:
      return "not_reached";
    case assignment::Outcome::invalid:
      return "invalid";
  }
  return "";
}

Json class_rows_json(const std::vector<assignment::ClassRow>& rows) {
  Json json = Json::array();
  for (const assignment::ClassRow& row : rows)
    json.push_back({{"name", row.student.name},
                    {"number", row.student.number},
                    {"result", row.code ? Json(*row.code) : Json()},
                    {"attempts", row.attempts},
                    {"note", row.note}});
  return json;
}

void print_marks_json(const assignment::Markbook& book,
                      const std::optional<assignment::ClassResults>& by_student) {
  Json results = Json::array();
  for (const assignment::MarkedCode& row : book.marked())
    results.push_back({{"name", row.student.name},
                       {"number", row.student.number},
                       {"attempt", row.attempt},
                       {"variant", row.variant},
                       {"outcome", marked_outcome_id(row.outcome)},
                       {"moves", row.moves},
                       {"identical_group", row.identical_group == 0 ? Json() : Json(row.identical_group)},
                       {"detail", row.detail},
                       {"file", row.source},
                       {"line", row.line}});
  Json rejected = Json::array(), ignored = Json::array();
  for (const grading::UnmarkedEntry& entry : book.ledger().entries())
    (entry.is_problem() ? rejected : ignored).push_back(unmarked_json(entry));
  Json report = {{"assignment", assignment_id(book.assignment())},
                 {"title", original_title(book.assignment())},
                 {"results", results},
                 {"rejected", rejected},
                 {"ignored", ignored}};
  if (by_student) {
    report["students"] = class_rows_json(by_student->students);
    report["unmatched"] = class_rows_json(by_student->unmatched);
  }
  say(json_line(report));
}

std::string marks_column(std::string text, size_t width) {
  text.resize(width, ' ');
  return text;
}

/// The name comes last, because its width on a terminal is unknown. `code` may be null.
void print_marks_row(const char* goal, const assignment::MarkedCode* code, const std::string& student) {
  const uint32_t group = code != nullptr ? code->identical_group : 0;
  say(marks_column(goal, 13), marks_column(code != nullptr ? concat(code->moves) : "", 7),
      marks_column(group == 0 ? "" : concat("group ", group), 11), student);
  if (code != nullptr && code->outcome == assignment::Outcome::invalid) say("  ", code->detail);
}

void print_problem_row(const grading::UnmarkedEntry& entry) {
  const std::string place =
      concat(entry.place.file, entry.place.line == 0 ? "" : concat(", line ", entry.place.line));
  say(marks_column(status_label(entry.status), 31),
      entry.label.empty() ? place : concat(entry.label, " (", place, ")"),
      entry.count > 1 ? concat(" and ", entry.count - 1, " more") : "");
}

void print_class_rows(const assignment::Markbook& book, const assignment::ClassResults& results) {
  for (const auto* rows : {&results.students, &results.unmatched})
    for (const assignment::ClassRow& row : *rows) {
      print_marks_row(rows == &results.unmatched ? "Unmatched" : goal_label(book, row),
                      row.code ? &book.rows()[*row.code] : nullptr, student_label(row.student));
      if (!row.note.empty()) say("  ", row.note);
    }
  for (const size_t entry : results.other_problems) print_problem_row(book.ledger().entries()[entry]);
  say(class_summary(book, results));
}

void print_marks_table(const assignment::Markbook& book,
                       const std::optional<assignment::ClassResults>& by_student) {
  say(original_title(book.assignment()), " (assignment ", assignment_id(book.assignment()), ")");
  say("Goal         Moves  Identical  Student");
  if (by_student) return print_class_rows(book, *by_student);
  for (const assignment::MarkedCode& row : book.marked())
    print_marks_row(outcome_label(row.outcome), &row, student_label(row));
  for (const grading::UnmarkedEntry& entry : book.ledger().entries())
    if (entry.is_problem()) print_problem_row(entry);
  say(book.summary());
  if (book.ledger().has_problems()) say(book.ledger().summary());
}

}  // namespace

int mark_codes(const MarkArguments& arguments) {
  const auto task = assignment_to_mark(arguments.assignment);
  if (!task) return bad_input(task.error().text);
  if (arguments.class_list == "-" && std::ranges::count(arguments.paths, "-") != 0)
    return bad_input("--class-list and the codes cannot both come from standard input");
  const auto listed = arguments.class_list.empty() ? std::vector<grading::ListedStudent>()
                                                   : class_list_in(arguments.class_list);
  if (!listed) return bad_input(listed.error().text);
  assignment::Markbook book(*task);
  const auto owned_files =
      import_code_files(arguments.paths, {arguments.assignment, arguments.class_list}, book);
  if (!owned_files) return bad_input(owned_files.error().text);
  const bool has_problems = book.ledger().has_problems();
  if (book.size() == 0 && !has_problems) return bad_input("there are no files to mark");
  report_unmarked(book, *owned_files);
  book.advance(SIZE_MAX);
  std::optional<assignment::ClassResults> by_student;
  if (!listed->empty()) {
    by_student = match_class(book, *listed);
    for (const assignment::ClassRow& row : by_student->unmatched)
      print_safe_line(stderr, concat("paxoscope: ", book.rows()[*row.code].source, ": ", row.note,
                                     " [Unmatched: ", student_label(row.student), "]"));
  }
  if (arguments.json)
    print_marks_json(book, by_student);
  else if (arguments.csv)
    std::fputs((by_student ? class_csv(book, *by_student) : book.csv()).c_str(), stdout);
  else
    print_marks_table(book, by_student);
  if (std::fflush(stdout) != 0 || std::ferror(stdout) != 0) return bad_input("cannot write the results");
  return (by_student ? by_student->has_problems : has_problems) ? kNotHeld : kHeld;
}

}  // namespace paxoscope::command
