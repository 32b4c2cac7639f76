// Raft: elections, replication, memberships, reads and snapshots of one log. Pure: the host passes messages, time and
// durable writes in, and takes messages, committed entries and answered reads out.
#pragma once

#include <algorithm>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "base/assert.h"
#include "base/fifo.h"
#include "base/overloaded.h"
#include "base/rng.h"
#include "raft/config.h"
#include "raft/election_backoff.h"
#include "raft/election_state.h"
#include "raft/line_hooks.h"
#include "raft/flush_log.h"
#include "raft/messages.h"
#include "raft/pending_acks.h"
#include "raft/progress.h"
#include "raft/quorum.h"
#include "raft/read_state.h"
#include "raft/steps.h"
#include "raft/switched_off.h"
#include "replica/propose_error.h"
#include "storage/disk_watchdog.h"

namespace paxoscope::raft {

/// Where a proposal stands in the leader's log. It is committed if that entry is, in that term.
struct Placed {
  uint64_t number = 0;  ///< in its Origin; 0: no proposal
  Term term = 0;
  LogIndex index = 0;  ///< 0: it is on its way to the leader, or waits for one; it may be lost or come twice (R14)
};

/// A read that may be answered from the state after entry `index`, or any later one.
struct ReadReady {
  uint64_t ticket = 0;
  LogIndex index = 0;
};

/// A snapshot that settles once it is durable; snapshot() shows it then.
struct SnapshotFuture {
  LogIndex index = 0;
  uint64_t write = 0;
};

using paxoscope::ProposeError;

/// One server. T is the entry type. Copies belong to one thread. Log is a Sequence<T>, and State is a RaftState. An Observer
/// receives notes through add() if it is `enabled`, and steps through moved() if it has that member, as Steps does.
///
/// A restart needs all four parts of Storage. If State has `stage(const MarkLog&, const SnapshotRef<T>&)`, it receives the
/// entries' terms and the snapshot before each commit() that changes the log, and must save them in that write.
///
/// Assertions state the local forms of the paper's properties (Figures 2 and 3). They hold whatever other servers say, unless
/// the rule that they name is disabled. What also depends on other servers goes through fact(), which does not abort.
template <class T, class Log = MemorySequence<T>, class State = MemoryRaftState, class Observer = NoNotes>
class Raft {
  static_assert(Sequence<Log, T> && RaftState<State>);

 public:
  using Entry = T;
  using StorageType = Storage<StorageArgument<Log>, State>;
  using MessageType = Message<T>;
  static constexpr uint32_t kMaxHops = 3;  ///< a forwarded proposal that finds no leader is dropped after so many

  /// A server with this storage; storage that was used before makes it a restart. Fails if the configuration is
  /// invalid, or if the parts of the storage do not belong together.
  static Result<Raft> with(const Config& config, StorageType storage) {
    if (Result<void> valid = validate(config); !valid) return tl::unexpected<Error>(valid.error());
    if (Result<void> valid = validate(storage); !valid) return tl::unexpected<Error>(valid.error());
    // A simulation may start from any log that the user types, and a disabled rule may write any.
    if (!kIsSimulated<T> && config.switches == SwitchSet())
      if (Result<void> valid = validate(storage.marks); !valid) return tl::unexpected<Error>(valid.error());
    if (!kIsSimulated<T> && config.optimizations != SwitchSet()) return fail("only the simulator can turn optimizations off");
    return Raft(config, std::move(storage));
  }

  // --- time
  void tick(uint32_t ticks = 1);
  /// Ticks until a timer fires; the host may pass fewer at once with pass_quiet_ticks.
  uint32_t ticks_to_next_timer() const;
  void pass_quiet_ticks(uint32_t ticks);
  /// A leader looks whether it hears a quorum; others campaign. Where reads rest on leases, one that hears a leader does not
  /// (R12).
  void fire_election();
  void fire_heartbeat();

