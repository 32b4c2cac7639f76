// Raft, what drives a server: start, time, messages in and out, the disk, snapshots. Part of raft.h.
#pragma once

namespace paxoscope::raft {

namespace detail {
/// The first write of a start: the incarnation, the length of its promises, and for a fresh server its first membership.
template <class State>
Write begin(const Config& config, State& state, LogIndex snapshot_index, LogIndex length) {
  RaftValues& values = state.edit();
  if (!values.initial) values.initial = std::make_shared<const Membership>(config.initial);
  ++values.incarnation;
  values.lease_promise_ticks = std::max(values.lease_promise_ticks, config.lease_promise().ticks);
  if (!config.optimizations.on(static_cast<uint8_t>(Optimization::stored_commit_index))) values.commit = 0;
  values.commit = std::max(std::min(values.commit, length), snapshot_index);
  return Write::commit(state);
}
}  // namespace detail

template <class T, class Log, class State, class Observer>
Raft<T, Log, State, Observer>::Raft(const Config& config, StorageType storage)
    : config_(config),
      storage_(std::move(storage)),
      promises_(storage_.state.values().lease_promise_ticks),
      start_write_(detail::begin(config_, storage_.state, storage_.log.trimmed_to(), storage_.log.length())),
      term_write_(start_write_),
      flush_(start_write_, storage_.log.length()),
      snapshot_write_(start_write_) {
  PAXO_ASSERT(storage_.log.length() == storage_.marks.length() && storage_.log.trimmed_to() == storage_.marks.base());
  find_membership(log_length());
  reset_election_timer();
  const bool used = values().incarnation > 1;
  reapplies_log_ = used && !uses(Optimization::stored_commit_index) && log_length() > commit_index();
  if (used && config_.reads == ReadPath::lease) promises_.inherit(config_.election_ticks);
  if (promises_.stored_ticks() > config_.lease_promise().ticks) promises_.inherit(promises_.stored_ticks());
}

template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::tick(uint32_t ticks) {
  for (; ticks > 0; --ticks) {
    ++now_;
    election_timer_.advance(1);
    if (election_timer_.elapsed() >= election_timeout_ticks() && election_timer_runs()) fire_election();
    if (role_ == Role::leader && ++heartbeat_elapsed_ >= config_.heartbeat_ticks) fire_heartbeat();
  }
}

template <class T, class Log, class State, class Observer>
uint32_t Raft<T, Log, State, Observer>::ticks_to_next_timer() const {
  if (!election_timer_runs()) return config_.heartbeat_ticks - heartbeat_elapsed_;
  const uint32_t timeout = election_timeout_ticks();
  const uint32_t ticks = timeout > election_timer_.elapsed() ? timeout - election_timer_.elapsed() : 1;
  return role_ == Role::leader ? std::min(ticks, config_.heartbeat_ticks - heartbeat_elapsed_) : ticks;
}

template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::pass_quiet_ticks(uint32_t ticks) {
  PAXO_ASSERT(ticks < ticks_to_next_timer());
  now_ += ticks;
  election_timer_.advance(ticks);
  if (role_ == Role::leader) heartbeat_elapsed_ += ticks;
}

template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::fire_election() {
  if (role_ != Role::leader) {
    PAXO_LINE(lines_, "timeout.on", "term {}", term());
    const bool expired = election_timer_.elapsed() >= election_timeout_ticks();
    // The host may fire the timer early, and a promise from before a restart may be longer than the timeout.
    if (PAXO_IF(lines_, "timeout.lease",
                bound_by_promise() || (config_.reads == ReadPath::lease && config_.sticky() && hears_leader()), "")) {
      if (expired) reset_election_timer();
      return note(Rule::R12, "{s} does not start an election: the leader's lease requires it to wait a full election timeout", {});
    }
    if (expired && !expire_election_timer()) return;
    return campaign(false);
  }
  election_timer_.restart();
  PAXO_LINE(lines_, "check.on", "term {}", term());
  if (PAXO_RULE(lines_, "check.transfer", on(Switch::R11_abort), transfer_to_ != 0, "{}", line_server(transfer_to_))) {
    note(Rule::R11, "{s} aborts the leadership transfer: {0} did not take over in time", {note_server("to", transfer_to_)});
    transfer_to_ = 0;
    timeout_now_due_ = false;
  }
  check_quorum();
  check_disk();
  if (role_ == Role::leader) relax_timeout();
}

template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::fire_heartbeat() {
  heartbeat_elapsed_ = 0;
  if (role_ != Role::leader) return;
  PAXO_LINE(lines_, "beat.on", "term {}", term());
  heartbeat_due_ = true;
  timeout_now_due_ = transfer_to_ != 0;
}

template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::handle(const Message<T>& m) {
  if (m.to != config_.id || m.from == 0 || m.from == config_.id) return;
  if constexpr (LineTracerFor<T>::kCompiled)
    if (PAXO_TRACING(lines_)) trace_arrival(lines_, m);
  notice_late_reply(m);
  if (!take_term(m)) return;
  std::visit(Overloaded{[&](const AppendEntries<T>& body) { handle_append(m.from, body); },
                        [&](const AppendAnswer& body) { handle_append_answer(m.from, body); },
                        [&](const Heartbeat& body) { handle_heartbeat(m.from, body); },
                        [&](const HeartbeatAnswer& body) { handle_heartbeat_answer(m.from, body); },
                        [&](const PreVoteRequest& body) { handle_pre_vote_request(m.from, m.term, body); },
                        [&](const PreVoteAnswer& body) { handle_pre_vote_answer(m.from, m.term, body); },
                        [&](const VoteRequest& body) { handle_vote_request(m.from, body); },
                        [&](const VoteAnswer& body) { handle_vote_answer(m.from, body); },
                        [&](const TimeoutNow&) { handle_timeout_now(); },
                        [&](const Forward<T>& body) { handle_forward(body); },
                        [&](const ReadRequest& body) { accept_read(m.from, body.ticket); },
                        [&](const ReadAnswer& body) { handle_read_answer(body); },
                        [&](const InstallSnapshot<T>& body) { handle_snapshot(m.from, body); },
                        [&](const SnapshotAnswer& body) { handle_snapshot_answer(m.from, body); },
                        [](const Refused&) {}},  // its term said it all
             m.body);
}

/// Closes one atomic write of log and values.
template <class T, class Log, class State, class Observer>
Write Raft<T, Log, State, Observer>::commit_writes() {
  // Once the promises of earlier starts have run out, the next restart need not wait for them.
  if (const uint32_t own = config_.lease_promise().ticks; values().lease_promise_ticks > own && now_ >= promises_.inherited_until())
    edit().lease_promise_ticks = own;
  if constexpr (requires { storage_.state.stage(storage_.marks, storage_.snapshot); })
    if (log_dirty_ || snapshot_dirty_) storage_.state.stage(storage_.marks, storage_.snapshot);
  const Write write = Write::commit(storage_.state);
  if (term_dirty_) term_write_ = write;
  if (log_dirty_) flush_.record(write, log_length(), storage_.state.durable());
  if (snapshot_dirty_) snapshot_write_ = write;
  term_dirty_ = log_dirty_ = snapshot_dirty_ = false;
  return write;
}

/// Everything written up to State::durable() survives a crash now: the own vote and the own copy count.
template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::absorb_durable() {
  flush_.reached(storage_.state.durable());
  notice_disk_progress();
  if (older_snapshot_ && snapshot_write_.done(storage_.state.durable()) && !snapshot_dirty_) older_snapshot_ = nullptr;
  count_votes();
  if (role_ == Role::leader) advance_commit_index();
}

template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::storage_progress() {
  PAXO_LINE(lines_, "disk.on", "write {}", storage_.state.durable());
  absorb_durable();
}

template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::take_outgoing(std::vector<Message<T>>& out) {
  absorb_durable();
  if (role_ == Role::leader) {
    append_waiting();
    go_on_reconfiguring();
  } else if (leader_ != 0) {
    forward_waiting();
  }
  route_reads();
  // With a disk without delay a commit may append more: the end of a joint membership.
  while (term_dirty_ || log_dirty_ || snapshot_dirty_) {
    commit_writes();
    absorb_durable();
  }
  if (role_ == Role::leader)
    collect_leader();
  else
    answer_append();
  PAXO_ASSERT(storage_.log.trimmed_to() <= commit_index() && commit_index() <= log_length());  // §7: snapshots are committed.
  PAXO_ASSERT(is_leader() ? leader_ == config_.id : leader_ != config_.id && progress_.empty());  // Figure 2: state on leaders.
  const uint64_t durable = storage_.state.durable();
  outbox_.release(out, [&](const Message<T>& m) {
    const bool append = std::holds_alternative<AppendAnswer>(m.body);
    return on(append ? Switch::R4_durable : Switch::R1_durable) ? durable : UINT64_MAX;
  });
}

template <class T, class Log, class State, class Observer>
Step Raft<T, Log, State, Observer>::step(Move move, const Mark* mark) const {
  Step step{move, role_, term(), values().vote, commit_index(), log_length()};
  if (mark != nullptr && mark->membership) {
    step.from = membership_;
    step.to = mark->membership;
  }
  if (move != Move::candidate) return step;
  step.asked = membership_->voters;
  for (ServerId id : membership_->outgoing) step.asked.add(id);
  return step;
}

template <class T, class Log, class State, class Observer>
Result<SnapshotFuture> Raft<T, Log, State, Observer>::perform_snapshot(LogIndex index) {
  if (!StateOf<T>::exists) return fail("this entry type does not support snapshots");
  if (index > commit_index())
    return fail("a snapshot can cover only committed entries, which end at index " +
                std::to_string(commit_index()));
  const LogIndex upto = index == 0 ? commit_index() : index;
  if (upto <= storage_.log.trimmed_to()) return fail("there are no new entries since the last snapshot");
  auto [membership, membership_index] = membership_at(upto);
  // A server that joined was not told what stood before its log; the entry that added it says what came then.
  if (membership->voters.empty())
    return fail("the configuration at index " + std::to_string(upto) +
                " is not known here; the snapshot must include the entry that added this server");
  PAXO_LINE(lines_, "snapshot.take", "{}", upto);
  keep_durable_snapshot();
  storage_.snapshot = fold<T, StorageArgument<Log>, State>(storage_, upto, std::move(membership), membership_index);
  storage_.log.trim(upto);
  storage_.marks.trim(upto);
  log_dirty_ = snapshot_dirty_ = true;
  note(Rule::R13, "{s} compacts its log up to index {0} into a snapshot", {note_index("up to", upto)});
  return SnapshotFuture{upto, commit_writes().number()};
}

template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::add_to(Hasher& hasher) const {
  hasher.add(storage_, storage_.state.written() - storage_.state.durable(), flush_, outbox_.at_once.size());
  for (const auto& [write, message] : outbox_.waiting) {
    hasher.add(write, message.body.index(), (static_cast<uint64_t>(message.term) << 32) | message.to);
    if (const auto* vote = std::get_if<VoteAnswer>(&message.body)) hasher.add(vote->granted ? 1 : 0);
    if (const auto* request = std::get_if<VoteRequest>(&message.body)) hasher.add(request->last_index);
    if (const auto* answer = std::get_if<AppendAnswer>(&message.body)) hasher.add(answer->match << 1 | (answer->taken ? 1 : 0), answer->beat);
    if (const auto* read = std::get_if<ReadRequest>(&message.body)) hasher.add(read->ticket);
  }
  election_timer_.rng().add_to(hasher);
  uint64_t flags = static_cast<uint64_t>(role_);
  for (bool flag : {term_dirty_, log_dirty_, answer_due_, snapshot_dirty_, heartbeat_due_, timeout_now_due_,
                    timeout_now_sent_, wanted_.has_value(), incoming_.has_value()})
    flags = flags << 1 | (flag ? 1 : 0);
  hasher.add(flags, leader_, membership_index_);
  for (uint64_t clock : {now_, promises_.inherited_until(), heard_at_, uint64_t{election_timer_.elapsed()}, uint64_t{election_timer_.timeout()},
                         uint64_t{heartbeat_elapsed_}})
    hasher.add_clock(clock);
  if (hasher.is_timeless()) hasher.add(hears_leader(), lease_holds());
  hasher.add(agreed_, reported_, rounds_.newest(), rounds_.confirmed());
  hasher.add_clock(lease_.until());
  if (promises_.promised_until() != 0) hasher.add_clock(promises_.promised_until());
  backoff_.add_to(hasher);
  due_beat_.add_to(hasher);
  pending_acks_.add_to(hasher);
  hasher.add(transfer_to_, own_reads_.next_number(), proposed_, tally_.granted(), tally_.refused(), *membership_);
  if (wanted_) wanted_->add_to(hasher);
  if (incoming_) {
    hasher.add(incoming_->index, incoming_->next);
    StateOf<T>::add_to(incoming_->state, hasher);
  }
  if (role_ == Role::leader) rounds_.add_times_to(hasher);
  for (const Progress<T>& p : progress_) p.add_to(hasher);
  for (const PendingRead& read : pending_reads_)
    hasher.add((read.ticket << 5) ^ read.from, read.index, read.round << 1 | (read.logged ? 1 : 0));
  for (const Waiting& waiting : waiting_) {
    hasher.add(waiting.entry, waiting.origin, waiting.hops);
  }
  own_reads_.add_reads_to(hasher);
}

}  // namespace paxoscope::raft
