// A whole server as a deterministic state machine, with no clock, socket, thread or random source of its own.
//
// The host owns the replica and composes the small classes of this directory. Its inputs only queue work. A
// round then does all of it in a fixed order: time, messages, requests, the replica's step, sends, the
// application of committed entries, one WAL write, housekeeping, and finally the replies.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "node/host/host_paths.h"
#include "node/host/identity.h"
#include "node/host/ports.h"
#include "node/host/startup.h"
#include "node/node.h"

namespace paxoscope::native {

class Host {
 public:
  using Done = NodeCore::Done;
  /// Sends the one record that answers a request to join: an `answer` or a `refusal`.
  using JoinReply = std::function<void(RecordKind kind, std::string_view payload)>;

  static constexpr int64_t kTickMs = 10;

  /// Starts the replica, loads its snapshot and posts the first round. The host opens its connections once
  /// its first WAL write is durable. The shell listens at address().
  static Result<std::unique_ptr<Host>, NodeFailure> start(Startup startup, const HostPorts& ports,
                                                          const HostLimits& limits = {});
  Host(const Host&) = delete;
  Host& operator=(const Host&) = delete;

  // --- From the shell

  /// `observer` must outlive the host.
  void set_observer(HostObserver& observer);
  void timer_expired();
  /// Answers every open request and closes the network. To simulate a crash, destroy the host instead.
  void stop();

  // --- From the network

  /// Decides on a peer's hello. Returns the reason for a refusal, or an empty string to admit it.
  std::string admit(const Hello& hello);
  /// Handles a hello with ID 0.
  void receive_join(const Hello& hello, JoinReply reply);
  /// Brings this server's hello up to date just before it is sent.
  void update_hello(Hello& hello) const;
  /// Returns the host name that the certificate of the hello's sender must contain.
  std::string certificate_host(const Hello& hello) const;
  /// Reports that a connection claiming to be server `id` was refused for its certificate.
  void certificate_rejected(ServerId id, const std::string& reason);
  /// Reports a new connection to or from `peer`. Earlier messages may have been lost.
  void peer_connected(ServerId peer);
  /// Reports that `peer` refused this server's hello.
  void peer_refused(ServerId peer, const std::string& reason);
  void receive_message(ServerId from, std::string_view bytes);
  /// Handles what PeerNetwork::send_apart() sent.
  void receive_apart(ServerId from, RecordKind kind, std::string_view payload);
  void receive_gossip(std::string_view message);

  // --- From clients. NodeCore documents these requests, and HostedNode offers them as one.

  void propose(uint64_t stream, std::string_view entry, Done done);
  void read(Done done);
  void open_session(Done done);
  void propose_once(CommandId id, std::string_view entry, Done done);
  void change_voters(const std::vector<ServerId>& voters, bool forced, Done done);
  void promote_learner(ServerId id, bool forced, Done done);
  void remove_learner(ServerId id, Done done);
  void transfer_leadership(ServerId to, Done done);
  void save_snapshot(Done done);
  void restore_backup(std::shared_ptr<Parts> parts, Done done);
  void set_gateway(PeerGateway* gateway);
  bool deliver_from_gateway(Envelope message);

  // --- Queries

  NodeStatus status() const;
  MemberVersions member_versions() const;
  NodeMetrics metrics() const;
  bool running() const;
  /// Returns why the host stopped, unless it was asked to or was removed from the cluster.
  const std::optional<NodeFailure>& failure() const;
  const Identity& identity() const;
  const ServerAddress& address() const;
  const Protocol<Payload>& protocol() const;
  const Replica<Payload>& replica() const;
  /// Returns what a crash would leave, or null while that is not known.
  const Durable<Payload>* stored_state() const;
  LogIndex applied_index() const;
  PeerGateway* gateway() const;
  const PathCounters& paths() const;
};

}  // namespace paxoscope::native
