#include "node/host/storage/snapshot_catalog.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"

namespace paxoscope::native {

void SnapshotCatalog::wal_grew(uint64_t bytes) {
  wal_bytes_ += bytes;
  unsnapshotted_bytes_ += bytes;
}

void SnapshotCatalog::wal_rewritten(uint64_t bytes) {
  unsnapshotted_bytes_ = 0;
  wal_grew(bytes);
}

void SnapshotCatalog::began() {
  wal_bytes_at_begin_ = wal_bytes_;
  unsnapshotted_bytes_ = 0;
}

void SnapshotCatalog::add(LogIndex index) {
  PAXO_ASSERT(index != 0);
  if (on_disk_.insert(index).second) unclaimed_.insert(index);
}

void SnapshotCatalog::written(LogIndex index, bool may_compact) {
  add(index);
  // A newer snapshot may have been installed meanwhile, or a lost file may have been written again.
  if (index <= newest_applied_) return;
  PAXO_ASSERT(candidates_.empty() || candidates_.back().index < index);
  newest_applied_ = index;
  if (may_compact) candidates_.push_back({index, wal_bytes_at_begin_});
}

void SnapshotCatalog::fetched(LogIndex index) {
  add(index);
}

void SnapshotCatalog::delivered(LogIndex index, bool only_relayed) {
  if (only_relayed)
    relayed_ = index;
  else
    unclaimed_.erase(index);
}

void SnapshotCatalog::loaded(LogIndex index) {
  on_disk_.insert(index);
  wal_bytes_at_base_ = wal_bytes_;
  newest_applied_ = std::max(newest_applied_, index);
  drop_candidates_up_to(index);
}

void SnapshotCatalog::compacted(LogIndex index) {
  PAXO_ASSERT(has(index));
  unclaimed_.erase(index);
  compacted_ = index;
  const auto candidate = std::ranges::find(candidates_, index, &Candidate::index);
  if (candidate != candidates_.end()) wal_bytes_at_base_ = candidate->wal_bytes;
  drop_candidates_up_to(index);
}

void SnapshotCatalog::drop_candidates_up_to(LogIndex index) {
  while (!candidates_.empty() && candidates_.front().index <= index) candidates_.pop_front();
}

bool SnapshotCatalog::drop_before(LogIndex index) {
  if (on_disk_.empty() || *on_disk_.begin() >= index) return false;
  on_disk_.erase(on_disk_.begin(), on_disk_.lower_bound(index));
  unclaimed_.erase(unclaimed_.begin(), unclaimed_.lower_bound(index));
  while (!candidates_.empty() && candidates_.front().index < index) candidates_.pop_front();
  return true;
}

std::vector<LogIndex> SnapshotCatalog::drop_superseded(const std::set<LogIndex>& in_use) {
  std::vector<LogIndex> dropped;
  for (size_t i = 1; i + 1 < candidates_.size(); ++i)
    if (const LogIndex index = candidates_[i].index; !in_use.contains(index) && unclaimed_.erase(index) != 0)
      dropped.push_back(index);
  for (const LogIndex index : dropped) on_disk_.erase(index);
  std::erase_if(candidates_, [this](const Candidate& candidate) { return !has(candidate.index); });
  return dropped;
}

/// The ranges also cover files that an earlier process has left, and that this one does not know.
std::vector<SnapshotCatalog::Range> SnapshotCatalog::drop_replaced(std::set<LogIndex> in_use) {
  PAXO_ASSERT(has_new_relayed());
  std::set<LogIndex> kept = std::move(in_use);
  kept.insert({std::exchange(relayed_, 0), newest()});
  for (const Candidate& candidate : candidates_) kept.insert(candidate.index);
  std::erase_if(unclaimed_,
                [&](LogIndex index) { return !kept.contains(index) && on_disk_.erase(index) != 0; });
  kept.insert(on_disk_.begin(), on_disk_.end());
  std::vector<Range> gaps;
  LogIndex previous = 0;
  for (const LogIndex index : kept) {
    if (previous + 1 < index) gaps.push_back({previous, index});
    previous = index;
  }
  return gaps;
}

/// While the log cannot be compacted to the last snapshot, another one would only fill the disk.
bool SnapshotCatalog::is_snapshot_due(LogIndex last_entry, std::span<const Need> needs) const {
  return unsnapshotted_bytes_ >= interval_bytes_ && last_entry > newest_applied_ &&
         (candidates_.empty() || !is_held_back(candidates_.back(), needs));
}

/// The allowance grows with the transfer: a link that carries more snapshot bytes than the clients write can
/// also catch up with the log. The whole log is capped, because it is in memory.
bool SnapshotCatalog::is_held_back(const Candidate& candidate, std::span<const Need> needs) const {
  constexpr uint64_t kMinIntervals = 8, kMaxLogIntervals = 24;
  if (wal_bytes_ - wal_bytes_at_base_ >= kMaxLogIntervals * interval_bytes_) return false;
  return std::ranges::any_of(needs, [&](const Need& need) {
    const uint64_t allowance = kMinIntervals * interval_bytes_ + need.sent_bytes;
    // A peer that needs entries that are gone already has to fetch another snapshot.
    return compacted_ <= need.after && need.after < candidate.index &&
           wal_bytes_ - candidate.wal_bytes < retained_bytes_ + allowance;
  });
}

std::optional<LogIndex> SnapshotCatalog::due_compaction(std::span<const Need> needs) const {
  std::optional<LogIndex> due;
  for (const Candidate& candidate : candidates_) {
    if (wal_bytes_ - candidate.wal_bytes < retained_bytes_ || is_held_back(candidate, needs)) break;
    due = candidate.index;
  }
  PAXO_ASSERT(!due || has(*due));
  return due;
}

}  // namespace paxoscope::native
