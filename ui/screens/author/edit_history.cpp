#include "ui/screens/author/edit_history.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace paxoscope::ui {
namespace {

/// Each change holds a copy of the draft, with its cards' pictures.
constexpr size_t kMaxUndoDepth = 100;

/// Ignores the picture, which follows from the event and the past.
bool is_same_card(const DraftCard& a, const DraftCard& b) {
  return std::tie(a.event, a.past, a.title, a.text, a.question, a.answers, a.marks_answer) ==
         std::tie(b.event, b.past, b.title, b.text, b.question, b.answers, b.marks_answer);
}

bool is_same_draft(const Draft& a, const Draft& b) {
  const bool has_same_task = a.task && b.task ? a.task->solved == b.task->solved : !a.task && !b.task;
  return has_same_task && a.title == b.title && a.summary == b.summary &&
         std::equal(a.cards.begin(), a.cards.end(), b.cards.begin(), b.cards.end(), is_same_card);
}

/// Returns whether typing alone can have turned one draft into the other. A screen reader can press a button
/// while a field still has the keyboard.
bool differs_only_in_text(const Draft& a, const Draft& b) {
  const auto has_same_mark = [](const DraftAnswer& x, const DraftAnswer& y) {
    return x.marked == y.marked && x.meaning == y.meaning;
  };
  const auto has_same_outline = [&](const DraftCard& x, const DraftCard& y) {
    return x.event == y.event && x.marks_answer == y.marks_answer &&
           std::equal(x.answers.begin(), x.answers.end(), y.answers.begin(), y.answers.end(), has_same_mark);
  };
  return a.task.has_value() == b.task.has_value() &&
         std::equal(a.cards.begin(), a.cards.end(), b.cards.begin(), b.cards.end(), has_same_outline);
}

/// One seek may not get there, because it stops at each new violation.
void seek_past_violations(Run& run, uint64_t event) {
  while (run.event() != event && run.seek(event)) continue;
}

/// Moves to the first step of `shown` that `previous` lacks, so that the author sees what has changed.
void seek_changed_card(Run& run, const Draft& previous, const Draft& shown) {
  for (const DraftCard& card : shown.cards) {
    const auto matches = [&](const DraftCard& other) { return is_same_card(card, other); };
    if (Draft::comes(card, run) && std::none_of(previous.cards.begin(), previous.cards.end(), matches))
      return seek_past_violations(run, card.event);
  }
}

}  // namespace

void EditHistory::begin(const Draft& draft) {
  *this = {};
  present_ = draft;
}

void EditHistory::record(const Draft& draft, bool is_action) {
  if (past_.size() == kMaxUndoDepth) past_.pop_front();
  past_.push_back({std::exchange(present_, draft), is_action});
  future_.clear();
  field_ = 0;
}

void EditHistory::note_edit(const Draft& draft, uint32_t field) {
  if (field != field_) field_ = 0;
  if (is_same_draft(draft, present_)) return;
  const bool is_typed = differs_only_in_text(draft, present_);
  if (is_typed && field_ != 0)
    present_ = draft;
  else
    record(draft, /*is_action=*/false);
  if (is_typed) field_ = field;
}

void EditHistory::note_action(const Draft& draft) {
  record(draft, /*is_action=*/true);
}

const Draft& EditHistory::undo(Run& run) {
  field_ = 0;
  if (past_.empty()) past_.push_back({present_, true});
  PastChange change = std::move(past_.back());
  past_.pop_back();
  future_.push_back({std::exchange(present_, std::move(change.before))});
  if (!change.is_action) {
    seek_changed_card(run, future_.back().after, present_);
    return present_;
  }
  const std::vector<JournalEntry> journal = run.journal();
  const std::vector<std::string> disabled_rules = run.options().switches_off;
  run.undo();
  future_.back().actions.assign(
      std::mismatch(journal.begin(), journal.end(), run.journal().begin(), run.journal().end()).first,
      journal.end());
  // The run has taken back a change of its rules instead, which the editor cannot repeat.
  if (run.options().switches_off != disabled_rules) future_.clear();
  return present_;
}

Result<Draft> EditHistory::redo(Run& run) {
  UndoneChange& change = future_.back();
  if (change.actions.empty()) seek_changed_card(run, present_, change.after);
  for (const JournalEntry& entry : change.actions) {
    seek_past_violations(run, entry.after_event);
    const Result<void> done = entry.at_us == kWithPreviousAction ? run.perform_with_previous(entry.action)
                                                                 : run.perform(entry.action, entry.at_us);
    if (!done) return fail(done.error().text);
  }
  past_.push_back({std::exchange(present_, std::move(change.after)), !change.actions.empty()});
  future_.pop_back();
  return present_;
}

}  // namespace paxoscope::ui