  // --- messages and disk
  void handle(const Message<T>& message);
  /// Adds everything to be sent now, and commits what was written since the last call. The host calls it after each
  /// call that may change something; what promises something comes after its write is durable.
  void take_outgoing(std::vector<Message<T>>& out);
  /// The disk has made progress: reads State::durable().
  void storage_progress();

  // --- clients
  Result<Placed, ProposeError<T>> propose(const T& entry);
  /// At a leader: appends a no-op whose index is a unique id for a new server, once it is committed in this term.
  Result<Placed> propose_id();
  /// Returns the read's ticket; take_reads() hands it out when it may be answered here.
  Result<uint64_t> read();
  std::vector<ReadReady> take_reads();

  // --- membership, at a leader (R7, R10, R11)
  /// One change now: of one voter at most, or joint.
  Result<void> change_membership(std::span<const Change> changes);
  /// Towards these voters: new ones learn first, then jointly. Forgotten when the leader changes before that,
  /// and replaced by a later call; refused if old and new ones together are more than a membership has room
  /// for.
  Result<void> reconfigure(const Servers& voters);
  Result<void> transfer_leadership(ServerId to);

  // --- snapshots (R13)
  /// Replaces the committed entries up to `index` (0: all) by a snapshot.
  Result<SnapshotFuture> perform_snapshot(LogIndex index);
  bool settled(const SnapshotFuture& future) const { return future.write <= storage_.state.durable(); }
  /// The newest durable one, or null.
  SnapshotRef<T> snapshot() const {
    const bool durable = !snapshot_dirty_ && snapshot_write_.done(storage_.state.durable());
    return durable ? storage_.snapshot : older_snapshot_;
  }

