// Carries the protocol's messages between the replica and the network.
//
// On the wire, each message is preceded by a number that identifies it in traces. An incoming message waits
// for the next round, and one that names a snapshot also waits until that snapshot is on the disk.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "node/host/common/host_paths.h"
#include "node/host/common/ports.h"
#include "node/host/peers/early_messages.h"
#include "node/host/peers/repeat_filter.h"
#include "node/host/state/roster.h"
#include "node/host/storage/snapshot_manager.h"

namespace paxoscope::native {

class MessageExchange {
 public:
  MessageExchange(const Protocol<Payload>& protocol, const Roster& roster, SnapshotManager& snapshots,
                  PeerNetwork& network, PathCounters& paths);

  /// Queues a peer's message. The error completes "server 2 …".
  Result<void> receive(ServerId from, std::string_view bytes);
  /// Delivers the queued messages to the replica. `busy_leader` is ReplicaClock::paused_for(). Other servers'
  /// messages may be deferred until a call without one.
  void deliver(Replica<Payload>& replica, ServerId busy_leader, HostObserver& observer);
  [[nodiscard]] bool has_deferred() const { return deferred_for_ != 0; }
  /// Drops the queued messages.
  void discard();
  /// Called after each step of the replica, as EarlyMessages::redeliver() is.
  bool redeliver_early(Replica<Payload>& replica, const Facts& facts, int64_t now_ms) {
    return traits_.seals_logs && early_.redeliver(replica, facts, now_ms);
  }

  /// Sends the messages of one step, in one record for each peer.
  void send(const std::vector<Envelope>& messages, HostObserver& observer);

 private:
  size_t put_leader_first(ServerId busy_leader);
  void send_to_peer(const Envelope& message, HostObserver& observer);

  const Protocol<Payload>& protocol_;
  const ProtocolTraits& traits_;
  const Roster& roster_;
  SnapshotManager& snapshots_;
  PeerNetwork& network_;
  PathCounters& paths_;
  std::vector<ReceivedMessage> inbox_;
  ServerId deferred_for_ = 0;  ///< The leader whose messages precede the others in `inbox_`, or 0.
  EarlyMessages early_;
  std::map<ServerId, RepeatFilter> repeat_filters_;  ///< By peer.
  uint64_t number_;     ///< Counts sent messages. The upper bits hold the incarnation.
  std::string buffer_;  ///< Reused by send_to_peer().
};

}  // namespace paxoscope::native
