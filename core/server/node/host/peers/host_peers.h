// The host's peers: it founds the cluster with them, decides which ones it dials and admits, follows them
// when they move, and exchanges the replica's messages with them.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "node/host/common/deadline.h"
#include "node/host/common/hello.h"
#include "node/host/common/host_context.h"
#include "node/host/common/local_replica.h"
#include "node/host/peers/address_book.h"
#include "node/host/peers/address_gossip.h"
#include "node/host/peers/founding.h"
#include "node/host/peers/message_exchange.h"
#include "node/host/peers/peer_admission.h"
#include "node/host/peers/peer_dialer.h"
#include "node/host/peers/register_quorums.h"
#include "node/host/peers/rollback_guard.h"
#include "node/host/state/replicated_state.h"
#include "node/host/state/restore_gate.h"
#include "node/host/state/roster.h"
#include "node/host/storage/snapshot_manager.h"
#include "node/host/storage/wal_record.h"

namespace paxoscope::native {

class HostPeers {
 public:
  /// What the server knows about its connections when it starts.
  struct Setup {
    bool uses_tls;
    RegisterQuorums quorums;
    AddressBook addresses;
    std::vector<DirectoryProgress> positions;
  };

  HostPeers(HostContext& context, Setup setup, LocalReplica& replica, Roster& roster,
            const ReplicatedState& state, FoundingGate& founding_gate, RestoreGate& restore_gate,
            SnapshotManager& snapshots);
  HostPeers(const HostPeers&) = delete;
  HostPeers& operator=(const HostPeers&) = delete;

  // --- Connections

  /// Opens the connections, unless that has been done. This server's identity must be durable.
  void start_dialing(int64_t now_ms);
  /// Returns the reason for a refusal, or an empty string. `removed` are the servers known to be removed.
  std::string admit(const Hello& hello, ServerSet removed);
  void update_hello(Hello& hello) const;
  [[nodiscard]] std::string certificate_host(const Hello& hello) const;
  /// Reports that this server has refused server `id`.
  void record_rejection(ServerId id, const std::string& reason) { admission_.record_rejection(id, reason); }
  /// Reports that `peer` has refused this server.
  void record_refusal(ServerId peer, const std::string& reason) { admission_.record_refusal(peer, reason); }

  // --- From the network

  /// Queues a message for the replica's next step.
  void receive_message(ServerId from, std::string_view bytes);
  /// Reports a new connection to or from `peer`.
  void peer_connected(ServerId peer);
  /// Returns false unless the notice is about the founding or a data directory.
  bool receive_notice(ServerId from, const PartAnswer& notice);
  /// Returns true if it has changed what record() writes.
  bool receive_gossip(std::string_view message) { return gossip_.receive(message); }

  // --- In a round, in this order

  /// Returns true if this server's cluster has just been founded.
  bool advance_founding(int64_t now_ms) { return founding_.advance(now_ms); }
  /// Drops the queued messages instead of delivering them.
  void discard_messages() { messages_.discard(); }
  /// Delivers the queued messages to the replica, before its step.
  void deliver_messages();
  /// Repeats the messages that the replica accepts only since its step (early_messages.h).
  void redeliver_early_messages(int64_t now_ms);
  /// Sends the messages of the replica's step.
  void send_messages() { messages_.send(replica_.last_output().messages, *context_.observer); }
  /// Gossips, replaces silent connections, and follows changes of the roster.
  void maintain(int64_t now_ms);
  /// Returns whether the quorum sizes that record() writes have changed since the last call.
  bool take_quorums_changed() { return quorums_.take_changed(); }
  /// Returns whether the positions that record() writes are to be stored with the replica's write.
  bool take_positions_changed(int64_t now_ms) { return rollback_guard_.take_changed(now_ms); }
  /// Tells the peers what this server has stored. Requires that `stored` and all metadata are durable.
  void report_stored(const Durable<Payload>& stored, int64_t now_ms);
  [[nodiscard]] int64_t deadline_ms() const;

  // --- Queries

  /// Returns whether this server was started from an older copy of its data directory.
  [[nodiscard]] bool is_outdated() const { return rollback_guard_.is_outdated(); }
  [[nodiscard]] const PeerDialer& dialer() const { return dialer_; }
  [[nodiscard]] NodeStatus::Member status_of(const ServerAddress& member) const {
    return admission_.status_of(member);
  }
  /// Fills in what must be known about the connections after a restart.
  void record(ServerMetadata& metadata) const;
  /// Fills in the traffic to each peer.
  void report(NodeMetrics& metrics) const;

 private:
  void replace_silent_connections(int64_t now_ms);

  HostContext& context_;
  LocalReplica& replica_;
  Roster& roster_;
  const ReplicatedState& state_;
  RestoreGate& restore_gate_;

  bool uses_tls_;
  MessageExchange messages_;
  RegisterQuorums quorums_;
  PeerDialer dialer_;
  PeerAdmission admission_;
  Founding founding_;
  RollbackGuard rollback_guard_;
  AddressGossip gossip_;
  int64_t next_silence_check_ms_ = kImmediately;
};

}  // namespace paxoscope::native