  // --- looking
  Role role() const { return role_; }
  bool is_leader() const { return role_ == Role::leader; }
  ServerId leader() const { return leader_; }
  Term term() const { return values().term; }
  const RaftValues& values() const { return storage_.state.values(); }
  LogIndex commit_index() const { return values().commit; }
  LogIndex log_length() const { return storage_.log.length(); }
  /// The committed entries from index `from` on that the log still holds. mark_at() tells commands from placeholders.
  Entries<T> get_committed_entries(LogIndex from) const {
    from = std::max(from, storage_.log.trimmed_to() + 1);
    return from > commit_index() ? Entries<T>{} : storage_.log.slice(from, commit_index() + 1);
  }
  /// Kind and term of an entry that the log holds.
  const Mark& mark_at(LogIndex index) const { return storage_.marks.at(index); }
  LogIndex flushed_length() const { return std::min(flush_.length(), log_length()); }
  const MembershipRef& membership() const { return membership_; }
  LogIndex membership_index() const { return membership_index_; }
  /// A leader: the membership whose majorities moved its commit index last; null: it has not moved it.
  const MembershipRef& commit_membership() const { return commit_membership_; }
  bool membership_committed() const { return membership_index_ <= commit_index(); }
  const std::vector<Progress<T>>& progress() const { return progress_; }
  ServerId handing_over_to() const { return transfer_to_; }
  bool lease_holds() const;
  /// Ticks that the lease lasts from now on; 0: there is none.
  uint64_t lease_ticks_left() const { return lease_holds() ? lease_end() - now_ : 0; }
  /// Reports that the clock will stand at tick 0 for this many ticks, by which a lease that begins now is shortened.
  void clock_starts_in(uint32_t ticks) { lease_.delay_clock(ticks); }
  /// Rounds of heartbeats that this leader has sent, and the newest that a quorum has answered (R12).
  uint64_t round() const { return rounds_.newest(); }
  uint64_t confirmed_round() const { return rounds_.confirmed(); }
  /// Who has voted for this candidate, or said that it would; itself included.
  const Servers& granted() const { return tally_.granted(); }
  const Servers& refused() const { return tally_.refused(); }
  /// The voters that this leader goes on towards (R10), or null.
  const Servers* wanted_voters() const { return wanted_ ? &*wanted_ : nullptr; }
  /// A follower: its log is the leader's up to there, in this term.
  LogIndex agreed() const { return agreed_; }
  const Config& config() const { return config_; }
  bool uses(Optimization which) const { return !kIsSimulated<T> || config_.optimizations.on(static_cast<uint8_t>(which)); }
  const StorageType& storage() const { return storage_; }
  StorageType& storage() { return storage_; }
  uint32_t election_elapsed_ticks() const { return election_timer_.elapsed(); }
  uint32_t election_timeout_ticks() const { return backoff_.stretch(is_leader() ? config_.election_ticks : election_timer_.timeout()); }
  /// Config::election_ticks, or a multiple of it while replies arrive late (R17).
  uint32_t min_election_ticks() const { return backoff_.min_timeout(); }
  uint32_t heartbeat_elapsed_ticks() const { return heartbeat_elapsed_; }
  /// Voters that this leader heard between its last two quorum checks (R9), itself included; 0: there was none yet.
  uint32_t heard_count() const { return heard_count_; }
  /// Proposals that wait here for a leader.
  size_t waiting() const { return waiting_.size(); }
  size_t reads_waiting() const { return own_reads_.size(); }
  /// A fact that every rule guarantees and that did not hold; null while all do.
  const char* broken_fact() const { return broken_fact_; }
  /// Which rules moved it since they were last taken.
  std::vector<Note> take_notes() {
    if constexpr (Observer::enabled) return observer_.take();
    return notes_.take();
  }
  const Observer& observer() const { return observer_; }
  /// Config::trace: since it was started.
  const std::vector<Step>& steps() const { return steps_; }
  void add_to(Hasher& hasher) const;
  /// Reports executed pseudo-code lines to `tracer` from here on. Only the simulator's entry type is traced.
  void trace_lines(LineTracer tracer) { lines_ = tracer; }
  /// Reports the state that this server started with.
  void trace_start() const {
    PAXO_LINE(lines_, "start.on", "\n{}, {}\nup to {}", term(), line_server(values().vote), log_length());
    PAXO_LINE(lines_, uses(Optimization::stored_commit_index) ? "start.stored" : "start.volatile", "{}", commit_index());
  }
  /// Reports that the host has given up on a proposal that this server forwarded.
  void trace_overdue_proposal() const { PAXO_LINE(lines_, "request.overdue", ""); }

 private:
  friend Steps;

  struct Waiting {
    T entry;
    Origin origin;
    uint32_t hops;
  };
  struct Incoming {  ///< a snapshot that arrives in parts
    LogIndex index = 0;
    Term last_term = 0;
    uint32_t next = 0;
    typename StateOf<T>::Type state;
  };

  Raft(const Config& config, StorageType storage);

  // elections: raft_elect.h
  void campaign(bool transfer);
  void pre_campaign();
  void hold_election(bool transfer);
  /// `after_reply`: a vote has just arrived. Other calls only poll, and report no lines unless the election ends.
  void count_votes(bool after_reply = false);
  void become_leader();
  void become_follower(Term term, ServerId leader);
  void follow(ServerId leader);
  bool hears_leader() const;
  bool ends_in_older_term(Term last_term) const { return last_term < storage_.marks.last_term(); }
  bool is_shorter_in_same_term(LogIndex last_index, Term last_term) const {
    return last_term == storage_.marks.last_term() && last_index < log_length();
  }
  bool up_to_date(LogIndex last_index, Term last_term) const;
  void note_outdated_log(const char* sentence, ServerId candidate, LogIndex last_index, Term last_term);
  void handle_pre_vote_request(ServerId from, Term term, const PreVoteRequest& m);
  void handle_pre_vote_answer(ServerId from, Term term, const PreVoteAnswer& m);
  void handle_vote_request(ServerId from, const VoteRequest& m);
  void handle_vote_answer(ServerId from, const VoteAnswer& m);
  void handle_timeout_now();
  bool take_term(const Message<T>& m);
  void refuse_stale_leader(const Message<T>& m);
  /// In the paper a leader has no election timer. Only extensions use one.
  bool election_timer_runs() const {
    return uses(Optimization::adaptive_timeouts) || role_ != Role::leader || config_.check_quorum || config_.pre_vote || transfer_to_ != 0;
  }
  void check_quorum();
  void check_disk();
  void reset_election_timer();
  Servers others_who_vote() const;

