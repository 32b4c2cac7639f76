#include "ui/cli/mark.h"

#include <algorithm>
#include <filesystem>
#include <map>

#include "base/quantity.h"
#include "scenarios/assignment/markbook.h"
#include "tester/json_writer.h"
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

void print_marks_json(const assignment::Markbook& book) {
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
  const Json report = {{"assignment", assignment_id(book.assignment())},
                       {"title", original_title(book.assignment())},
                       {"results", results},
                       {"rejected", rejected},
                       {"ignored", ignored}};
  say(json_line(report));
}

void print_marks_table(const assignment::Markbook& book) {
  const auto column = [](std::string text, size_t width) {
    text.resize(width, ' ');
    return text;
  };
  say(original_title(book.assignment()), " (assignment ", assignment_id(book.assignment()), ")");
  // The name comes last, because its width on a terminal is unknown.
  say("Goal         Moves  Identical  Student");
  for (const assignment::MarkedCode& row : book.marked()) {
    say(column(outcome_label(row.outcome), 13), column(concat(row.moves), 7),
        column(row.identical_group == 0 ? "" : concat("group ", row.identical_group), 11),
        student_label(row));
    if (row.outcome == assignment::Outcome::invalid) say("  ", row.detail);
  }
  for (const grading::UnmarkedEntry& entry : book.ledger().entries()) {
    if (!entry.is_problem()) continue;
    const std::string place =
        concat(entry.place.file, entry.place.line == 0 ? "" : concat(", line ", entry.place.line));
    say(column(status_label(entry.status), 31),
        entry.label.empty() ? place : concat(entry.label, " (", place, ")"),
        entry.count > 1 ? concat(" and ", entry.count - 1, " more") : "");
  }
  say(book.summary());
  if (book.ledger().has_problems()) say(book.ledger().summary());
}

}  // namespace

int mark_codes(const MarkArguments& arguments) {
  const auto task = assignment_to_mark(arguments.assignment);
  if (!task) return bad_input(task.error().text);
  assignment::Markbook book(*task);
  const auto owned_files = import_code_files(arguments.paths, arguments.assignment, book);
  if (!owned_files) return bad_input(owned_files.error().text);
  const bool has_problems = book.ledger().has_problems();
  if (book.size() == 0 && !has_problems) return bad_input("there are no files to mark");
  report_unmarked(book, *owned_files);
  book.advance(SIZE_MAX);
  if (arguments.json)
    print_marks_json(book);
  else if (arguments.csv)
    std::fputs(book.csv().c_str(), stdout);
  else
    print_marks_table(book);
  if (std::fflush(stdout) != 0 || std::ferror(stdout) != 0) return bad_input("cannot write the results");
  return has_problems ? kNotHeld : kHeld;
}

}  // namespace paxoscope::command
