// The loop of a real server: one thread owns replica, state, sockets and timers, and another one only writes to the disk, so that
// a slow disk holds up no heartbeat. A round is: time, what the disk has done, messages, proposals and reads; then what the
// replica says to all that: a write, messages, entries to apply, and ends for who waits.
#pragma once

#include <utility>  // Boost 1.74 needs it first

#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>

#include <chrono>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "node/host/calls.h"
#include "node/host/address_book.h"
#include "node/host/directory_conflict.h"
#include "node/host/open_futures.h"
#include "node/host/quorum_probe.h"
#include "node/host/session_table.h"
#include "node/live/reporter.h"
#include "node/node.h"
#include "node/io/peers.h"
#include "node/host/write_order.h"

namespace paxoscope::native {

/// What a server is, beside its replica; kept in the same writes.
struct Identity {
  struct Server {
    ServerAddress address;
    uint64_t folder = 0;  ///< of the data folder that it has; 0: it has not come yet
  };

  ServerId id = 0;
  std::string protocol;
  uint64_t cluster = 0;
  uint64_t folder = 0;
  uint32_t incarnation = 0;     ///< +1 per start
  ServerSet first = 0;          ///< members at first
  ServerSet wanted = 0;         ///< who are to be members, as the log has it
  LogIndex positions_from = 0;  ///< the machine's positions begin after this one
  std::vector<Server> servers;  ///< all that there ever were, ascending

  Server* find(ServerId server);
  const Server* find(ServerId server) const { return const_cast<Identity*>(this)->find(server); }
};
template <class A>
void fields(A& a, Identity::Server& m) {
  a(m.address, m.folder);
}
template <class A>
void fields(A& a, Identity& m) {
  a.id(m.id)(m.protocol, m.cluster, m.folder, m.incarnation, m.first, m.wanted, m.positions_from, m.servers);
}

/// The first byte of an entry in the log says whose it is.
inline constexpr char kHostEntry = 'e';
inline constexpr char kReadMark = 'r';  ///< a read that goes through the log, where it does nothing
inline constexpr char kWish = 'w';
inline constexpr char kNewcomer = 'n';
inline constexpr char kBrought = 'b';
inline constexpr char kNumberedEntry = 'o';  ///< Followed by a WriteHeader, then by a host entry or a read mark.
inline constexpr char kNewLearner = 'l';     ///< Like kNewcomer, for a server that joins without a vote.
inline constexpr char kLearnerChange = 'p';  ///< Followed by a LearnerChange.
inline constexpr char kNewSession = 's';
inline constexpr char kSessionEntry = 'x';   ///< Followed by a CommandId, then by the state machine's entry.

/// Ends a server's time as a learner.
struct LearnerChange {
  ServerId server = 0;
  bool promote = false;  ///< True: it becomes a voter. False: it is removed.
};
template <class A>
void fields(A& a, LearnerChange& m) {
  a.id(m.server)(m.promote);
}

/// These are to be the members. Or, with a leader: that one is to lead them, as they are.
struct Wish {
  ServerSet members = 0;
  ServerId leader = 0;
};
template <class A>
void fields(A& a, Wish& m) {
  a(m.members).id(m.leader);
}

/// The first part of each state.
struct HostPart {
  LogIndex position = 0;        ///< the last entry that is in it
  LogIndex positions_from = 0;  ///< as in Identity, likewise the others
  ServerSet wanted = 0;
  std::vector<Identity::Server> servers;
  // Only format 3 stores these two.
  ServerSet learners = 0;     ///< Those of `wanted` that have no vote.
  bool has_sessions = false;  ///< The next parts are a SessionTable.
};
template <class A>
void fields(A& a, HostPart& m) {
  a(m.position, m.positions_from, m.wanted, m.servers);
}

/// Encodes the first part of a snapshot. While no numbered write has been applied, the result is format 1, which older servers
/// can read; format 2 appends its version and `writes`, and format 3 also learners and sessions, if there are any.
std::string write_snapshot_header(const HostPart& host, const AppliedWrites& writes);
/// Decodes any format. Returns false if the bytes are something else.
bool read_snapshot_header(std::string_view bytes, HostPart& host, AppliedWrites& writes);

class Loop final : public NodeCore {
 public:
  static constexpr int64_t kTickMs = 10;
  static constexpr const char* kRemoved = "it was removed";

  Loop(const NodeOptions& options, Machine& machine, std::unique_ptr<Storage> storage)
      : options_(options), machine_(machine), storage_(std::move(storage)) {}
  Result<void, NodeFailure> start(Protocols protocols);

