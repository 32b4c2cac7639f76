#include "engine/recording/known_state.h"

#include <algorithm>

namespace paxoscope::traces {

CommittedChanges KnownState::apply(uint64_t event, const StateReport& report) {
  apply_role(report);
  CommittedChanges changes;
  trimmed_ = report.trimmed.value_or(trimmed_);
  snapshot_ = report.snapshot.value_or(snapshot_);
  if (report.length) {
    const LogIndex kept = std::max({*report.length, trimmed_, snapshot_});
    if (kept < std::min(length_.value_or(0), committed_)) {
      changes.first_removed = kept + 1;
      changes.commit_event = commit_event_;
    }
    length_ = report.length;
  }
  if (report.decided.value_or(0) > committed_) {
    committed_ = *report.decided;
    commit_event_ = event;
  }

  if (report.forgets_undecided) uncommitted_.clear();
  LogIndex index = report.first;
  for (const ReportedEntry& entry : report.entries) {
    ReportedEntry& held = uncommitted_[index];
    const bool is_entry = entry.kind == ReportedEntry::Kind::entry;
    const bool decided = is_entry && (held.decided || entry.decided);
    if (decided && index > committed_ && index <= length_.value_or(index))
      changes.entries.emplace_back(index, entry);
    held = entry;
    held.decided = decided;
    if (!is_entry) uncommitted_.erase(index);
    ++index;
  }
  if (length_) uncommitted_.erase(uncommitted_.upper_bound(*length_), uncommitted_.end());
  uncommitted_.erase(uncommitted_.begin(), uncommitted_.upper_bound(trimmed_));
  const auto end = uncommitted_.upper_bound(committed_);
  changes.entries.insert(changes.entries.begin(), uncommitted_.begin(), end);
  uncommitted_.erase(uncommitted_.begin(), end);
  return changes;
}

void KnownState::apply_role(const StateReport& report) {
  if (report.promised && report.promised->number != promised().number)
    campaigns_ = report.role == Role::candidate && report.promised->number > promised().number;
  if (report.promised) promised_ = report.promised;
  if (report.leads)
    leads_ = *report.leads;
  else if (report.role && report.role != Role::old_leader)
    leads_ = report.role == Role::leader ? promised() : Epoch{};
}

void KnownState::forget() {
  // A stale snapshot index only makes the checks skip entries, whereas a forgotten one could raise an alarm.
  KnownState blank;
  blank.trimmed_ = trimmed_;
  blank.snapshot_ = snapshot_;
  *this = std::move(blank);
}

std::optional<LogIndex> KnownState::last_index() const {
  if (!length_) return {};
  return std::max({*length_, trimmed_, snapshot_});
}

}  // namespace paxoscope::traces
