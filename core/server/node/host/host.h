// A whole server as a deterministic state machine, with no clock, socket, thread or random source of its own.
//
// The host owns the replica and the replicated state, and has one part for each of its four jobs: storage,
// requests, peers and membership. Its inputs only queue work. round() then does all of it in a fixed order.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "node/host/common/hello.h"
#include "node/host/common/host_context.h"
#include "node/host/common/host_paths.h"
#include "node/host/common/identity.h"
#include "node/host/common/local_replica.h"
#include "node/host/common/ports.h"
#include "node/host/common/replica_clock.h"
#include "node/host/membership/host_membership.h"
#include "node/host/peers/host_peers.h"
#include "node/host/requests/host_requests.h"
#include "node/host/startup.h"
#include "node/host/state/founding_gate.h"
#include "node/host/state/replicated_state.h"
#include "node/host/state/restore_gate.h"
#include "node/host/state/roster.h"
#include "node/host/storage/host_storage.h"
#include "node/node.h"

namespace paxoscope::native {

/// The applied index never decreases, and requests are settled only after every committed entry is applied.
/// The replica takes no step while the disk is full, and exchanges nothing until the cluster is founded.
class Host {
 public:
  using JoinReply = HostMembership::JoinReply;

  static constexpr int64_t kTickMs = ReplicaClock::kTickMs;

  /// Starts the replica, loads its snapshot and posts the first round. The host opens its connections once
  /// its first WAL write is durable. The shell listens at address().
  static Result<std::unique_ptr<Host>, NodeFailure> start(Startup startup, const HostPorts& ports,
                                                          const HostLimits& limits = {});
  Host(const Host&) = delete;
  Host& operator=(const Host&) = delete;

  // --- From the shell

  /// `observer` must outlive the host.
  void set_observer(HostObserver& observer) { context_.observer = &observer; }
  void timer_expired() { context_.scheduler.timer_expired(); }
  /// Answers every open request and closes the network. To simulate a crash, destroy the host instead.
  void stop();

  // --- From the network

  /// Decides on a peer's hello. Returns the reason for a refusal, or an empty string to admit it.
  std::string admit(const Hello& hello);
  /// Handles a hello with ID 0.
  void receive_join(const Hello& hello, JoinReply reply) {
    membership_.receive_join(hello, std::move(reply));
  }
  /// Brings this server's hello up to date just before it is sent.
  void update_hello(Hello& hello) const { peers_.update_hello(hello); }
  /// Returns the host name that the certificate of the hello's sender must contain.
  std::string certificate_host(const Hello& hello) const { return peers_.certificate_host(hello); }
  /// Reports that a connection claiming to be server `id` was refused for its certificate.
  void certificate_rejected(ServerId id, const std::string& reason) { peers_.record_rejection(id, reason); }
  /// Reports a new connection to or from `peer`. Earlier messages may have been lost.
  void peer_connected(ServerId peer);
  /// Reports that `peer` refused this server's hello.
  void peer_refused(ServerId peer, const std::string& reason);
  void receive_message(ServerId from, std::string_view bytes);
  /// Handles what PeerNetwork::send_apart() sent.
  void receive_apart(ServerId from, RecordKind kind, std::string_view payload);
  void receive_gossip(std::string_view message);
  /// Reports that a part of a message has arrived from `from`.
  void receive_fragment(ServerId from);

  // --- From clients. HostedNode offers the requests of these two parts as one NodeCore.

  HostRequests& requests() { return requests_; }
  HostMembership& membership() { return membership_; }

  // --- Queries

  NodeStatus status() const;
  NodeMetrics metrics() const;
  bool running() const { return context_.running; }
  /// Returns why the host stopped, unless it was asked to or was removed from the cluster.
  const std::optional<NodeFailure>& failure() const { return failure_; }
  const Identity& identity() const { return roster_.identity(); }
  const ServerAddress& address() const { return roster_.own_address(); }
  const Protocol<Payload>& protocol() const { return context_.protocol; }
  const Replica<Payload>& replica() const { return *replica_; }
  /// Returns what a crash would leave, or null while that is not known.
  const Durable<Payload>* stored_state() const { return storage_.wal().stored(); }
  /// Returns whether a crash would lose nothing that this server knows about itself and its peers.
  bool is_metadata_durable() const { return storage_.wal().is_metadata_durable(); }
  LogIndex applied_index() const { return state_.applied(); }
  const RestoreGate& restore_gate() const { return restore_gate_; }
  const PathCounters& paths() const { return context_.paths; }

 private:
  Host(InitialHostState initial, std::unique_ptr<Replica<Payload>> replica, const HostPorts& ports,
       const HostLimits& limits);

  void round();
  void stop_as_outdated(int64_t now_ms);
  void take_part(int64_t now_ms);
  void step_replica(int64_t now_ms);
  void write_wal(int64_t now_ms);
  int64_t next_deadline_ms() const;
  ServerMetadata metadata() const;
  void receive_answer(ServerId from, const PartAnswer& answer);
  void leave();
  void fail_with(NodeFailure failure);

  HostObserver no_observer_;
  std::optional<NodeFailure> failure_;
  bool is_stopping_as_outdated_ = false;

  // Each of these refers only to those above it. The storage reports upwards through two callbacks.
  HostContext context_;
  Roster roster_;
  ReplicatedState state_;
  FoundingGate founding_gate_;
  RestoreGate restore_gate_;
  LocalReplica replica_;
  HostStorage storage_;
  HostRequests requests_;
  HostPeers peers_;
  HostMembership membership_;
};

}  // namespace paxoscope::native