  boost::asio::io_context& context() override { return context_; }
  Result<void, NodeFailure> run() override;
  void stop() override;
  void post(std::function<void()> job) override;
  void propose(std::string_view entry, Done done) override;
  void read(Done done) override;
  void change_members(const std::vector<ServerId>& members, Done done) override { change_voters(members, false, std::move(done)); }
  void force_change_members(const std::vector<ServerId>& members, Done done) override { change_voters(members, true, std::move(done)); }
  void hand_over(ServerId to, Done done) override;
  void save_state(Done done) override;
  void bring_state(std::shared_ptr<Parts> parts, Done done) override;
  NodeStatus status() const override;
  void propose_in_order(uint64_t stream, std::string_view entry, Done done) override;
  void open_session(Done done) override;
  void propose_once(CommandId id, std::string_view entry, Done done) override;
  void promote_learner(ServerId id, Done done) override { change_learner({id, true}, false, std::move(done)); }
  void force_promote_learner(ServerId id, Done done) override { change_learner({id, true}, true, std::move(done)); }
  void remove_learner(ServerId id, Done done) override { change_learner({id, false}, false, std::move(done)); }
  std::future<Ending> submit(std::function<void(Done)> start) override;
  NodeMetrics metrics() const override;
  void set_gateway(PeerGateway* gateway) override { gateway_ = tls_ ? nullptr : gateway; }
  bool deliver_from_gateway(Envelope message) override;
  Reporter* reporter() override { return &*reporter_; }

 private:
  using Kind = Ending::Kind;
  static constexpr const char* kReplyLost = "the write took effect, but its reply was lost when this server installed a snapshot";
  static constexpr const char* kStops = "the server is shutting down";
  static constexpr const char* kEntryTooLarge = "the entry is too large: the limit is 8 MiB; split it into several entries";
  /// A request for a part of the snapshot at this position, which no snapshot has, is a probe. Every release answers it.
  static constexpr LogIndex kProbePosition = 0;
  static constexpr const char* kTooOld = "runs an older release that cannot apply this cluster's log; upgrade it";

  // loop_start.cpp
  Result<void, NodeFailure> load(Protocols protocols);
  Result<void, NodeFailure> identify(Protocols protocols);
  Result<void, NodeFailure> begin_cluster(Protocols protocols);
  Result<void, NodeFailure> join_cluster(Protocols protocols);
  Result<void, NodeFailure> start_replica();
  Result<void, NodeFailure> start_reporter();
  Result<void, NodeFailure> start_peers();
  Hello hello() const;
  std::vector<ServerAddress> addresses() const;
  Result<void, NodeFailure> check_tls_is_kept() const;
  void warn_of_ignored_options() const;
  void settle_own_address();

  // loop_peers.cpp
  std::string refuse(const Hello& hello);
  void reject(ServerId id, const std::string& reason);
  std::string check_hello(const Hello& hello);
  void update_hello(Hello& hello) const;
  ConflictParty own_party(bool unrecognized) const;
  std::string directory_conflict(const Hello& hello) const;
  bool is_too_old(const Hello& hello) const;
  bool admit_stranger(const Hello& hello);
  bool may_dial(const ServerAddress& address) const;
  void refused(ServerId by, const std::string& reason);
  NodeStatus::Member status_of(const ServerAddress& member) const;
  void gossip();

  // loop_writes.cpp
  bool may_number_writes() const;
  void mark_upgraded();
  void propose_writes();
  bool settle_proposed_writes();
  bool may_propose(const Calls::Call& call);
  Payload entry_for(uint64_t id, const Calls::Call& call) const;
  void retry_write(Calls::Call& call);
  void apply_numbered(LogIndex index, std::string_view entry);
  void end_writes_in_snapshot();
  void start_in_stream(uint64_t stream, std::string entry, Done done);
  std::optional<Ending> refuse_sessions() const;
  std::string apply_in_session(LogIndex index, std::string_view entry);

