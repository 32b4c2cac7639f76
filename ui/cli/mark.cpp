#include "ui/cli/mark.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <nlohmann/json.hpp>

#include "scenarios/assignment/markbook.h"
#include "ui/cli/command.h"

namespace paxoscope::command {
namespace {

constexpr size_t kMaxMarkedEntries = 10'000;

Result<std::string> read_code_file(const std::string& path) {
  std::ifstream file;
  if (path != "-") file.open(path, std::ios::binary);
  std::istream& stream = path == "-" ? std::cin : file;
  std::string text(grading::kMaxPastedBytes + 1, '\0');
  if (stream.read(text.data(), static_cast<std::streamsize>(text.size())))
    return fail("The file is larger than the limit of 1 MB.");
  if (!stream.eof()) return fail("The file cannot be read.");
  text.resize(static_cast<size_t>(stream.gcount()));
  std::erase(text, '\0');  // Codes are ASCII, so this is all that it takes to find them in UTF-16.
  return text;
}

Result<assignment::Assignment> assignment_to_mark(const std::string& argument) {
  std::error_code ignored;
  auto found = std::filesystem::is_regular_file(argument, ignored)
                   ? read_code_file(argument).and_then(assignment::find_assignment)
                   : assignment::find_assignment(argument);
  if (const auto valid = found.and_then(assignment::check_assignment); !valid)
    return fail(concat("--assignment: ", valid.error().text));
  return found;
}

/// Returns `path` itself, or the files at any depth below it in sorted order, except hidden ones.
Result<std::vector<std::string>> code_files_in(const std::string& path) {
  std::error_code error, ignored;
  if (path != "-" && !std::filesystem::exists(path, error))
    return fail(concat(path, ": no such file or directory"));
  if (!std::filesystem::is_directory(path, ignored)) return std::vector{path};
  std::vector<std::string> files;
  size_t entries = 0;
  for (std::filesystem::recursive_directory_iterator entry(path, error), end; !error && entry != end;
       entry.increment(error)) {
    if (++entries > kMaxMarkedEntries)
      return fail(concat(path, " has more than ", kMaxMarkedEntries,
                         " entries; name the directory that holds the codes"));
    if (entry->path().filename().string().starts_with('.'))
      entry.disable_recursion_pending();
    else if (entry->is_regular_file(ignored))
      files.push_back(entry->path().string());
  }
  if (error) return fail(concat(path, ": ", error.message()));
  std::sort(files.begin(), files.end());
  return files;
}

/// Adds the file's codes to `book`, and returns what is wrong with it.
std::vector<std::string> import_code_file(const std::string& file, assignment::Markbook& book) {
  const auto report =
      read_code_file(file).and_then([&](const std::string& text) { return book.read_codes(text, file); });
  if (!report) return {report.error().text};
  if (report->added > 0 || !report->errors.empty()) return report->errors;
  return {report->duplicates > 0
              ? "The file only repeats a code from an earlier file."
              : "The file has no hand-in code. It must be text, not a PDF, Word or ZIP file."};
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

void print_marks_json(const assignment::Markbook& book, const nlohmann::ordered_json& rejected) {
  using nlohmann::ordered_json;
  ordered_json results = ordered_json::array();
  for (const assignment::MarkedCode& row : book.marked())
    results.push_back(
        {{"name", row.student.name},
         {"number", row.student.number},
         {"attempt", row.attempt},
         {"variant", row.variant},
         {"outcome", marked_outcome_id(row.outcome)},
         {"moves", row.moves},
         {"identical_group", row.identical_group == 0 ? ordered_json() : ordered_json(row.identical_group)},
         {"detail", row.detail},
         {"file", row.source}});
  const ordered_json report = {{"assignment", assignment_id(book.assignment())},
                               {"title", original_title(book.assignment())},
                               {"results", results},
                               {"rejected", rejected}};
  say(report.dump(-1, ' ', false, ordered_json::error_handler_t::replace));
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
  say(book.summary());
}

}  // namespace

int mark_codes(const MarkArguments& arguments) {
  const auto task = assignment_to_mark(arguments.assignment);
  if (!task) return bad_input(task.error().text);
  assignment::Markbook book(*task);
  nlohmann::ordered_json rejected = nlohmann::ordered_json::array();
  for (const std::string& path : arguments.paths) {
    const auto files = code_files_in(path);
    if (!files) return bad_input(files.error().text);
    for (const std::string& file : *files) {
      for (const std::string& error : import_code_file(file, book)) {
        print_safe_line(stderr, concat("paxoscope: ", file, ": ", error));
        rejected.push_back({{"file", file}, {"error", error}});
      }
    }
  }
  if (book.size() == 0 && rejected.empty()) return bad_input("there are no files to mark");
  book.advance(SIZE_MAX);
  if (arguments.json)
    print_marks_json(book, rejected);
  else if (arguments.csv)
    std::fputs(book.csv().c_str(), stdout);
  else
    print_marks_table(book);
  if (std::fflush(stdout) != 0 || std::ferror(stdout) != 0) return bad_input("cannot write the results");
  return rejected.empty() ? kHeld : kNotHeld;
}

}  // namespace paxoscope::command
