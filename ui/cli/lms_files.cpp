#include "ui/cli/lms_files.h"

#include <algorithm>
#include <optional>
#include <span>
#include <string_view>

#include "base/ascii.h"
#include "grading/escaped_text.h"

namespace paxoscope::command {
namespace {

// In these patterns, '*' stands for any text, '?' for a character other than a space, '#' for a number, and
// '9' for one digit. What precedes the '|' identifies the submission.
constexpr std::string_view kSubmissionPatterns[] = {
    "*_assignsubmission_|*",  // Moodle
    "99#-99# - |*",           // Brightspace
    "submission_9999#|",      // Gradescope
    "*, *?(*)|",              // Sakai
};
/// These LMSs put all files into one directory.
constexpr std::string_view kSubmittedFilePatterns[] = {
    // Blackboard, in English and in other languages
    "*_attempt_9999-99-99-99-99-99|*", "*_attempt_9999-99-99|*", "*_*_9999-99-99-99-99-99|_*",
    "*_*_9999-99-99-99-99-99|.txt",
    // Canvas
    "*_999#_|999#_*", "*_999#_|text.html", "*_999#_|link.html"};
constexpr std::string_view kReceiptPatterns[] = {
    "*_*_9999-99-99.txt", "*_*_9999-99-99-99-99-99.txt", "timestamp.txt", "comments.txt",
    "feedbacktext.html",  "feedback attachment(s)",      "metadata.yml",  "submission attachment(s)"};
constexpr std::string_view kIndexPatterns[] = {"index.htm",  "index.html",  "*manifest.xml",
                                               "grades.csv", "grades.xls*", "submission_metadata.*",
                                               "receipt.*"};
constexpr std::string_view kSystemFilePatterns[] = {"thumbs.db", "desktop.ini", "*:zone.identifier"};

/// Returns how much of `name` comes after the pattern's '|', or nothing if it does not match.
std::optional<size_t> match_file_name(std::string_view pattern, std::string_view name) {
  if (pattern.empty()) return name.empty() ? std::optional<size_t>(0) : std::nullopt;
  const std::string_view rest = pattern.substr(1);
  const size_t digits = std::min(name.find_first_not_of("0123456789"), name.size());
  switch (pattern.front()) {
    case '|':
      return match_file_name(rest, name) ? std::optional(name.size()) : std::nullopt;
    case '*':
      for (size_t length = 0; length <= name.size(); ++length)
        if (const auto match = match_file_name(rest, name.substr(length))) return match;
      return {};
    case '?':
      return !name.empty() && name.front() != ' ' ? match_file_name(rest, name.substr(1)) : std::nullopt;
    case '#':
      return digits > 0 ? match_file_name(rest, name.substr(digits)) : std::nullopt;
    case '9':
      return digits > 0 ? match_file_name(rest, name.substr(1)) : std::nullopt;
    default:
      return name.starts_with(pattern.front()) ? match_file_name(rest, name.substr(1)) : std::nullopt;
  }
}

bool matches_any_name(std::span<const std::string_view> patterns, std::string_view name) {
  return std::ranges::any_of(
      patterns, [&](std::string_view pattern) { return match_file_name(pattern, name).has_value(); });
}

/// Sakai's student directory is two levels above an attachment, and so is Moodle's above a file in a folder.
constexpr int kMaxSubmissionDepth = 2;

std::string submission_owner(std::filesystem::path path) {
  const auto owner_by = [&path](std::span<const std::string_view> patterns) -> std::string {
    const std::string name = ascii_lowercase(path.filename().string());
    for (const std::string_view pattern : patterns)
      if (const auto after = match_file_name(pattern, name))
        return (path.parent_path() / name.substr(0, name.size() - *after)).string();
    return {};
  };
  std::string owner = owner_by(kSubmissionPatterns);
  if (owner.empty()) owner = owner_by(kSubmittedFilePatterns);
  // A student's directory takes precedence over the name that the student gave a file in it.
  for (int depth = 0; depth < kMaxSubmissionDepth; ++depth) {
    path = path.parent_path();
    if (std::string directory = owner_by(kSubmissionPatterns); !directory.empty()) return directory;
  }
  return owner;
}

}  // namespace

LmsFile describe_lms_file(const std::filesystem::path& path) {
  const std::string name = ascii_lowercase(path.filename().string());
  LmsFile file{.owner = submission_owner(path)};
  file.is_index = file.owner.empty() && matches_any_name(kIndexPatterns, name);
  file.is_generated = file.is_index || is_system_entry(path) ||
                      (!file.owner.empty() && matches_any_name(kReceiptPatterns, name));
  return file;
}

bool is_hidden_entry(const std::filesystem::path& path) {
  const std::string name = path.filename().string();
  return name.starts_with('.') || name == "__MACOSX";
}

bool is_system_entry(const std::filesystem::path& path) {
  return is_hidden_entry(path) ||
         matches_any_name(kSystemFilePatterns, ascii_lowercase(path.filename().string()));
}

}  // namespace paxoscope::command
