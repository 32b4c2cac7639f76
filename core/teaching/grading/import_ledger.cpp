#include "grading/import_ledger.h"

#include <algorithm>
#include <set>

#include "base/quantity.h"
#include "base/text.h"
#include "grading/escaped_text.h"
#include "grading/submission.h"

namespace paxoscope::grading {

/// One call of ImportLedger::import().
class ImportLedger::Import {
 public:
  Import(ImportLedger& ledger, const CodeSource& source, bool has_one_code)
      : ledger_(ledger), source_(source), has_one_code_(has_one_code) {}

  void read_row(const PastedRow& row, const AdmitCode& admit) {
    const size_t rejected = report_.rejected_codes + report_.rejected_rows;
    if (row.text.starts_with("From:")) ++email_number_;
    if (row.codes.empty()) read_row_without_code(row);
    for (const PastedCode& code : row.codes) read_code(code, row, admit);
    if (!row.codes.empty() || row.role != RowRole::text) open_passage_.reset();
    if (report_.rejected_codes + report_.rejected_rows > rejected)
      report_.rejected_text += concat(row.text, "\n");
  }

  /// Hands over the entries, and replaces those of earlier pastes that they supersede.
  ImportReport finish() {
    for (UnmarkedEntry& rest : unlisted_) {
      if (rest.reason.empty()) continue;
      rest.reason = concat("From this line on, the list leaves out ",
                           quantity(rest.count, "row or code", "rows or codes"),
                           ". The first reason is: ", rest.reason);
      entries_.push_back(std::move(rest));
    }
    if (source_.file.empty()) {
      std::erase_if(ledger_.entries_, [this](const UnmarkedEntry& entry) {
        return !entry.is_problem() || entry.label.empty() || mentioned_.contains(entry.label) ||
               (!entry.key.empty() && mentioned_.contains(entry.key));
      });
      for (UnmarkedEntry& entry : ledger_.entries_) entry.place.line = 0;
    }
    for (UnmarkedEntry& entry : entries_) ledger_.add(std::move(entry));
    return std::move(report_);
  }

 private:
  [[nodiscard]] SourceLine place_of(const PastedRow& row) const {
    return {std::string(source_.file), row.line};
  }

  /// Returns whether the row is quoted in a reply, or belongs to an e-mail's HTML part.
  static bool is_quotation(const PastedRow& row) {
    return row.text.starts_with('>') || !html_tag_name(row.text).empty();
  }

  /// Returns whether the row is a field such as "Date:" in a file that is known to be one student's.
  [[nodiscard]] bool is_own_field(const PastedRow& row) const {
    return has_one_code_ && !source_.owner.empty() &&
           row.text.substr(0, row.text.find_first_of("\t,;")).ends_with(':');
  }

  /// Lists the entry, or else counts it. Returns whether it was listed.
  bool record(const PastedRow& row, UnmarkedEntry entry) {
    entry.key = row.key;
    if (entry.is_problem()) mentioned_.insert(entry.label);
    size_t& listed = listed_[entry.is_problem() ? 1 : 0];
    const bool names_another_row =
        !entry.label.empty() && (entries_.empty() || entries_.back().label != entry.label);
    if (listed < (names_another_row ? kMaxListedEntries : kMaxListedUnlabelledEntries)) {
      ++listed;
      entries_.push_back(std::move(entry));
      return true;
    }
    UnmarkedEntry& rest = unlisted_[static_cast<size_t>(entry.status)];
    if (rest.reason.empty())
      rest = {.status = entry.status, .place = std::move(entry.place), .reason = std::move(entry.reason)};
    else
      ++rest.count;
    return false;
  }

  void read_row_without_code(const PastedRow& row) {
    const char* noun = code_noun(ledger_.kind_);
    if (row.role == RowRole::student && !source_.is_index && !is_own_field(row)) {
      ++report_.rejected_rows;
      record(row, {.place = place_of(row),
                   .label = row.label,
                   .reason = concat("The row has no ", noun, ". Ask the student to send it."),
                   .is_row_without_code = true});
    } else if (row.role == RowRole::heading) {
      record(row, {EntryStatus::ignored, place_of(row), row.label, "The row is a heading or a summary."});
    } else if (open_passage_) {
      UnmarkedEntry& passage = entries_[*open_passage_];
      ++passage.count;
      passage.label = clean_name(concat(passage.label, " ", row.label));
      passage.reason = concat("The text up to line ", row.line, " has no ", noun, ".");
    } else if (record(row, {EntryStatus::ignored, place_of(row), row.label,
                            concat("The text has no ", noun, ".")})) {
      open_passage_ = entries_.size() - 1;
    }
  }

