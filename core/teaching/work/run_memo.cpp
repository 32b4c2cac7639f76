#include "work/run_memo.h"

#include "base/words.h"
#include "engine/run/journal_text.h"
#include "work/line_archive.h"

namespace paxoscope {
namespace {

constexpr std::string_view kRunMemoFormat = "run memo 1";

void visit_journal(LineWriter& writer, const std::vector<JournalEntry>& journal) {
  writer.text(format_journal(journal));
}

/// Reads line by line, because a run can hold a longer journal than a link may.
void visit_journal(LineReader& reader, std::vector<JournalEntry>& journal) {
  const std::string text = reader.line();
  for (std::string_view rest = text; !rest.empty() && !reader.failed;) {
    const auto entries = parse_journal(take_until(rest, '\n'));
    reader.failed |= !entries || entries->empty() || journal.size() == kMaxJournalEntries;
    if (!reader.failed) journal.push_back(entries->front());
  }
}

/// Visits the values of `memo` in the order of the format.
template <class Archive>
void visit_memo(Archive& archive, RunMemo& memo) {
  archive.number(memo.event);
  archive.number(memo.branch);
  for (auto& branch : archive.list(memo.branches)) {
    archive.text(branch.name);
    archive.number(branch.parent);
    archive.number(branch.fork_event);
    archive.number(branch.fork_us);
    visit_journal(archive, branch.journal);
    archive.number(branch.inherited);
    archive.number(branch.event);
    archive.number(branch.last_event);
    for (auto& rule : archive.list(branch.switches_off)) archive.text(rule);
  }
  if (!archive.present(memo.draft)) return;
  Draft& draft = *memo.draft;
  archive.text(draft.title);
  for (auto& line : archive.list(draft.summary)) archive.text(line);
  if (archive.present(draft.task)) archive.text(draft.task->solved);
  archive.number(draft.task_event);
  for (auto& card : archive.list(draft.cards)) {
    archive.number(card.event);
    visit_journal(archive, card.past);
    archive.text(card.title);
    archive.text(card.text);
    archive.text(card.question);
    for (auto& answer : archive.list(card.answers)) {
      archive.text(answer.words);
      archive.text(answer.because);
      archive.text(answer.meaning.words);
      archive.text(answer.meaning.claim);
    }
  }
  if (archive.at_end()) return;  // A memo of version 0.2.0 ends here.
  for (auto& card : draft.cards) {
    if (card.answers.empty()) continue;
    archive.number(card.marks_answer);
    for (auto& answer : card.answers) archive.number(answer.marked);
  }
}

}  // namespace

RunMemo run_memo_of(const Run& run, const Draft* draft) {
  RunMemo memo{run.event(), run.branches().up_to_date(), run.branches().current(), std::nullopt};
  if (draft != nullptr) memo.draft = *draft;
  return memo;
}

std::string write_run_memo(RunMemo memo) {
  LineWriter writer;
  writer.text(kRunMemoFormat);
  visit_memo(writer, memo);
  return std::move(writer.written);
}

std::optional<RunMemo> read_run_memo(std::string_view text) {
  LineReader reader(text);
  if (reader.line() != kRunMemoFormat) return std::nullopt;
  RunMemo memo;
  visit_memo(reader, memo);
  if (reader.failed) return std::nullopt;
  return memo;
}

}  // namespace paxoscope