  // loop_members.cpp
  struct Wished {
    Wish wish;
    Done done;
    int64_t until_ms;
    LearnerChange learner = {};  ///< If it names a server, this is awaited instead of `wish`.
  };
  bool has_come_true(const Wished& wished, const DiskFacts& facts) const;
  /// A membership change that waits for a majority of its voters to answer.
  struct ProbedChange {
    QuorumProbe probe;
    ServerSet wanted_before;  ///< The change was computed from this value of `identity_.wanted`…
    ServerSet learners_before;  ///< …and this value of `wanted_learners_`.
    int64_t until_ms;
    int64_t resend_ms;
    std::function<void(Done)> propose;
    Done done;
  };
  void change_voters(const std::vector<ServerId>& members, bool forced, Done done);
  void change_learner(LearnerChange change, bool forced, Done done);
  void require_majority(ServerSet voters, std::function<void(Done)> propose, Done done);
  void look_at_probes();
  void apply_learner_change(std::string_view entry);
  void wish(const Wish& wish, Done done);
  void take_wish(std::string_view entry);
  void look_at_wishes();
  void look_at_members();
  bool is_removed(ServerId id) const;
  void leave_if_removed();
  void leave();
  void take_newcomer(const Hello& hello, std::function<void(RecordKind, std::string_view)> answer);
  uint32_t ids_left() const;
  void take_up(std::string_view entry, bool learner);
  void know(const Identity::Server& server);

  // loop_states.cpp
  struct OwnState {
    LogIndex position;
    std::unique_ptr<Parts> parts;
    Done done;  ///< who waits for it; empty: nobody
  };
  struct FetchedState {
    Envelope message;      ///< that names it…
    uint64_t message_number;
    LogIndex position;
    uint64_t number;       ///< of the part that comes next
    int64_t asked_ms;      ///< when that was asked for; 0: it is being written
  };
  struct SentState {
    LogIndex position = 0;  ///< that was asked for
    LogIndex file = 0;      ///< this one, or a newer one
    uint64_t number = 0;    ///< of the next part
    std::unique_ptr<Parts> parts;  ///< null: all were sent
    std::string part;       ///< the newest one
  };
  void look_at_states();
  void begin_state();
  void write_state(std::string part);
  void state_written(bool last, const Result<void, StorageError>& how);
  void drop_older_states();
  Result<void, NodeFailure> restore_state(LogIndex position);
  bool holds_state_of(const Envelope& message, uint64_t number);
  void ask_for_part();
  void send_probe(ServerId to, uint64_t number);
  void look_at_fetched_state();
  void hear_apart(ServerId from, RecordKind kind, std::string_view bytes);
  void part_written(bool last, const Result<void, StorageError>& how);
  void send_part(ServerId to, LogIndex position, uint64_t number);

  // loop_restore.cpp
  void bring_part(std::shared_ptr<Parts> parts, uint64_t number, Done done);
  void propose_part(const std::string& entry, Done done);
  std::string take_brought_part(std::string_view entry);

  void wake();
  void round();
  void tell_time();
  uint64_t call(std::string entry, Done done, bool ordered = false);
  void ask();
  Result<uint64_t> ask(const Calls::Call& call);
  bool write_is_due();
  void write();
  void written(uint64_t write, const Result<void, StorageError>& how);
  void rest();
  void send();
  void apply();
  std::string apply(LogIndex index, std::string_view entry);
  std::string apply_to_machine(LogIndex index, std::string_view entry);
  void hear(const News<Payload>& news);
  void answer(uint64_t call, LogIndex index);
  void end(uint64_t call, Kind kind, std::string text = {});
  void end_late_calls();
  void set_timer();
  ServerId leader() const;
  bool reaches_leader() const;
  void tell_leader();
  void stop_with(NodeFailure failure);
  void finish();

  const Protocol<Payload>* protocol_ = nullptr;
  NodeOptions options_;
  Machine& machine_;
  boost::asio::io_context context_{1};
  boost::asio::steady_timer timer_{context_};
  int64_t timer_ms_ = 0;  ///< when it fires; 0: it is not set
  Tls tls_;
  std::unique_ptr<Peers> peers_;
  Identity identity_;
  bool identity_changed_ = false;
  std::vector<raft::Contact> contacts_;  ///< The servers that have moved. Stored with `identity_`.
  std::optional<ServerAddress> previous_address_;  ///< This server's address in the data directory, if that is not new.
  std::optional<AddressBook> address_book_;
  boost::asio::steady_timer gossip_timer_{context_};
  PeerGateway* gateway_ = nullptr;
  NodeMetrics metrics_;
  OpenFutures futures_;

  std::unique_ptr<Replica<Payload>> replica_;
  Facts facts_ = {};
  Epoch told_leader_;    ///< whose lead a person was told of
  Output<Payload> out_;
  int64_t told_ms_ = 0;  ///< time up to which the replica knows
  bool awake_ = false;   ///< a round is to come
  struct Received {
    Envelope message;
    uint64_t number;                        ///< as its sender counts
  };
  std::vector<Received> received_;
  uint64_t sent_ = 0;                       ///< messages, and this start in the upper bits
  std::optional<Reporter> reporter_;        ///< Set once the replica has started.

