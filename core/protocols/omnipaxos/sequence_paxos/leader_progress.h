// What a leader knows in its ballot: the paper's `currentRnd`, `promises` and `accepted` (Figure 3).
#pragma once

#include <cstdint>
#include <vector>

#include "base/hash_members.h"
#include "omnipaxos/messages/messages.h"
#include "omnipaxos/messages/roles.h"

namespace paxoscope::omnipaxos::detail {

/// What a leader tells its followers about decisions, in Decide, Accept or AcceptSync.
struct Decision {
  LogIndex index = 0;
  bool sync_decided = false;  ///< A write quorum has accepted the adopted log.

  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(index, sync_decided)); }
};

/// How far a leader has brought a follower.
///
///     unprepared ── Promise arrives ──▶ promised ── AcceptSync is sent ──▶ replicating
///         ▲                                ▲────── a newer Promise arrives ────┤
///         └─────────────── its next entry has been compacted ──────────────────┘
enum class FollowerState : uint8_t {
  unprepared,   ///< The leader needs a Promise from it.
  promised,     ///< It waits for an AcceptSync.
  replicating,  ///< It is sent each new entry and decision.
};

/// A message that a handler can ask for. Entries and Decide need no request: they are due whenever the leader
/// has more than it has sent.
enum class Due : uint8_t { prepare = 1, accept_sync = 2, probe = 4 };

/// The messages that the next collect() owes one follower.
class DueMessages {
 public:
  [[nodiscard]] bool has(Due message) const { return (bits_ & static_cast<uint8_t>(message)) != 0; }
  void add(Due message) { bits_ |= static_cast<uint8_t>(message); }
  /// Returns whether `message` was due.
  bool remove(Due message) {
    if (!has(message)) return false;
    bits_ ^= static_cast<uint8_t>(message);
    return true;
  }

  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(bits_)); }

 private:
  uint8_t bits_ = 0;
};

/// A follower's latest Promise, and what came of it. Its next Promise replaces all of this.
struct PromiseRecord {
  Session session = {};
  LogSummary log = {};
  bool takes_delta = false;
  /// An Accepted has named this session. That is no FollowerState, because a late Accepted can arrive in any.
  bool is_acknowledged = false;
  bool is_stranded = false;  ///< The log lacks entries that were trimmed without a snapshot.

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(session, log, takes_delta, is_acknowledged, is_stranded));
  }
};

/// A leader's view of one follower. An AcceptSync is due only to one that has promised.
struct FollowerProgress {
  ServerId id = 0;
  FollowerState state = FollowerState::unprepared;
  DueMessages due;
  PromiseRecord promise;

  LogIndex next = 1;       ///< The first entry that has not been sent.
  LogIndex burst_end = 0;  ///< No later entry is sent until it has accepted this one (storage/burst.h).
  Decision sent;           ///< What it has been told.
  Decision known;          ///< What it has confirmed.

  // These outlast a new Promise, because they describe the follower's disk.
  bool has_accepted = false;  ///< It has accepted the adopted log, so `accepted` counts toward a quorum.
  LogIndex accepted = 0;      ///< The length of its log in this ballot.
  LogIndex accepted_at_last_resend = 0;
  LogIndex durable_decided = 0;

  [[nodiscard]] bool has_promised() const { return state != FollowerState::unprepared; }

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(id, state, due, promise, next, burst_end, sent, known, has_accepted,
                                  accepted, accepted_at_last_resend, durable_decided));
  }
};

/// A leader's volatile state for one ballot.
struct LeaderProgress {
  Ballot ballot;
  std::vector<FollowerProgress> followers;  ///< In the order of Config::peers.
  Ballot base_ballot;                       ///< The ballot in which the adopted log had been accepted.
  LogIndex base_length = 0;                 ///< Its length before this leader appended to it.
  LogIndex chosen = 0;                      ///< A write quorum has accepted this much in this ballot.
  bool sync_decided = false;                ///< A write quorum has accepted the adopted log.

  /// Returns null if `id` is not a peer.
  FollowerProgress* find(ServerId id) {
    for (FollowerProgress& follower : followers)
      if (follower.id == id) return &follower;
    return nullptr;
  }

  /// Counts the leader's own promise too.
  [[nodiscard]] uint32_t promises() const {
    uint32_t count = 1;
    for (const FollowerProgress& follower : followers) count += follower.has_promised() ? 1 : 0;
    return count;
  }

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(ballot, followers, base_ballot, base_length, chosen, sync_decided));
  }
};

}  // namespace paxoscope::omnipaxos::detail