  // adaptive timeouts: raft_timeouts.h
  void notice_late_reply(const Message<T>& m);
  void notice_disk_progress();
  void relax_timeout();
  bool expire_election_timer();
  void drop_superseded_messages(Term term);
  bool adapts_to_slow_disk() const {
    return backoff_.disk_is_slow() && on(Switch::R17_backoff) && uses(Optimization::adaptive_timeouts);
  }

  // followers: raft_follow.h
  void handle_append(ServerId from, const AppendEntries<T>& m);
  void refuse_append(ServerId from, const AppendEntries<T>& m);
  void handle_heartbeat(ServerId from, const Heartbeat& m);
  void report_lost_entries(ServerId leader, LogIndex match);
  void handle_snapshot(ServerId from, const InstallSnapshot<T>& m);
  void install(SnapshotRef<T> snapshot);
  void cut(LogIndex length);
  void learn_commit(LogIndex commit);
  /// Returns the heartbeat part for the reply to `m`, and makes the promise that it reports.
  HeartbeatPart echo_heartbeat(const AppendEntries<T>& m);
  /// Owes the leader a successful reply to a request that ends at `match`.
  void acknowledge(LogIndex match, const HeartbeatPart& beat = {});
  void answer_append();
  void send_ack(LogIndex match, const HeartbeatPart& beat);

  // leaders: raft_lead.h
  void handle_append_answer(ServerId from, const AppendAnswer& m);
  bool is_outdated_refusal(const Progress<T>& p, const AppendAnswer& m) const;
  void move_next_back(Progress<T>& p, const AppendAnswer& m);
  void reset_match(Progress<T>& p, const AppendAnswer& m);
  void handle_heartbeat_answer(ServerId from, const HeartbeatAnswer& m);
  void handle_snapshot_answer(ServerId from, const SnapshotAnswer& m);
  void handle_forward(const Forward<T>& m);
  void append(const T& entry, const Mark& mark, const Origin& origin = {});
  void append_waiting();
  /// `after_reply`: as for count_votes.
  void advance_commit_index(bool after_reply = false);
  /// Returns the highest index that a majority has stored if the leader has stored `own`.
  LogIndex majority_index(LogIndex own, bool voters_only) const;
  /// Returns whether R5 lets the leader commit up to `index`, and that would advance commitIndex.
  bool would_commit(LogIndex index) const {
    return index > commit_index() && index <= log_length() && (mark_at(index).term == term() || !on(Switch::R5_term));
  }
  LogIndex last_agreeing(LogIndex index, Term term) const;
  void collect_leader();
  bool waits_for_own_disk();
  /// `beats`: heartbeats are due.
  void collect_to(Progress<T>& p, bool beats);
  void retry_unanswered(Progress<T>& p);
  void send_entries(Progress<T>& p);
  void send_from_next_index(Progress<T>& p);
  bool needs_snapshot(Progress<T>& p);
  /// Sends the entries after `previous` up to `last`, which may be none.
  void send_append(Progress<T>& p, LogIndex previous, LogIndex last);
  void send_empty_append(Progress<T>& p, LogIndex previous);
  void announce_commit(Progress<T>& p);
  void start_round();
  uint64_t round_field() const {
    return config_.reads == ReadPath::lease ? RoundField::requesting_promise(rounds_.newest()).bits() : rounds_.newest();
  }
  /// Reports the lines that follow a client's entry being appended.
  void trace_appended();
  void send_part(Progress<T>& p);
  void send_heartbeats();
  void forward_waiting();
  Progress<T>* find(ServerId id) {
    for (Progress<T>& p : progress_)
      if (p.id == id) return &p;
    return nullptr;
  }
  const Progress<T>* find(ServerId id) const { return const_cast<Raft*>(this)->find(id); }
  /// Of the leader: what it counts for itself (R4).
  LogIndex own_match() const { return on(Switch::R4_own) ? flushed_length() : log_length(); }
  /// The last entry that the leader may send.
  LogIndex sendable_length() const { return uses(Optimization::parallel_write) ? log_length() : own_match(); }

