#include "node/host/storage/wal_scheduler.h"

#include <utility>

#include "base/assert.h"

namespace paxoscope::native {

/// The commit index can be learned again after a crash, so nothing waits for it. By itself it is written only
/// when the WAL is idle, where it cannot delay the next entry.
bool WalScheduler::is_due(const Durable<Payload>& current, uint64_t number, int64_t now_ms) {
  check_invariants();
  if (state_ == State::full) return now_ms >= deadline_ms_;
  if (state_ != State::ready) return false;
  if (!base_ || metadata_changed_) return true;
  PAXO_ASSERT(number >= base_number_);
  if (number == base_number_) return false;
  if (number != deferred_number_) {
    if (!only_commit_index_changed(current)) return true;
    deferred_number_ = number;
    paths_.count(HostPath::wal_commit_deferred);
  }
  if (deadline_ms_ == kNoDeadline) deadline_ms_ = now_ms + kIdleMs;
  return now_ms >= deadline_ms_;
}

bool WalScheduler::only_commit_index_changed(const Durable<Payload>& current) const {
  // The facts settle the usual case, new entries, without copying or encoding anything.
  const DiskFacts before = base_->facts(), after = current.facts();
  if (after.length != before.length || after.decided == before.decided) return false;
  const auto caught_up = base_->copy();
  caught_up->learn_decided(current);
  return caught_up->changes(*base_) == current.changes(*base_);
}

WalWrite WalScheduler::begin(const Durable<Payload>& current, uint64_t number, size_t room,
                             const std::function<ServerMetadata()>& metadata) {
  PAXO_ASSERT(state_ == State::ready || (state_ == State::full && !base_));
  PAXO_ASSERT(number >= base_number_);
  WalWrite write;
  if (base_) {
    const std::optional<ServerMetadata> changed =
        metadata_changed_ ? std::optional(metadata()) : std::nullopt;
    write.record = encode_changes(changed ? &*changed : nullptr, current.changes(*base_));
    write.growth = write.record.size();
  }
  const bool fits = base_ && write.record.size() <= room;
  if (!fits && base_ && is_too_long_for_checkpoint(current)) {
    paths_.count(HostPath::wal_segment_began);
    ServerMetadata outlined = metadata();
    outlined.omitted_to = segment_ends_.emplace_back(base_->facts().length);
    write.kind = WalWrite::Kind::segment;
    write.outline = encode_checkpoint(outlined, base_->outline());
  } else if (!fits) {
    segment_ends_.clear();
    write.kind = base_ ? WalWrite::Kind::rotation : WalWrite::Kind::rewrite;
    write.record = encode_checkpoint(metadata(), current.bytes());
    if (base_)
      paths_.count(HostPath::wal_rotated);
    else
      write.growth = write.record.size();
  }
  PAXO_ASSERT(!write.record.empty());  // An empty record is the idle mark.
  PAXO_ASSERT(state_ != State::full || write.kind == WalWrite::Kind::rewrite);
  state_ = state_ == State::full ? State::retrying : State::writing;
  base_ = current.copy();
  base_number_ = number;
  metadata_changed_ = false;
  deadline_ms_ = kNoDeadline;
  return write;
}

/// The host encodes a checkpoint in one piece, and commits nothing until it is on the disk.
bool WalScheduler::is_too_long_for_checkpoint(const Durable<Payload>& current) const {
  const DiskFacts log = current.facts();
  uint64_t bytes = 0;
  for (LogIndex index = log.gone + 1; index <= log.length && bytes <= max_checkpoint_bytes_; ++index)
    if (const Payload* entry = current.at(index)) bytes += entry->bytes().size();
  return bytes > max_checkpoint_bytes_;
}

bool WalScheduler::take_obsolete_segment() {
  PAXO_ASSERT(stored() != nullptr);
  if (segment_ends_.empty() || base_->facts().gone < segment_ends_.front()) return false;
  paths_.count(HostPath::wal_segment_dropped);
  segment_ends_.pop_front();
  return true;
}

uint64_t WalScheduler::completed(int64_t now_ms) {
  PAXO_ASSERT(state_ == State::writing || state_ == State::retrying);
  PAXO_ASSERT(base_ != nullptr);
  if (state_ == State::retrying) paths_.count(HostPath::wal_resumed);
  state_ = State::ready;
  deadline_ms_ = now_ms + kIdleMs;
  return base_number_;
}

void WalScheduler::found_disk_full(std::string reason, int64_t now_ms) {
  PAXO_ASSERT(state_ == State::writing || state_ == State::retrying);
  paths_.count(HostPath::wal_disk_full);
  state_ = State::full;
  base_ = nullptr;
  deadline_ms_ = now_ms + full_disk_retry_ms_;
  pause_reason_ = std::move(reason);
}

bool WalScheduler::take_idle_mark(int64_t now_ms) {
  if (state_ != State::ready || now_ms < deadline_ms_) return false;
  PAXO_ASSERT(base_ != nullptr && !metadata_changed_ && deferred_number_ <= base_number_);
  deadline_ms_ = kNoDeadline;
  return true;
}

const std::string& WalScheduler::pause_reason() const {
  PAXO_ASSERT(paused());
  return pause_reason_;
}

void WalScheduler::check_invariants() const {
  PAXO_ASSERT(state_ == State::ready || (state_ == State::full) == (base_ == nullptr));
  PAXO_ASSERT(state_ == State::ready || (state_ == State::full) == (deadline_ms_ != kNoDeadline));
  // A deferred write has a deadline.
  PAXO_ASSERT(state_ != State::ready || deferred_number_ <= base_number_ || deadline_ms_ != kNoDeadline);
}

}  // namespace paxoscope::native
