// The host's membership: joins, membership changes, removals, and the transfer of the leadership.
#pragma once

#include <cstdint>
#include <functional>
#include <string_view>
#include <vector>

#include "node/host/common/hello.h"
#include "node/host/common/host_context.h"
#include "node/host/common/local_replica.h"
#include "node/host/membership/leader_handover.h"
#include "node/host/membership/membership_plan.h"
#include "node/host/membership/membership_reconciler.h"
#include "node/host/membership/membership_requests.h"
#include "node/host/membership/removal_notifier.h"
#include "node/host/peers/peer_dialer.h"
#include "node/host/requests/host_requests.h"
#include "node/host/state/replicated_state.h"
#include "node/host/state/roster.h"
#include "node/host/storage/snapshot_messages.h"
#include "node/host/storage/wal_scheduler.h"

namespace paxoscope::native {

class HostMembership {
 public:
  using Done = NodeCore::Done;
  /// Sends the one record that answers a request to join: an `answer`, a `refusal` or an
  /// `unknown_outcome`.
  using JoinReply = std::function<void(RecordKind kind, std::string_view payload)>;

  HostMembership(HostContext& context, const HostLimits& limits, LocalReplica& replica, const Roster& roster,
                 const ReplicatedState& state, const WalScheduler& wal, HostRequests& requests,
                 const PeerDialer& dialer);
  HostMembership(const HostMembership&) = delete;
  HostMembership& operator=(const HostMembership&) = delete;

  // --- From clients. NodeCore documents these requests.

  void change_voters(const std::vector<ServerId>& voters, bool forced, Done done);
  void promote_learner(ServerId id, bool forced, Done done);
  void remove_learner(ServerId id, Done done);
  void cancel_join(ServerId id, Done done);
  void transfer_leadership(ServerId to, Done done);
  void resign(Done done);

  // --- From the network

  void receive_join(const Hello& hello, JoinReply reply);
  void peer_admitted(ServerId peer) { removal_notifier_.peer_admitted(peer); }
  void message_arrived(ServerId from) { changes_.heard_from(from); }
  void fragment_arrived(ServerId from, int64_t now_ms) { handover_.heard_from(from, now_ms); }
  /// `progress` is the index up to which the peer has stored and applied the log.
  void probe_answered(ServerId from, uint64_t number, LogIndex progress);
  /// Requires is_notice(notice).
  void receive_notice(ServerId from, const PartAnswer& notice);
  /// Reports that a peer has told this server that it was removed.
  void confirm_own_removal() { changes_.confirm_own_removal(); }
  /// Ends the handover, and the changes that are not waiting for a read or an entry.
  void shut_down();

  // --- In a round, in this order

  /// Campaigns if the leader has asked this server to take over. Call it before the replica's step.
  void take_over_if_asked();
  /// Carries out an applied entry that asks the leader to hand over to `to`.
  void hand_over_to(ServerId to);
  /// Logs and counts a change of leader. Returns whether there was one since the last call.
  bool announce_leader();
  /// Advances the handover, the membership changes and the removals.
  void maintain(int64_t now_ms);
  [[nodiscard]] int64_t deadline_ms() const;

  // --- Queries

  /// Returns whether a membership change or a handover that this server began is under way.
  [[nodiscard]] bool is_busy() const { return !changes_.empty() || handover_.active(); }
  /// Returns the servers that this one knows to be removed.
  [[nodiscard]] ServerSet removed() const { return reconciler_.removed(); }
  /// Returns whether the replica must not get that server's messages. Under some protocols, a removed
  /// server's elections would disturb the cluster.
  [[nodiscard]] bool must_ignore(ServerId peer) const {
    return context_.traits.removed_must_stop && removal_notifier_.is_removed(peer);
  }
  /// Fills in the number of leader changes.
  void report(NodeMetrics& metrics) const { metrics.leader_changes = leader_changes_; }

 private:
  void start_change(const Result<MembershipPlan, Ending>& plan, Done done);
  void advance_handover(int64_t now_ms);
  void advance_changes(int64_t now_ms);
  bool begin_transfer(ServerId to);
  LeaderHandover::Actions handover_actions();
  SendProbe probe_sender();
  [[nodiscard]] ServerSet possible_successors() const;

  HostContext& context_;
  LocalReplica& replica_;
  const Roster& roster_;
  const ReplicatedState& state_;
  const WalScheduler& wal_;
  HostRequests& requests_;
  const PeerDialer& dialer_;

  MembershipRequests changes_;
  MembershipReconciler reconciler_;
  RemovalNotifier removal_notifier_;
  LeaderHandover handover_;
  Epoch resigned_epoch_;  ///< The leader of this epoch has asked this server to take over.
  Epoch announced_leader_;
  uint64_t leader_changes_ = 0;
};

}  // namespace paxoscope::native
