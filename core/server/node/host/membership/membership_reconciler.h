// The leader's share of a membership change: it moves the replica's configuration towards the roster.
#pragma once

#include <cstdint>
#include <utility>

#include "node/host/common/deadline.h"
#include "node/host/common/ports.h"
#include "node/host/peers/peer_liveness.h"
#include "node/host/state/roster.h"

namespace paxoscope::native {

class MembershipReconciler {
 public:
  static constexpr int64_t kIntervalMs = 100;

  enum class State : uint8_t {
    following,
    /// This server leads, but has not applied the log that it began with. Its roster may be out of date.
    catching_up,
    leading,
  };

  MembershipReconciler(const Roster& roster, PeerNetwork& network, PeerLiveness liveness)
      : roster_(roster), network_(network), liveness_(std::move(liveness)) {}

  /// Follows the replica's role. `leads` is the epoch in which this server leads, or none.
  void observe(const Epoch& leads, LogIndex log_length, LogIndex applied);
  /// Takes the next step towards the roster, if one is due. Returns true if it changed the replica.
  bool reconcile(Replica<Payload>& replica, int64_t now_ms);
  void probe_answered(ServerId from, uint64_t number, int64_t now_ms) {
    liveness_.record_answer(from, number, now_ms);
  }
  /// Returns true if this server leads and is to be removed, unless it has tried a handover in this epoch.
  /// Without one, the others would wait for an election timeout.
  [[nodiscard]] bool is_handover_due() const {
    return state_ == State::leading && !has_tried_handover_ && !contains(roster_.wanted(), roster_.self());
  }
  void record_handover() { has_tried_handover_ = true; }
  /// Asks the replica to hand its leadership to `to`. The members stay as they are.
  Result<void> transfer_leadership(Replica<Payload>& replica, ServerId to) const;

  /// Brings removed() up to date, which stays empty unless this server leads. Call it after observe().
  void find_removed(const Replica<Payload>& replica, LogIndex applied);
  /// The same for a protocol whose configurations end with a decided entry. It also works at a follower.
  void find_removed_by_seal(const Replica<Payload>& replica);
  /// Returns the servers that must be told that they were removed, once a read has confirmed it.
  ServerSet removed() const { return removed_; }
  State state() const { return state_; }

 private:
  [[nodiscard]] ServerSet unwanted_servers() const;
  ServerSet next_voters(ServerSet members, int64_t now_ms);

  const Roster& roster_;
  PeerNetwork& network_;
  PeerLiveness liveness_;
  State state_ = State::following;
  Epoch epoch_;                  ///< None exactly while following.
  LogIndex initial_length_ = 0;  ///< The length of the log when this server began to lead.
  ServerSet voters_ = 0;  ///< The voters of the newest configuration, or 0 until this leader has looked.
  LogIndex voters_length_ = 0;  ///< The length of the log when they were first seen.
  ServerSet needed_ = 0;        ///< The voters of every configuration that a crash could bring back.
  ServerSet removed_ = 0;
  int64_t next_step_ms_ = kImmediately;
  bool has_tried_handover_ = false;
};

}  // namespace paxoscope::native