  // memberships: raft_membership.h
  Result<void> may_change() const;
  void append_membership(Membership next);
  std::pair<MembershipRef, LogIndex> membership_at(LogIndex upto) const;
  void find_membership(LogIndex upto);
  void trace_membership() const { PAXO_LINE(lines_, "change.role", "\nindex {}", membership_index_); }
  bool may_campaign() const;
  void refresh_progress();
  void after_commit();
  void go_on_reconfiguring();
  void append_no_op_for_change();
  void follow_round(Progress<T>& p);
  bool has_caught_up(ServerId id) const;
  bool caught_up(ServerId id) const { return !on(Switch::R10_caught_up) || has_caught_up(id); }
  void send_timeout_now();

  // reads: raft_read.h
  void route_reads();
  void accept_read(ServerId from, uint64_t ticket);
  void settle_reads();
  void answer_read(const PendingRead& read);
  void handle_read_answer(const ReadAnswer& m);
  void count_round_reply(Progress<T>& p, const RoundField& field);
  void confirm_rounds();
  LeasePromise make_promise();
  void record_promise(Progress<T>& p, const LeasePromise& promise);
  uint64_t majority_promised_until() const;
  uint64_t lease_end() const {
    return lease_.end(on(Switch::R12_promise) ? majority_promised_until() : UINT64_MAX, config_.lease_ticks());
  }
  /// Returns whether a leader's lease may rely on this server, in any term and from before a restart too.
  bool bound_by_promise() const { return on(Switch::R9_sticky) && promises_.binds(now_); }
  bool committed_in_term() const {
    return commit_index() > 0 && storage_.marks.term_at(commit_index()) == term();
  }

  // shared
  Write commit_writes();
  /// Holds term and vote as they are now.
  Write written_term() { return term_dirty_ ? commit_writes() : term_write_; }
  /// The newest snapshot is about to be replaced.
  void keep_durable_snapshot() {
    if (!snapshot_dirty_ && snapshot_write_.done(storage_.state.durable())) older_snapshot_ = storage_.snapshot;
  }
  void absorb_durable();
  RaftValues& edit() { return storage_.state.edit(); }
  /// Leaves at once. Returns the body, to be filled in place.
  template <class BodyType>
    requires(!kPromises<BodyType>)
  BodyType& send(ServerId to, Term term) {
    Message<T>& message = outbox_.at_once.emplace_back();
    message.from = config_.id;
    message.to = to;
    message.term = term;
    return message.body.template emplace<BodyType>();
  }
  template <class BodyType>
  BodyType& send(ServerId to) {
    return send<BodyType>(to, term());
  }
  void send_after(Write write, ServerId to, Body<T> body) {
    PAXO_ASSERT(!term_dirty_ && write.number() >= term_write_.number());  // Figure 2: persist term and vote before replying.
    outbox_.send_after(write.number(), {config_.id, to, term(), std::move(body)});
  }
  bool on(Switch which) const { return config_.on(which); }
  bool fact(bool holds, const char* what) {
    if (!holds && broken_fact_ == nullptr) broken_fact_ = what;
    return holds;
  }
  void note(Rule rule, const char* sentence, std::initializer_list<NoteValue> values) {
    if constexpr (Observer::enabled)
      observer_.add(static_cast<uint8_t>(rule), config_.id, sentence, values);
    else if (config_.explain)
      notes_.add(static_cast<uint8_t>(rule), config_.id, sentence, values);
  }
  /// Where steps are kept. `mark`: of an entry.
  void moved(Move move, const Mark* mark = nullptr) {
    if (config_.trace) steps_.push_back(step(move, mark));
    if constexpr (requires { observer_.moved(move, *this, mark); }) observer_.moved(move, *this, mark);
  }
  Step step(Move move, const Mark* mark) const;

