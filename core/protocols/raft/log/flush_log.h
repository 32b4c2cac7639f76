// How much of a log the disk holds, by the writes that are on their way to it.
#pragma once

#include "base/hash_members.h"
#include "base/types.h"
#include "storage/outbox.h"

namespace paxoscope::raft {

/// How much of the log is durable (R4). A write stands for the log as it was: what was cut since does not count, so an
/// overwritten append cannot acknowledge its successor.
class FlushLog {
 public:
  static constexpr size_t kMaxPending = 1024;

  FlushLog(Write start, LogIndex length) : last_{start, length} {}

  LogIndex length() const { return last_.length; }
  /// The write that made it so.
  Write write() const { return last_.write; }
  void record(Write write, LogIndex length, uint64_t durable) {
    if (pending_.empty() && write.done(durable))
      last_ = {write, length};
    else if (pending_.size() < kMaxPending)
      pending_.push_back({write, length});
    else
      pending_.back() = {write, length};  // the later write covers the earlier one
  }
  /// Returns whether any write, durable or pending, covers entries after index `length`.
  bool covers_beyond(LogIndex length) const {
    for (const Flush& flush : pending_)
      if (flush.length > length) return true;
    return last_.length > length;
  }
  void cut(LogIndex length) {
    if (last_.length > length) last_.length = length;
    for (Flush& flush : pending_)
      if (flush.length > length) flush.length = length;
  }
  void reached(uint64_t durable) {
    size_t done = 0;
    while (done < pending_.size() && pending_[done].write.done(durable)) last_ = pending_[done++];
    if (done > 0) pending_.erase(pending_.begin(), pending_.begin() + static_cast<std::ptrdiff_t>(done));
  }
  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(last_, pending_)); }

 private:
  struct Flush {
    Write write;
    LogIndex length;

    void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(length), add_clock(write)); }
  };
  Flush last_;
  std::vector<Flush> pending_;  ///< oldest first
};

}  // namespace paxoscope::raft