  void read_code(const PastedCode& code, const PastedRow& row, const AdmitCode& admit) {
    const Admission admission =
        code.kind == ledger_.kind_ ? admit(code, row) : Admission{other_kind(code.kind)};
    const std::string& label = row.label.empty() ? admission.student : row.label;
    mentioned_.insert(label);
    mentioned_.insert(row.key);
    if (!admission.index) {
      ++report_.rejected_codes;
      record(row, {EntryStatus::rejected, place_of(row), label, admission.index.error().text});
      return;
    }
    if (*admission.index >= ledger_.origins_.size()) ledger_.origins_.resize(*admission.index + 1);
    Origin& origin = ledger_.origins_[*admission.index];
    if (admission.is_new) {
      ++report_.added;
      origin = {place_of(row), row.label,     std::string(source_.owner), ledger_.imports_,
                row.role,      email_number_, is_quotation(row)};
    } else {
      ++report_.duplicates;
      record_repeat(row, admission.student, origin);
    }
  }

  static tl::unexpected<Error> other_kind(CodeKind kind) {
    return fail(kind == CodeKind::result
                    ? "This is an exam's result code, not a hand-in code. Read it under View results, on the "
                      "teachers' page."
                    : "This is an assignment's hand-in code, not a result code. Read it under Mark an "
                      "assignment.");
  }

  /// Returns whether the row evidently comes from the student for whom the code was marked.
  [[nodiscard]] bool is_own_repeat(const PastedRow& row, const Origin& origin) const {
    const bool same_label = row.label == origin.label;
    const bool same_owner = has_one_code_ && !source_.owner.empty() && source_.owner == origin.owner;
    if (origin.import_number != ledger_.imports_)
      return source_.file.empty() ? same_label : source_.is_index || same_owner;
    const bool is_text = row.role == RowRole::text;
    if (same_owner) return is_text || same_label;
    const bool labels_agree = same_label || (is_text && (row.label.empty() || origin.label.empty()));
    if (!labels_agree || email_number_ != origin.email_number) return false;
    // An e-mail quotes its code, or has it both as text and as HTML.
    if (is_quotation(row) != origin.is_quotation) return true;
    return is_text ? email_number_ > 0 : has_one_code_ && !row.label.empty();
  }

  void record_repeat(const PastedRow& row, const std::string& student, const Origin& origin) {
    const std::string where = origin.import_number == ledger_.imports_ ? concat("line ", origin.place.line)
                              : origin.place.file.empty()              ? "an earlier paste"
                                                                       : origin.place.file;
    const bool own = is_own_repeat(row, origin);
    // The first row may be the copy, and the results do not show its label.
    const bool names_row = !own && origin.role == RowRole::student && !origin.label.empty();
    record(row, {own ? EntryStatus::ignored : EntryStatus::duplicate, place_of(row), row.label,
                 concat("The code repeats the one from ", where,
                        names_row ? concat(" (the row '", origin.label, "')") : "", ", which was marked for ",
                        quote(student), ".", own ? "" : " Check whether it was copied."),
                 origin.place});
  }

  ImportLedger& ledger_;
  const CodeSource& source_;
  bool has_one_code_;        ///< All codes in the text are the same.
  size_t email_number_ = 0;  ///< Counts the "From:" lines so far.
  ImportReport report_;
  std::vector<UnmarkedEntry> entries_;
  size_t listed_[2] = {};               ///< The numbers of ignored entries and of problems in `entries_`.
  UnmarkedEntry unlisted_[3];           ///< For each status, the summary of what exceeds the limit.
  std::optional<size_t> open_passage_;  ///< The entry that the next line joins if it has no code either.
  std::set<std::string> mentioned_;     ///< The labels of rejected rows, and the labels and keys of codes.
};

const char* status_label(EntryStatus status) {
  switch (status) {
    case EntryStatus::duplicate:
      return "Duplicate";
    case EntryStatus::rejected:
      return "Rejected";
    case EntryStatus::ignored:
      return "Ignored";
  }
  return "";
}

std::string UnmarkedEntry::message() const {
  return place.line == 0 ? reason : concat("Line ", place.line, ": ", reason);
}

ImportReport ImportLedger::import(std::span<const PastedRow> rows, const CodeSource& source,
                                  const AdmitCode& admit) {
  const std::string* first_code = nullptr;
  bool has_one_code = true;
  for (const PastedRow& row : rows) {
    for (const PastedCode& code : row.codes) {
      if (first_code == nullptr) first_code = &code.text;
      has_one_code &= code.text == *first_code;
    }
  }
  if (first_code == nullptr) return {};
  ++imports_;
  Import current(*this, source, has_one_code);
  for (const PastedRow& row : rows) current.read_row(row, admit);
  return current.finish();
}

std::string ImportLedger::origin_note(size_t index) const {
  if (index >= origins_.size()) return {};
  const Origin& origin = origins_[index];
  if (origin.role != RowRole::student || origin.label.empty()) return {};
  return concat("It came from the row '", origin.label, "'.");
}

std::string ImportLedger::summary() const {
  size_t duplicates = 0, rejected = 0;
  for (const UnmarkedEntry& entry : entries_) {
    if (entry.status == EntryStatus::duplicate) duplicates += entry.count;
    if (entry.status == EntryStatus::rejected) rejected += entry.count;
  }
  if (duplicates + rejected == 0) return {};
  return concat("Not marked: ", quantity(duplicates, "duplicate"), ", ", rejected, " rejected.");
}

}  // namespace paxoscope::grading
