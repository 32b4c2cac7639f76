// The replies that a follower owes while it answers each AppendEntries separately.
#pragma once

#include <cstddef>
#include <vector>

#include "base/hash_members.h"
#include "base/types.h"
#include "raft/messages.h"

namespace paxoscope::raft {

/// Holds one successful reply for each request until the entries that it acknowledges are persisted (R4).
class PendingAcks {
 public:
  /// While the disk stalls, further requests go unanswered, and the leader sends them again.
  static constexpr size_t kMaxPending = 256;

  [[nodiscard]] bool empty() const { return acks_.empty(); }
  void clear() { acks_.clear(); }
  void add(LogIndex match, const HeartbeatPart& beat) {
    if (acks_.size() < kMaxPending) acks_.push_back({match, beat});
  }

  /// Calls `send(match, beat)`, in order of arrival, for each reply that `persisted` entries cover, and
  /// removes it.
  template <class Send>
  void release(LogIndex persisted, const Send& send) {
    for (const Ack& ack : acks_)
      if (ack.match <= persisted) send(ack.match, ack.beat);
    std::erase_if(acks_, [persisted](const Ack& ack) { return ack.match <= persisted; });
  }

  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(acks_)); }

 private:
  struct Ack {
    LogIndex match = 0;
    HeartbeatPart beat = {};

    void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(match, beat)); }
  };
  std::vector<Ack> acks_;
};

}  // namespace paxoscope::raft
