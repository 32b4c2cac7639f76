// Accounts for every row and file that is given to a table of results, so that no student goes missing.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "grading/pasted_rows.h"

namespace paxoscope::grading {

/// One import lists at most this many problems and this many ignored rows, and summarizes the others.
inline constexpr size_t kMaxListedEntries = 1000;
/// The lower limit for rows without a label, which identify nobody.
inline constexpr size_t kMaxListedUnlabelledEntries = 50;

/// Where the text of an import came from.
struct CodeSource {
  std::string_view file = {};  ///< Empty if the text was pasted.
  /// Identifies the student who handed the file in, if that is known. They may repeat their own code.
  std::string_view owner = {};
  /// The file is an LMS's index page. Its rows need no code, and may repeat the codes of earlier files.
  bool is_index = false;
};

struct SourceLine {
  std::string file = {};
  size_t line = 0;  ///< 0 for a whole file, and for a row of an earlier paste.
};

enum class EntryStatus : uint8_t {
  duplicate,  ///< It has only a code that was marked for another row or file, so it may be a copy.
  rejected,   ///< It should have given a result, but cannot.
  ignored,    ///< It is no hand-in, or it repeats the same student's code.
};
/// Returns "Duplicate", "Rejected" or "Ignored".
const char* status_label(EntryStatus status);

/// A file, row or code that gave no result.
struct UnmarkedEntry {
  EntryStatus status = EntryStatus::rejected;
  SourceLine place = {};
  std::string label = {};  ///< The row's other text, or else the name in a rejected code. It may be empty.
  std::string reason = {};
  std::optional<SourceLine> original = {};  ///< Where a repeated code was marked.
  size_t count = 1;                         ///< The number of rows or codes that the entry stands for.
  std::string key = {};                     ///< The row's PastedRow::key.
  bool is_row_without_code = false;         ///< A table's row was rejected for having no code.

  [[nodiscard]] bool is_problem() const { return status != EntryStatus::ignored; }
  /// Returns the reason, after "Line 3: " if there is a line.
  [[nodiscard]] std::string message() const;
};

/// What became of the text of one import.
struct ImportReport {
  size_t added = 0;
  size_t duplicates = 0;  ///< Codes that the table already had, whoever repeated them.
  size_t rejected_codes = 0;
  size_t rejected_rows = 0;   ///< Students' rows without a code.
  std::string rejected_text;  ///< The rejected rows and those with a rejected code, unchanged.

  [[nodiscard]] bool found_codes() const { return added + duplicates + rejected_codes > 0; }
};

/// A table's answer when it is offered a code.
struct Admission {
  Result<size_t> index;  ///< The table's row for the code, or the reason for rejecting it.
  bool is_new = false;
  std::string student = {};  ///< The name in the code, if it can be read.
};

/// Refers to the function that offers a code to a table. The function must outlive it.
class AdmitCode {
 public:
  template <typename Function>
  explicit AdmitCode(const Function& function)
      : function_(&function), call_([](const void* target, const PastedCode& code, const PastedRow& row) {
          return (*static_cast<const Function*>(target))(code, row);
        }) {}

  Admission operator()(const PastedCode& code, const PastedRow& row) const {
    return call_(function_, code, row);
  }

 private:
  const void* function_;
  Admission (*call_)(const void*, const PastedCode&, const PastedRow&);
};

class ImportLedger {
 public:
  explicit ImportLedger(CodeKind kind) : kind_(kind) {}

  /// Offers each code to `admit`, and records every row or code that gives no new result. If there is no code
  /// at all, it records nothing, and the caller accounts for the text as a whole.
  ///
  /// A paste may correct an earlier one. It therefore replaces the earlier entries, except for the problems
  /// that have a label and whose row it does not have.
  ImportReport import(std::span<const PastedRow> rows, const CodeSource& source, const AdmitCode& admit);
  /// Records a whole file.
  void add(UnmarkedEntry entry) { entries_.push_back(std::move(entry)); }

  [[nodiscard]] const std::vector<UnmarkedEntry>& entries() const { return entries_; }
  /// Returns "It came from the row 'Kim'." for the table's row at `index`, or nothing if it did not come from
  /// a labelled student's row. A second result under one name may be another student's, who then has none.
  [[nodiscard]] std::string origin_note(size_t index) const;
  /// Returns "Not marked: 1 duplicate, 2 rejected.", or nothing if there is no problem.
  [[nodiscard]] std::string summary() const;
  [[nodiscard]] bool has_problems() const { return !summary().empty(); }

 private:
  class Import;
  /// The row that gave a result.
  struct Origin {
    SourceLine place;
    std::string label;
    std::string owner;
    size_t import_number = 0;
    RowRole role = RowRole::text;
    size_t email_number = 0;
    bool is_quotation = false;
  };

  CodeKind kind_;
  size_t imports_ = 0;
  std::vector<UnmarkedEntry> entries_;
  std::vector<Origin> origins_;  ///< By Admission::index.
};

}  // namespace paxoscope::grading