  Config config_;
  StorageType storage_;
  LeasePromises promises_;
  Write start_write_;                ///< holds the incarnation
  Write term_write_;                 ///< holds term and vote as they are, unless term_dirty_
  FlushLog flush_;
  Outbox<Message<T>, 1024> outbox_;
  bool term_dirty_ = false;          ///< written since the last commit
  bool log_dirty_ = false;
  Role role_ = Role::follower;
  ServerId leader_ = 0;              ///< of this term, as far as known
  MembershipRef membership_;         ///< the newest in the log, committed or not
  LogIndex membership_index_ = 0;
  // time, in ticks since the start
  uint64_t now_ = 0;
  uint64_t heard_at_ = 0;            ///< when `leader_` was heard
  ElectionTimer election_timer_{config_.election_ticks, config_.seed};
  ElectionBackoff backoff_{config_.election_ticks};
  uint32_t heartbeat_elapsed_ = 0;
  // candidate
  VoteTally tally_;
  // follower
  LogIndex agreed_ = 0;              ///< the log is the leader's up to there, in this term
  LogIndex reported_ = 0;            ///< and it was told so, as far as it is durable
  bool answer_due_ = false;
  HeartbeatPart due_beat_;           ///< For the next cumulative reply.
  PendingAcks pending_acks_;         ///< Takes the place of `answer_due_` while replies are not cumulative.
  bool reapplies_log_ = false;       ///< Only for the narration: it restarted with entries, and has committed none since.
  std::optional<Incoming> incoming_;
  SnapshotRef<T> older_snapshot_;    ///< durable, while the newest is not
  Write snapshot_write_;
  bool snapshot_dirty_ = false;
  // leader
  std::vector<Progress<T>> progress_;  ///< of all other members
  bool heartbeat_due_ = false;
  LogIndex persisted_at_collect_ = 0;  ///< own_match() when messages were last collected; see waits_for_own_disk().
  HeartbeatRounds rounds_;
  LeaderLease lease_;
  MembershipRef commit_membership_;
  std::optional<Servers> wanted_;    ///< voters that it goes on towards
  ServerId transfer_to_ = 0;
  bool timeout_now_due_ = false;
  bool timeout_now_sent_ = false;    ///< in this term: a late copy may still start a campaign, so no lease counts
  uint32_t heard_count_ = 0;         ///< only looked at from outside: nothing is decided by it, and no hash has it
  std::vector<PendingRead> pending_reads_;
  DiskWatchdog watchdog_{config_.election_ticks};
  LogIndex length_at_last_check_ = 0;
  // clients
  uint64_t proposed_ = 0;  ///< since this start
  std::vector<Waiting> waiting_;
  OwnReads own_reads_;
  const char* broken_fact_ = nullptr;
  Notes notes_;
  std::vector<Step> steps_;
  [[no_unique_address]] Observer observer_;
  [[no_unique_address]] LineTracerFor<T> lines_;
};

}  // namespace paxoscope::raft

#include "raft/raft_elect.h"
#include "raft/raft_follow.h"
#include "raft/raft_lead.h"
#include "raft/raft_membership.h"
#include "raft/raft_read.h"
#include "raft/raft_serve.h"
#include "raft/raft_timeouts.h"
