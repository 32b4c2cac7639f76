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

#include "node/host/address_gossip.h"
#include "node/host/backup_sender.h"
#include "node/host/disk_queue.h"
#include "node/host/entry_applier.h"
#include "node/host/host_paths.h"
#include "node/host/identity.h"
#include "node/host/leader_handover.h"
#include "node/host/membership_reconciler.h"
#include "node/host/membership_requests.h"
#include "node/host/message_exchange.h"
#include "node/host/peer_admission.h"
#include "node/host/peer_dialer.h"
#include "node/host/ports.h"
#include "node/host/removal_notifier.h"
#include "node/host/replica_clock.h"
#include "node/host/replicated_state.h"
#include "node/host/replies.h"
#include "node/host/request_streams.h"
#include "node/host/restore_gate.h"
#include "node/host/roster.h"
#include "node/host/round_scheduler.h"
#include "node/host/snapshot_manager.h"
#include "node/host/startup.h"
#include "node/host/unordered_requests.h"
#include "node/host/wal_scheduler.h"
#include "node/host/write_sequencer.h"
#include "node/node.h"

namespace paxoscope::native {

/// The applied index never decreases, and requests are settled only after every committed entry is applied.
/// The replica takes no step while the disk is full.
class Host {
 public:
  using Done = NodeCore::Done;
  /// Sends the one record that answers a request to join: an `answer` or a `refusal`.
  using JoinReply = std::function<void(RecordKind kind, std::string_view payload)>;

  static constexpr int64_t kTickMs = ReplicaClock::kTickMs;

  /// Starts the replica, loads its snapshot and posts the first round. The host opens its connections once
  /// its first WAL write is durable. The shell listens at address().
  static Result<std::unique_ptr<Host>, NodeFailure> start(Startup startup, const HostPorts& ports,
                                                          const HostLimits& limits = {});
  Host(const Host&) = delete;
  Host& operator=(const Host&) = delete;

  // --- From the shell

  /// `observer` must outlive the host.
  void set_observer(HostObserver& observer) { observer_ = &observer; }
  void timer_expired() { scheduler_.timer_expired(); }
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
  /// Reports that a part of a message has arrived from `from`.
  void receive_fragment(ServerId from);

  // --- From clients. NodeCore documents these requests, and HostedNode offers them as one.

  void propose(uint64_t stream, std::string_view entry, Done done);
  void read(Done done);
  void open_session(Done done);
  void propose_once(CommandId id, std::string_view entry, Done done);
  void change_voters(const std::vector<ServerId>& voters, bool forced, Done done);
  void promote_learner(ServerId id, bool forced, Done done);
  void remove_learner(ServerId id, Done done);
  void cancel_join(ServerId id, Done done);
  void transfer_leadership(ServerId to, Done done);
  void resign(Done done);
  void take_backup(Done done);
  void save_snapshot(Done done);
  void restore_backup(std::shared_ptr<Parts> parts, Done done);

  // --- Queries

  NodeStatus status() const;
  NodeMetrics metrics() const;
  bool running() const { return running_; }
  /// Returns why the host stopped, unless it was asked to or was removed from the cluster.
  const std::optional<NodeFailure>& failure() const { return failure_; }
  const Identity& identity() const { return roster_.identity(); }
  const ServerAddress& address() const { return roster_.own_address(); }
  const Protocol<Payload>& protocol() const { return protocol_; }
  const Replica<Payload>& replica() const { return *replica_; }
  /// Returns what a crash would leave, or null while that is not known.
  const Durable<Payload>* stored_state() const { return wal_.stored(); }
  /// Returns whether a crash would lose nothing that this server knows about itself and its peers.
  bool is_metadata_durable() const { return wal_.is_metadata_durable(); }
  LogIndex applied_index() const { return state_.applied(); }
  const RestoreGate& restore_gate() const { return restore_gate_; }
  const PathCounters& paths() const { return paths_; }

 private:
  Host(InitialHostState initial, std::unique_ptr<Replica<Payload>> replica, const HostPorts& ports,
       const HostLimits& limits);

  // The steps of a round, in order.
  void round();
  void step_replica(int64_t now_ms);
  void advance_clock(int64_t now_ms);
  void submit_requests(bool hold_writes, int64_t now_ms);
  void probe_backlog();
  Result<void, NodeFailure> apply_committed_entries();
  void hand_over_leadership(ServerId to);
  void settle_requests();
  void maintain_peers(int64_t now_ms);
  void write_wal(int64_t now_ms);
  void announce_leader();
  void maintain_handover(int64_t now_ms);
  void maintain_membership(int64_t now_ms);
  int64_t next_deadline_ms() const;

  void wal_write_ended(const StorageError* full);
  void submit_ordered(std::string entry, Done done);
  void submit_unordered(std::string entry, Done done, uint64_t stream = 0);
  void start_membership_change(const Result<MembershipPlan, Ending>& plan, Done done);
  void reply_later(Done done, Ending ending);
  void refuse_after_stop(Done done);
  void send_probe(ServerId to, uint64_t number);
  void answer_probe(ServerId from, const PartRequest& probe);
  void receive_answer(ServerId from, const PartAnswer& answer);
  LeaderHandover::Actions handover_actions();
  bool begin_transfer(ServerId to);
  void leave();
  void fail_with(NodeFailure failure);

  std::optional<Ending> check_entry(std::string_view entry) const;
  std::optional<Ending> check_sessions() const;
  bool is_batch_in_progress(const Facts& facts) const;
  Epoch leader_epoch() const;
  Epoch shown_leader() const;
  bool has_open_requests() const { return writes_.open() + requests_.open() != 0; }
  bool can_reach(const Epoch& leader) const;
  /// Returns the members of the replica's newest configuration.
  ServerSet members() const;
  ServerSet possible_successors() const;
  ServerMetadata metadata() const;

  const NodeOptions options_;
  const bool uses_tls_;
  const Protocol<Payload>& protocol_;
  const ProtocolTraits& traits_;
  const HostPorts ports_;
  HostObserver no_observer_;
  HostObserver* observer_ = &no_observer_;
  bool running_ = true;
  std::optional<NodeFailure> failure_;
  PathCounters paths_;
  NodeMetrics metrics_;

  std::unique_ptr<Replica<Payload>> replica_;
  Facts facts_ = {};  ///< As of the replica's last step.
  Output<Payload> output_;
  ReplicaClock clock_;
  Epoch announced_leader_;
  Epoch resigned_epoch_;        ///< The leader of this epoch has asked this server to take over.
  LogIndex stored_length_ = 0;  ///< The length of the log in the last completed WAL write.
  int64_t wal_write_began_us_ = 0;
  int64_t next_silence_check_ms_ = kImmediately;

  RoundScheduler scheduler_;
  ReplyQueue replies_;
  DiskQueue disk_;
  WalScheduler wal_;
  Roster roster_;
  ReplicatedState state_;
  WriteSequencer writes_;
  UnorderedRequests requests_;
  RequestStreams streams_;
  SnapshotManager snapshots_;
  EntryApplier applier_;
  MessageExchange messages_;
  BackupSender backups_;
  RestoreGate restore_gate_;
  RegisterQuorums quorums_;
  PeerDialer dialer_;
  PeerAdmission admission_;
  AddressGossip gossip_;
  MembershipRequests membership_;
  MembershipReconciler reconciler_;
  RemovalNotifier removal_notifier_;
  int64_t next_backlog_probe_ms_ = kImmediately;  ///< kNoDeadline while a probe is open.
  LeaderHandover handover_;
};

}  // namespace paxoscope::native
