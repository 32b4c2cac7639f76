// The state that a server has in every role (Figure 2, "on all servers").
#pragma once

#include <cstdint>
#include <optional>
#include <utility>

#include "base/hash_members.h"
#include "raft/explain/observer.h"
#include "raft/server/durable_log.h"
#include "raft/state/election_backoff.h"
#include "raft/state/election_state.h"
#include "raft/state/read_state.h"
#include "replica/codec.h"
#include "storage/outbox.h"

namespace paxoscope::raft::detail {

/// Each handler of a role receives this as `server`. All times are ticks since the server started.
template <class T, class Log, class State>
struct ServerState {
  using Entry = T;

  Config config;
  RuleSet rules{config.switches, config.optimizations};
  Observer<T> observer{config};
  LeasePromises promises;
  DurableLog<T, Log, State> log;
  Outbox<Message<T>, 1024> outbox = {};

  Role role = Role::follower;
  ServerId leader = 0;  ///< The leader of the current term, if it is known.
  uint64_t now = 0;
  uint64_t leader_heard_at = 0;
  ElectionTimer election_timer{config.election_ticks, config.seed};
  ElectionBackoff backoff{config.election_ticks};

  OwnReads own_reads = {};
  /// These two outlive a leader's term: a round's number is never used again, and the clock's delay stays.
  HeartbeatRounds rounds = {};
  LeaderLease lease = {};
  /// The server has sent TimeoutNow in its latest term as leader. A late copy may still start an election.
  bool has_sent_timeout_now = false;

  bool must_replay_log = false;  ///< The server has restarted with entries, and has committed none since.
  std::optional<Invariant> broken_invariant = {};

  ServerState(const Config& own_config, Storage<StorageArgument<Log>, State> storage)
      : config(own_config),
        promises(storage.state.values().lease_promise_ticks),
        log(config, std::move(storage)) {}

  /// Only the simulator can turn an optimization off, so for real servers this is a constant.
  [[nodiscard]] bool uses(Optimization which) const { return !kIsSimulated<T> || rules.has(which); }
  [[nodiscard]] Term term() const { return log.term(); }
  [[nodiscard]] const Membership& membership() const { return *log.membership(); }
  [[nodiscard]] Servers other_voters() const {
    Servers others = membership().voters;
    for (const ServerId id : membership().outgoing) others.add(id);
    others.remove(config.id);
    return others;
  }

  /// Remembers the first invariant that has been found broken.
  void record_violation(Invariant invariant) {
    if (!broken_invariant) broken_invariant = invariant;
  }

  // ---- Time

  void reset_election_timer() {
    backoff.disturb(now);
    election_timer.reset();
  }
  /// Returns whether a leader's lease may rely on this server, in any term and from before a restart too
  /// (R12). The promise is a form of leader stickiness, so it has that rule's switch.
  [[nodiscard]] bool is_bound_by_lease() const { return rules.has(Switch::R9_sticky) && promises.binds(now); }
  /// Returns whether this server leads, or has heard a leader within the minimum election timeout (R9).
  [[nodiscard]] bool hears_leader() const {
    if (role == Role::leader || now < promises.inherited_until() || is_bound_by_lease()) return true;
    return role == Role::follower && leader != 0 && now - leader_heard_at < config.election_ticks;
  }

  /// Describes the present state as a step of Config::trace. `mark` is that of an entry about to be appended.
  [[nodiscard]] Step step(Move move, const Mark* mark) const {
    Step result{move, role, term(), log.values().vote, log.commit_index(), log.length()};
    if (mark != nullptr && mark->membership) {
      result.from = log.membership();
      result.to = mark->membership;
    }
    if (move != Move::candidate) return result;
    result.asked = membership().voters;
    for (const ServerId id : membership().outgoing) result.asked.add(id);
    return result;
  }

  // ---- The log

  void advance_commit_index(LogIndex index) {
    PAXO_ASSERT(index > log.commit_index() && index <= log.length());
    observer.report(CommitIndexAdvanced{log.commit_index(), std::exchange(must_replay_log, false)});
    log.set_commit_index(index);
  }

  /// Writes all changes atomically.
  Write persist() {
    // Once the promises of earlier starts have run out, the next restart need not wait for them.
    const uint32_t own_promise = config.lease_promise().ticks;
    if (log.values().lease_promise_ticks > own_promise && now >= promises.inherited_until())
      log.shorten_lease_promise(own_promise);
    return log.commit();
  }
  /// Returns a write that holds the current term and vote.
  Write persist_term() { return log.has_new_term() ? persist() : log.term_write(); }

  // ---- Messages

  /// Sends a message that promises nothing. Returns its body, to be filled in place.
  template <class BodyType>
  requires(!kPromises<BodyType>) BodyType& send(ServerId to, Term message_term) {
    Message<T>& message = outbox.at_once.emplace_back();
    message.from = config.id;
    message.to = to;
    message.term = message_term;
    return message.body.template emplace<BodyType>();
  }
  template <class BodyType>
  BodyType& send(ServerId to) {
    return send<BodyType>(to, term());
  }
  /// Sends a message once `write` is on disk. Figure 2: persistent state is updated before responding.
  void send_after(Write write, ServerId to, Body<T> body) {
    PAXO_ASSERT(!log.has_new_term() && write.number() >= log.term_write().number());
    outbox.send_after(write.number(), {config.id, to, term(), std::move(body)});
  }

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher,
                      add(promises, log, outbox, role, leader, own_reads, rounds, lease, has_sent_timeout_now,
                          broken_invariant),
                      add_clock(now, leader_heard_at, election_timer, backoff),
                      skip(config, rules, observer, must_replay_log));
    hasher.add(hears_leader());
  }
};

}  // namespace paxoscope::raft::detail
