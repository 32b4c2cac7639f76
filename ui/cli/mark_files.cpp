#include "ui/cli/mark_files.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <map>

#include "base/ascii.h"
#include "base/decode_text.h"
#include "base/text.h"
#include "grading/escaped_text.h"
#include "ui/cli/lms_files.h"

namespace paxoscope::command {
namespace {

constexpr size_t kMaxMarkedEntries = 10'000;
/// The errors of a file that is not UTF-8, without and with something that looks like a code.
constexpr std::string_view kUndecodableFile = "undecodable-file";
constexpr std::string_view kUndecodableCodes = "undecodable-codes";

/// A file or directory entry, and what reading it found.
struct CodeFile {
  std::string path;
  LmsFile lms = describe_lms_file(path);
  bool is_unreadable = false;  ///< It may have a code that nobody has seen.
  std::string problem = {};    ///< Why it gave no code. An entry that has one from the start is not read.
};

bool has_signature(std::string_view bytes, std::initializer_list<std::string_view> signatures) {
  return std::ranges::any_of(signatures, [&](std::string_view start) { return bytes.starts_with(start); });
}

/// Returns the ASCII characters of a binary document, among which there may be a code.
std::string document_strings(std::string bytes) {
  std::erase(bytes, '\0');
  std::ranges::replace_if(
      bytes, [](char c) { return static_cast<unsigned char>(c) >= 0x80; }, '?');
  return bytes;
}

bool is_intact_hand_in(std::string_view code) {
  return assignment::parse_hand_in(code).has_value();
}

bool has_only_system_entries(const std::filesystem::path& directory) {
  std::error_code error;
  for (std::filesystem::directory_iterator entry(directory, error), end; !error && entry != end;
       entry.increment(error))
    if (!is_system_entry(entry->path())) return false;
  return true;
}

/// Appends `path` itself, or everything at any depth below it in sorted order.
Result<void> list_code_files(const std::string& path, std::vector<CodeFile>& files) {
  std::error_code error, ignored;
  if (path != "-" && !std::filesystem::exists(path, error))
    return fail(concat(path, ": no such file or directory"));
  if (!std::filesystem::is_directory(path, ignored)) {
    files.push_back({path});
    return {};
  }
  const size_t first = files.size();
  size_t entries = 0;
  for (std::filesystem::recursive_directory_iterator entry(path, error), end; !error && entry != end;
       entry.increment(error)) {
    if (++entries > kMaxMarkedEntries)
      return fail(concat(path, " has more than ", kMaxMarkedEntries,
                         " entries; name the directory that holds the codes"));
    CodeFile file{entry->path().string()};
    if (is_hidden_entry(entry->path())) {
      entry.disable_recursion_pending();
      file.problem = "It is hidden, so it was not read.";
    } else if (entry->is_directory(ignored) && !entry->is_symlink(ignored)) {
      if (!has_only_system_entries(entry->path())) continue;
      file.problem = "The directory is empty, or has only hidden or system files.";
    } else if (!entry->is_regular_file(ignored)) {
      file.problem = "It is not a regular file. To read it, name it on the command line.";
    }
    files.push_back(std::move(file));
  }
  if (error) return fail(concat(path, ": ", error.message()));
  std::ranges::sort(std::span(files).subspan(first), {}, &CodeFile::path);
  return {};
}

/// A student's own index.html is alone in its directory, but an LMS's stands beside the submissions.
void confirm_index_pages(std::vector<CodeFile>& files) {
  for (CodeFile& file : files) {
    if (!file.lms.is_index) continue;
    const std::string directory = std::filesystem::path(file.path).remove_filename().string();
    const bool has_company = std::ranges::any_of(files, [&](const CodeFile& other) {
      return !other.lms.is_generated && other.path.starts_with(directory);
    });
    if (!has_company) file.lms = {};
  }
}

void import_code_file(CodeFile& file, assignment::Markbook& book) {
  const auto content = read_code_file(file.path);
  // Only a page quotes what students wrote. Any other index that has codes is a table like every other.
  const bool is_index_page =
      file.lms.is_index && ascii_lowercase(file.path).rfind("index.htm") != std::string::npos;
  const auto report = content.and_then([&](const CodeFileText& read) {
    return book.read_codes(read.text, {file.path, file.lms.owner, is_index_page});
  });
  if (!report) {
    // A file that is not UTF-8 counts as one without a code, unless it is the class's table of codes.
    const bool is_table = file.lms.is_index && !is_index_page;
    const std::string_view cause = report.error().id;
    file.is_unreadable = cause == kUndecodableCodes ? is_table : cause != kUndecodableFile;
    file.problem = report.error().text;
  } else if (report->found_codes()) {
    return;
  } else if (content->is_binary) {
    file.problem =
        "The file has no hand-in code. It must be text, not an image or a PDF, Word, Excel or ZIP file.";
  } else if (content->text.find_first_not_of(" \t\r\n") == std::string::npos) {
    file.problem = "The file has no hand-in code, because it is empty.";
  } else if (assignment::find_assignment(content->text)) {
    file.problem = "The file has no hand-in code, only an assignment's link.";
  } else {
    file.problem = "The file has no hand-in code. A code begins with PXA.";
  }
}

/// Adds the student_key() of each intact code in the file.
void collect_students(const CodeFile& file, std::set<std::string>& students) {
  std::error_code ignored;
  // A pipe can be read only once.
  if (!file.problem.empty() || !std::filesystem::is_regular_file(file.path, ignored)) return;
  const auto content = read_code_file(file.path);
  if (!content) return;
  for (const grading::PastedCode& code : grading::find_codes(content->text, is_intact_hand_in))
    if (code.intact) students.insert(assignment::student_key(assignment::parse_hand_in(code.text)->student));
}

/// Forgets an owner who may stand for a whole class, because the names matched by coincidence: their files
/// hold several students' codes, or they have several uploads and nobody else has a file.
void confirm_owners(std::vector<CodeFile>& files) {
  std::map<std::string, std::set<std::string>> students;  // By owner. The empty one has all other uploads.
  size_t uploads = 0;
  for (const CodeFile& file : files) {
    if (!file.lms.owner.empty()) collect_students(file, students[file.lms.owner]);
    if (file.lms.is_generated) continue;
    students.try_emplace(file.lms.owner);
    ++uploads;
  }
  const bool one_owner_has_all = students.size() == 1 && uploads > 1;
  for (CodeFile& file : files)
    if (!file.lms.owner.empty() && (one_owner_has_all || students[file.lms.owner].size() > 1))
      file.lms = {.owner = {}, .is_generated = is_system_entry(file.path)};
}

std::string_view file_name_of(const CodeFile& file) {
  return std::string_view(file.path).substr(file.path.rfind('/') + 1);
}

/// Returns why ignoring a file without a code hides no student, or nothing if it might. `main_file` is the
/// most informative file of the same owner.
std::string reason_to_ignore(const CodeFile& file, const CodeFile& main_file) {
  if (file.is_unreadable) return {};
  if (!file.lms.owner.empty()) {
    if (&main_file == &file || (!main_file.problem.empty() && !file.lms.is_generated)) return {};
    return concat("It belongs to the same submission as ", file_name_of(main_file), ".");
  }
  if (file.lms.is_index) return "It is an LMS's index or receipt.";
  return file.lms.is_generated ? file.problem : std::string();
}

void account_for_files_without_code(const std::vector<CodeFile>& files, assignment::Markbook& book) {
  const auto rank = [](const CodeFile& file) {
    return file.problem.empty() ? 2 : file.lms.is_generated ? 0 : 1;
  };
  std::map<std::string, const CodeFile*> main_files;  // By owner.
  for (const CodeFile& file : files) {
    const CodeFile*& main_file = main_files[file.lms.owner];
    if (main_file == nullptr || rank(file) > rank(*main_file)) main_file = &file;
  }
  for (const CodeFile& file : files) {
    if (file.problem.empty()) continue;
    if (std::string reason = reason_to_ignore(file, *main_files[file.lms.owner]); !reason.empty())
      book.add_unmarked({grading::EntryStatus::ignored, {file.path}, {}, std::move(reason)});
    else if (file.lms.is_generated && !file.is_unreadable)
      book.add_unmarked({grading::EntryStatus::rejected,
                         {file.path},
                         {},
                         "The download has only this LMS-generated file for the student, and no code."});
    else
      book.add_unmarked({grading::EntryStatus::rejected, {file.path}, {}, file.problem});
  }
}

}  // namespace

Result<CodeFileText> read_code_file(const std::string& path) {
  std::ifstream file;
  if (path != "-") file.open(path, std::ios::binary);
  std::istream& stream = path == "-" ? std::cin : file;
  std::string bytes(grading::kMaxPastedBytes + 1, '\0');
  const bool too_large = !stream.read(bytes.data(), static_cast<std::streamsize>(bytes.size())).fail();
  if (!too_large && !stream.eof()) return fail("The file cannot be read.");
  bytes.resize(static_cast<size_t>(stream.gcount()));
  // An archive may store some of its files uncompressed, and reading only those would lose the others.
  const bool is_archive = has_signature(bytes, {"PK\3\4", "\x1f\x8b", "7z\xbc\xaf", "Rar!"});
  const bool is_document =
      has_signature(bytes, {"%PDF", "\xd0\xcf\x11\xe0", "\x89PNG", "\xff\xd8\xff", "GIF8"});
  if (is_archive || (is_document && too_large)) return CodeFileText{"", true};
  if (too_large) return fail("The file is larger than the limit of 1 MB. Split it into smaller parts.");
  if (is_document) return CodeFileText{document_strings(std::move(bytes)), true};
  const auto text = decode_text(bytes);
  if (text) return CodeFileText{std::string(*text)};
  const bool has_codes = !grading::find_codes(document_strings(bytes), is_intact_hand_in).empty();
  return fail_as(has_codes ? kUndecodableCodes : kUndecodableFile,
                 concat("On line ", text.error().line, ", ", text.error().text, "."));
}

Result<std::set<std::string>> import_code_files(const std::vector<std::string>& paths,
                                                const std::vector<std::string>& teacher_files,
                                                assignment::Markbook& book) {
  std::vector<CodeFile> files;
  for (const std::string& path : paths)
    if (const auto listed = list_code_files(path, files); !listed)
      return tl::unexpected<Error>(listed.error());
  confirm_index_pages(files);
  // An index page may quote a code, which should be credited to the student's own file.
  // Clang 14 cannot compile std::ranges::stable_partition.
  std::stable_partition(files.begin(), files.end(), [](const CodeFile& file) { return !file.lms.is_index; });
  for (CodeFile& file : files) {
    std::error_code ignored;
    for (const std::string& own : teacher_files)
      if (std::filesystem::equivalent(file.path, own, ignored))
        file.lms = {.owner = {}, .is_generated = true};
  }
  confirm_owners(files);
  for (CodeFile& file : files)
    if (file.problem.empty()) import_code_file(file, book);
  account_for_files_without_code(files, book);
  std::set<std::string> owned;
  for (const CodeFile& file : files)
    if (!file.lms.owner.empty()) owned.insert(file.path);
  return owned;
}

}  // namespace paxoscope::command