  std::unique_ptr<Durable<Payload>> kept_;  ///< as of the newest write that has begun; null: the next one begins with everything
  uint64_t begun_ = 0;                      ///< its number
  bool writing_ = false;
  std::chrono::steady_clock::time_point write_began_;
  bool connects_ = false;                   ///< to the other servers: once it has written something
  int64_t rests_ms_ = 0;                    ///< when the storage is told that nothing was written for a while; 0: it knows
  int64_t full_ms_ = 0;                     ///< when the disk was found full; 0: there is room

  LogIndex applied_ = 0;
  LogIndex last_entry_ = 0;  ///< of those that were applied, without what protocols add
  std::vector<std::pair<LogIndex, std::string>> answers_;  ///< of entries that were applied in this round
  std::multimap<LogIndex, uint64_t> early_;                ///< calls that end when the entry is applied
  Calls calls_;
  std::deque<uint64_t> unasked_;  ///< calls of which the replica does not know yet
  std::vector<Wished> wishes_;
  std::map<uint64_t, ProbedChange> probed_changes_;  ///< By the number that their probes carry.
  ServerSet wanted_learners_ = 0;  ///< Those of `identity_.wanted` that have no vote, according to the applied log.
  SessionTable sessions_;
  Epoch led_;                       ///< in which it leads, or has led last
  LogIndex knows_wishes_from_ = 0;  ///< as a leader: once this is applied
  int64_t looks_ms_ = 0;            ///< when it looks at the members again
  int64_t stays_until_ms_ = 0;      ///< A removed server that restarts waits until then to learn that it was added again.
  std::map<ServerId, std::string> refusals_;        ///< Why other servers last refused this one.
  std::map<ServerId, std::string> rejections_;      ///< Why this server last refused others.
  std::map<ServerId, Identity::Server> strangers_;  ///< Servers that joined at a log index that is not applied here yet.
  bool used_tls_ = false;                           ///< The previous start used TLS.
  std::string full_reason_;                         ///< Why the storage cannot write, while `full_ms_` is set.

  ServerSet current_format_ = 0;  ///< Peers whose last hello announced data format 2.
  ServerSet older_format_ = 0;    ///< Peers whose last hello did not.
  ServerSet without_format_3_ = 0;  ///< Peers that may run a version before 0.2.0. Stored with `identity_`.
  bool upgraded_ = false;         ///< The log may hold numbered entries.
  bool numbering_ = false;        ///< This server numbers its writes, including all in `proposed_writes_`.
  AppliedWrites applied_writes_;
  std::deque<uint64_t> proposed_writes_;  ///< Ordered calls that the replica was given, ascending.
  std::deque<uint64_t> queued_writes_;    ///< The ordered calls after those.
  bool writes_held_back_ = false;         ///< `queued_writes_` wait because too many bytes are in flight.
  size_t bytes_since_commit_ = 0;         ///< The size of the writes proposed since the last commit.
  Epoch writes_epoch_;                    ///< The leader's epoch when `proposed_writes_` were proposed.
  bool retry_writes_ = false;             ///< One of `proposed_writes_` may have been lost.
  uint64_t newest_effective_write_ = 0;   ///< The newest ordered call that took effect or may have.
  uint64_t newest_abandoned_write_ = 0;   ///< The newest numbered write that ended with an unknown outcome.
  std::map<uint64_t, std::deque<std::pair<std::string, Done>>> streams_;  ///< Per busy stream, the requests that have not started.
  std::map<uint64_t, uint64_t> stalled_streams_;  ///< Per stream, the replica's number of a timed-out request that is still running.

  bool machine_used_ = false;              ///< its state is not the first one
  std::vector<std::string> brought_;       ///< of a state that comes through the log
  uint64_t brought_count_ = 0;             ///< once it was whole
  std::set<LogIndex> states_;              ///< on the disk, whole
  LogIndex newest_state_ = 0;
  LogIndex compacted_ = 0;                 ///< the state that the log begins with
  uint64_t grown_bytes_ = 0;               ///< of the log on the disk, since the newest state was begun
  std::optional<OwnState> own_state_;      ///< being written
  std::optional<FetchedState> fetched_;
  std::map<ServerId, SentState> sent_states_;
  std::vector<std::pair<Done, Ending>> ends_;              ///< to be told when the round is over
  std::optional<NodeFailure> failure_;
  bool finished_ = false;
  std::unique_ptr<Storage> storage_;  ///< ends first: its thread speaks to the context
};

}  // namespace paxoscope::native
