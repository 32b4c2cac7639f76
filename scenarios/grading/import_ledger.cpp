#include "scenarios/grading/import_ledger.h"

#include <algorithm>
#include <set>

#include "base/quantity.h"
#include "base/text.h"
#include "scenarios/grading/submission.h"

namespace paxoscope::grading {

/// One call of ImportLedger::import().
class ImportLedger::Import {
 public:
  Import(ImportLedger& ledger, const CodeSource& source, bool has_one_code)
      : ledger_(ledger), source_(source), has_one_code_(has_one_code) {}

  void read_row(const PastedRow& row, const AdmitCode& admit) {
    const size_t rejected = report_.rejected_codes + report_.rejected_rows;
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
        return !entry.is_problem() || entry.label.empty() || mentioned_.contains(entry.label);
      });
      for (UnmarkedEntry& entry : ledger_.entries_) entry.place.line = 0;
    }
    for (UnmarkedEntry& entry : entries_) {
      if (entry.status == EntryStatus::rejected) report_.errors.push_back(entry.message());
      ledger_.add(std::move(entry));
    }
    return std::move(report_);
  }

 private:
  [[nodiscard]] SourceLine place_of(const PastedRow& row) const {
    return {std::string(source_.file), row.line};
  }

  /// Lists the entry, or else counts it. Returns whether it was listed.
  bool record(UnmarkedEntry entry) {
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
    report_.lines_without_code.push_back(row.line);
    const char* noun = code_noun(ledger_.kind_);
    if (row.role == RowRole::student && !source_.is_index) {
      ++report_.rejected_rows;
      record({EntryStatus::rejected, place_of(row), row.label,
              concat("The row has no ", noun, ". Ask the student to send it.")});
    } else if (row.role == RowRole::heading) {
      record({EntryStatus::ignored, place_of(row), row.label, "The row is a heading."});
    } else if (open_passage_) {
      UnmarkedEntry& passage = entries_[*open_passage_];
      ++passage.count;
      passage.label = clean_name(concat(passage.label, " ", row.label));
      passage.reason = concat("The text up to line ", row.line, " has no ", noun, ".");
    } else if (record(
                   {EntryStatus::ignored, place_of(row), row.label, concat("The text has no ", noun, ".")})) {
      open_passage_ = entries_.size() - 1;
    }
  }

  void read_code(const PastedCode& code, const PastedRow& row, const AdmitCode& admit) {
    const Admission admission =
        code.kind == ledger_.kind_ ? admit(code, row) : Admission{other_kind(code.kind)};
    const std::string& label = row.label.empty() ? admission.student : row.label;
    mentioned_.insert(label);
    if (!admission.index) {
      ++report_.rejected_codes;
      record({EntryStatus::rejected, place_of(row), label, admission.index.error().text});
    } else if (admission.is_new) {
      ++report_.added;
      ledger_.origins_[*admission.index] = {place_of(row), row.label, std::string(source_.owner),
                                            ledger_.imports_, row.role};
    } else {
      ++report_.duplicates;
      record_repeat(row, admission.student, ledger_.origins_[*admission.index]);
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
    // An e-mail quotes its code, or has it both as text and as HTML.
    if (origin.import_number == ledger_.imports_)
      return has_one_code_ && (row.role == RowRole::text || same_label);
    if (source_.file.empty()) return same_label;
    return source_.is_index || (has_one_code_ && !source_.owner.empty() && source_.owner == origin.owner);
  }

  void record_repeat(const PastedRow& row, const std::string& student, const Origin& origin) {
    const std::string where = origin.import_number == ledger_.imports_ ? concat("line ", origin.place.line)
                              : origin.place.file.empty()              ? "an earlier paste"
                                                                       : origin.place.file;
    const bool own = is_own_repeat(row, origin);
    record({own ? EntryStatus::ignored : EntryStatus::duplicate, place_of(row), row.label,
            concat("The code repeats the one from ", where, ", which was marked for ", quote(student), ".",
                   own ? "" : " Check whether it was copied."),
            origin.place});
  }

  ImportLedger& ledger_;
  const CodeSource& source_;
  bool has_one_code_;  ///< All codes in the text are the same.
  ImportReport report_;
  std::vector<UnmarkedEntry> entries_;
  size_t listed_[2] = {};               ///< The numbers of ignored entries and of problems in `entries_`.
  UnmarkedEntry unlisted_[3];           ///< For each status, the summary of what exceeds the limit.
  std::optional<size_t> open_passage_;  ///< The entry that the next line joins if it has no code either.
  std::set<std::string> mentioned_;     ///< The labels of the codes and of the rejected rows.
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
  if (first_code == nullptr) {
    ImportReport report;
    for (const PastedRow& row : rows) report.lines_without_code.push_back(row.line);
    return report;
  }
  ++imports_;
  Import current(*this, source, has_one_code);
  for (const PastedRow& row : rows) current.read_row(row, admit);
  return current.finish();
}

std::string ImportLedger::origin_note(size_t index) const {
  const auto found = origins_.find(index);
  if (found == origins_.end() || found->second.role != RowRole::student || found->second.label.empty())
    return {};
  return concat("It came from the row '", found->second.label, "'.");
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
