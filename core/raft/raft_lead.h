// Raft, leaders: proposals, replication in a window, commit by counting (rules R4, R5, R13, R15). Part of raft.h.
#pragma once

namespace paxoscope::raft {

template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::append(const T& entry, const Mark& mark, const Origin& origin) {
  PAXO_ASSERT(role_ == Role::leader && mark.term == term());  // Log Matching: only a term's leader creates its entries.
  moved(Move::entry, &mark);
  storage_.log.append(entry);
  storage_.marks.append(mark, 1);
  storage_.marks.origins().append(log_length(), origin);
  log_dirty_ = true;
}

template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::trace_appended() {
  if (!PAXO_TRACING(lines_)) return;
  PAXO_LINE(lines_, "request.append", "index {}", log_length());
  const bool waits = !uses(Optimization::parallel_write) &&
                     PAXO_STEP(lines_, "request.persist", on(Switch::R4_own), writes_take_time(storage_.state), "") &&
                     writes_take_time(storage_.state);
  if (!waits) PAXO_LINE(lines_, "request.replicate", "");
}

template <class T, class Log, class State, class Observer>
Result<Placed, ProposeError<T>> Raft<T, Log, State, Observer>::propose(const T& entry) {
  PAXO_LINE(lines_, "request.on", "{}", entry);
  if (!PAXO_IF(lines_, "request.role", role_ != Role::leader, "leader {}", line_server(leader_)) && transfer_to_ == 0 &&
      waiting_.empty()) {
    if (log_length() - commit_index() >= config_.max_uncommitted)
      return fail_proposal(entry, std::to_string(config_.max_uncommitted) + " entries are still uncommitted (max_uncommitted); try again later");
    append(entry, Mark{term(), EntryKind::normal, nullptr}, {config_.id, values().incarnation, ++proposed_});
    trace_appended();
    return Placed{proposed_, term(), log_length()};
  }
  if (waiting_.size() >= config_.max_waiting)
    return fail_proposal(entry, std::to_string(config_.max_waiting) + " proposals are already waiting for a leader (max_waiting); try again later");
  waiting_.push_back({entry, {config_.id, values().incarnation, ++proposed_}, 0});
  return Placed{proposed_};
}

template <class T, class Log, class State, class Observer>
Result<Placed> Raft<T, Log, State, Observer>::propose_id() {
  if (role_ != Role::leader) return fail("only the leader can assign an ID to a new server");
  append(T{}, Mark{term(), EntryKind::no_op, nullptr});
  return Placed{0, term(), log_length()};
}

/// R15: proposals that followers could not place. Who does not lead passes them on, a few times.
template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::handle_forward(const Forward<T>& m) {
  if (m.hops >= kMaxHops) return;
  (void)PAXO_IF(lines_, "request.role", role_ != Role::leader, "leader {}", line_server(leader_));
  for (uint32_t i = 0; i < m.entries.size() && waiting_.size() < config_.max_waiting; ++i)
    waiting_.push_back({m.entries[i], m.origin.after(i), m.hops});
}

template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::append_waiting() {
  if (transfer_to_ != 0 || waiting_.empty()) return;
  size_t taken = 0;
  const Mark mark{term(), EntryKind::normal, nullptr};
  for (; taken < waiting_.size() && log_length() - commit_index() < config_.max_uncommitted; ++taken)
    append(waiting_[taken].entry, mark, waiting_[taken].origin);
  if (taken > 0) trace_appended();
  waiting_.erase(waiting_.begin(), waiting_.begin() + static_cast<std::ptrdiff_t>(taken));
}

template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::forward_waiting() {
  // Otherwise the next start could give other proposals the same origins.
  if (!start_write_.done(storage_.state.durable())) return;
  for (size_t from = 0; from < waiting_.size();) {
    std::vector<T> run;
    const Waiting& first = waiting_[from];
    const auto goes_on = [&](const Waiting& next) {
      return next.hops == first.hops && next.origin == first.origin.after(run.size());
    };
    for (; from < waiting_.size() && goes_on(waiting_[from]) && run.size() < config_.max_message_entries; ++from)
      run.push_back(waiting_[from].entry);
    Forward<T>& forward = send<Forward<T>>(leader_, 0);
    forward.entries = Entries<T>::copy_of(run.begin(), run.end());
    forward.origin = first.origin;
    forward.hops = first.hops + 1;
  }
  waiting_.clear();
}

template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::handle_append_answer(ServerId from, const AppendAnswer& m) {
  Progress<T>* p = role_ == Role::leader ? find(from) : nullptr;
  // The textbook listing has one line for every reply that changes nothing.
  if (PAXO_TRACING(lines_) &&
      !PAXO_IF(lines_, "ack.ignored", p == nullptr || (m.taken ? m.match <= p->match : m.match == 0 && is_outdated_refusal(*p, m)), ""))
    (void)PAXO_IF(lines_, "ack.success", m.taken, "");
  if (PAXO_IF(lines_, "ack.role", p == nullptr, "")) return;
  p->active = true;
  if (!uses(Optimization::heartbeat_message)) count_round_reply(*p, RoundField(m.beat.round));
  if (PAXO_IF(lines_, "ack.lost", !m.taken && m.match != 0, "")) return reset_match(*p, m);
  if (PAXO_IF(lines_, "ack.rejected", !m.taken, "")) {
    if (!is_outdated_refusal(*p, m)) move_next_back(*p, m);
    return;
  }
  if (!fact(m.match <= log_length(), "matchIndex never exceeds the leader's log length")) return;
  if (p->mode == Mode::snapshot) {
    if (m.match < p->snapshot->index) return;
    PAXO_LINE(lines_, "ack.snapshot", "\n{} → {}", p->next, m.match + 1);
    p->probe_from(m.match + 1);
  }
  p->mode = Mode::replicate;
  p->paused = false;
  if (PAXO_IF(lines_, "ack.old", m.match <= p->match, "{} ≤ {}", m.match, p->match, m.beat.routine)) return;
  const LogIndex before = p->match;
  p->widen(m.match - p->match, config_.window_entries);
  p->match = m.match;
  follow_round(*p);
  if (p->next <= m.match) p->next = m.match + 1;
  PAXO_LINE(lines_, "ack.match", "{} → {}\n{}", before, p->match, p->next);
  const LogIndex committed = commit_index();
  advance_commit_index(true);
  PAXO_LINE(lines_, "ack.advance", committed == commit_index() ? "still {}" : "{} → {}", committed, commit_index());
}

/// Only a pipelining leader has several different requests outstanding, and only once the logs are known to match.
template <class T, class Log, class State, class Observer>
bool Raft<T, Log, State, Observer>::is_outdated_refusal(const Progress<T>& p, const AppendAnswer& m) const {
  if (p.mode == Mode::snapshot || m.previous <= p.match) return true;
  return (p.mode == Mode::probe || !uses(Optimization::pipelining)) && m.previous + 1 != p.next;
}

template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::move_next_back(Progress<T>& p, const AppendAnswer& m) {
  const bool lost_in_pipeline = p.mode == Mode::replicate && uses(Optimization::pipelining);
  LogIndex previous = m.previous - 1;
  if (uses(Optimization::rejection_hint))
    previous = std::min(previous, last_agreeing(std::min(m.hint, log_length()), m.hint_term));
  else if (lost_in_pipeline)
    previous = p.match;
  if (lost_in_pipeline) p.narrow(config_.max_message_entries);
  const LogIndex next = std::max(p.match, previous) + 1;
  PAXO_LINE(lines_, "ack.back", "{} → {}", p.next, next, m.previous, uses(Optimization::rejection_hint));
  p.probe_from(next);
}

/// R15: a follower has lost entries that it had acknowledged. Lowering matchIndex is always safe, so a duplicate of the
/// report costs only a probe.
template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::reset_match(Progress<T>& p, const AppendAnswer& m) {
  if (p.match < m.match) return;
  note(Rule::R15, "{s} resets {0}'s matchIndex: {0} has lost log entries that it had acknowledged",
       {note_server("follower", p.id), note_index("previous matchIndex", p.match), note_index("its log length", m.hint)});
  PAXO_LINE(lines_, "ack.reset", "{} → 0", p.match);
  p.match = p.commit_sent = 0;
  p.probe_from(uses(Optimization::rejection_hint) ? last_agreeing(std::min(m.hint, log_length()), m.hint_term) + 1 : m.match);
}

/// R15: the heartbeat was sent after the entries before `next_at_heartbeat`; what the answer lacks of them was lost.
template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::handle_heartbeat_answer(ServerId from, const HeartbeatAnswer& m) {
  Progress<T>* p = role_ == Role::leader ? find(from) : nullptr;
  if (PAXO_IF(lines_, "beat-reply.role", p == nullptr, "")) return;
  p->active = true;
  const RoundField field(m.round);
  const uint64_t round = field.round(rounds_.newest());
  count_round_reply(*p, field);
  if (!uses(Optimization::pipelining)) return;
  // Answers may take longer than the next heartbeat: one of them at a time is held against what was sent before it.
  if (p->heartbeat_round == 0 || round < p->heartbeat_round) return;
  const LogIndex had = std::max(p->match, std::min(m.agreed, log_length()));
  const auto misses_entries_before = [&](LogIndex next) { return p->mode == Mode::replicate && had + 1 < std::min(next, p->next); };
  if (!on(Switch::R15_window))
    return PAXO_SKIPPED(lines_, "beat-reply.missing",
                        round == rounds_.newest() && (p->paused || misses_entries_before(p->next_at_newest_heartbeat)), "has {}", had);
  p->heartbeat_round = 0;
  p->paused = false;
  if (!PAXO_IF(lines_, "beat-reply.missing", misses_entries_before(p->next_at_heartbeat), "has {}", had)) return;
  note(Rule::R15, "{s} resends the entries after index {0} to {1}: the heartbeat reply shows that they are missing",
       {note_index("follower's last index", had), note_server("follower", from)});
  p->narrow(config_.max_message_entries);
  p->next = had + 1;
}

template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::handle_snapshot_answer(ServerId from, const SnapshotAnswer& m) {
  if (role_ != Role::leader) return;
  Progress<T>* p = find(from);
  if (p == nullptr) return;
  p->active = true;
  if (p->mode != Mode::snapshot || p->snapshot->index != m.index) return;
  // That part is already on its way. Each copy of the reply would otherwise start a transfer of all the remaining parts.
  if (m.next == p->part) return;
  p->part = m.next;
  p->paused = false;
}

template <class T, class Log, class State, class Observer>
LogIndex Raft<T, Log, State, Observer>::majority_index(LogIndex own, bool voters_only) const {
  const auto match_of = [&](ServerId id) -> uint64_t {
    if (id == config_.id) return own;
    const Progress<T>* p = find(id);
    return p == nullptr ? 0 : p->match;
  };
  return voters_only ? quorum_reached(*membership_, match_of) : reached_with_outsider(*membership_, config_.id, match_of);
}

/// R5: what a quorum holds durably is committed if it is of this term, and all before it.
template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::advance_commit_index(bool after_reply) {
  PAXO_ASSERT(role_ == Role::leader);
  const LogIndex reached = majority_index(own_match(), on(Switch::R7_members));
  if (reached <= commit_index() && !(after_reply && PAXO_TRACING(lines_))) return;
  if (reached > log_length()) return;
  PAXO_LINE(lines_, "commit.on", "");
  (void)PAXO_STEP(lines_, "commit.own", on(Switch::R4_own),
                  would_commit(reached) && majority_index(flushed_length(), on(Switch::R7_members)) < reached, "{}",
                  flushed_length());
  (void)PAXO_STEP(lines_, "commit.voter", on(Switch::R7_members),
                  would_commit(reached) && majority_index(own_match(), true) < reached, "{}", membership_->votes(config_.id));
  PAXO_LINE(lines_, "commit.majority", "{}", reached);
  if (PAXO_IF(lines_, "commit.old", reached <= commit_index(), "{} ≤ {}", reached, commit_index())) return;
  if (PAXO_RULE(lines_, "commit.term", on(Switch::R5_term), mark_at(reached).term != term(), "{} ≠ {}", mark_at(reached).term, term(),
                storage_.marks.last_term() == term()))
    return;
  PAXO_LINE(lines_, "commit.advance", "{} → {}", commit_index(), reached);
  if (std::exchange(reapplies_log_, false)) PAXO_LINE(lines_, "apply.again", "from index {}", commit_index() + 1);
  PAXO_ASSERT(would_commit(reached));  // §5.4.2: replicas are counted only for an entry of the current term.
  edit().commit = reached;
  commit_membership_ = membership_;
  moved(Move::commit);
  note(Rule::R5, "{s} commits up to index {0}: a majority has stored that entry, which is from term {1}",
       {note_index("commitIndex", reached), note_count("term", term()), note_index("log length", log_length())});
  after_commit();
}

template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::collect_leader() {
  const bool beats = !waits_for_own_disk() && heartbeat_due_;
  const bool separate = uses(Optimization::heartbeat_message);
  if (beats && !separate) start_round();
  for (Progress<T>& p : progress_) collect_to(p, beats);
  if (beats && separate) send_heartbeats();
  if (beats && !separate) confirm_rounds();
  if (timeout_now_due_) send_timeout_now();
}

/// A leader that writes before it replicates postpones its heartbeats until its next write completes. If its disk stalls, the
/// followers therefore elect another leader.
template <class T, class Log, class State, class Observer>
bool Raft<T, Log, State, Observer>::waits_for_own_disk() {
  if (uses(Optimization::parallel_write)) return false;
  const LogIndex persisted = own_match();
  const bool waits = std::exchange(persisted_at_collect_, persisted) == persisted && persisted < log_length();
  return heartbeat_due_ && PAXO_IF(lines_, "beat.wait", waits, "");
}

template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::collect_to(Progress<T>& p, bool beats) {
  PAXO_ASSERT(p.match < p.next && p.next - 1 <= log_length());  // Figure 2: matchIndex < nextIndex <= last index + 1.
  const bool replaces_heartbeat = beats && !uses(Optimization::heartbeat_message);
  if (replaces_heartbeat) PAXO_LINE(lines_, "beat.each", "{}", line_server(p.id));
  if (replaces_heartbeat || (beats && !uses(Optimization::pipelining))) retry_unanswered(p);
  const size_t queued = outbox_.at_once.size();
  if (!p.paused && p.mode != Mode::snapshot) send_entries(p);
  if (!p.paused && p.mode == Mode::snapshot) send_part(p);
  if (outbox_.at_once.size() != queued) return;
  if (replaces_heartbeat)
    send_empty_append(p, p.next - 1);
  else if (!p.paused && uses(Optimization::commit_notice))
    announce_commit(p);
}

/// R15: where no Heartbeat reply reveals a loss, each heartbeat repeats the request that `p` has not answered.
template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::retry_unanswered(Progress<T>& p) {
  const bool outstanding = !uses(Optimization::pipelining) && !p.retry_due && (p.mode == Mode::probe || p.match < p.sent_to);
  if (!(p.paused || outstanding) || !PAXO_STEP(lines_, "beat.retry", on(Switch::R15_window), true, "{}", line_server(p.id))) return;
  p.paused = false;
  p.retry_due = true;
}

template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::announce_commit(Progress<T>& p) {
  const LogIndex commit = std::min(p.match, commit_index());
  if (commit <= p.commit_sent) return;
  PAXO_LINE(lines_, "send.commit", "{}", commit_index(), line_server(p.id));
  if (!uses(Optimization::heartbeat_message)) return send_empty_append(p, p.match);
  p.commit_sent = commit;
  Heartbeat& news = send<Heartbeat>(p.id);
  news.round = rounds_.newest();
  const bool capped =
      PAXO_STEP(lines_, "send.cap", on(Switch::R6_heartbeat), commit < commit_index(), "min({}, {})", commit_index(), p.match);
  news.commit = capped ? commit : commit_index();
  PAXO_LINE(lines_, "send.notice", "{}, {} to {}", term(), news.commit, line_server(p.id));
  news.match = p.match;
  news.wants_answer = false;
}

/// R15: as much as the window lets through; a probe sends one message, an empty one if there is nothing to say, or if entries
/// that may be refused are not worth sending.
template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::send_entries(Progress<T>& p) {
  if (!uses(Optimization::pipelining)) return send_from_next_index(p);
  const LogIndex length = sendable_length();
  const bool probe = p.mode == Mode::probe;
  const LogIndex window_end = p.match + std::min<LogIndex>(p.window, config_.window_entries);
  while (probe || (p.next <= length && p.next <= window_end)) {
    if (needs_snapshot(p)) return;
    const LogIndex previous = p.next - 1;
    LogIndex last = previous;
    if (p.next <= length && !(probe && config_.empty_probes)) {
      const LogIndex most = std::min<LogIndex>(config_.max_message_entries, window_end + 1 - p.next);
      last = std::min(length, previous + std::max<LogIndex>(most, 1));
    }
    send_append(p, previous, last);
    if (probe) {
      p.paused = true;
      return;
    }
    PAXO_LINE(lines_, "send.next", "{} → {}", p.next, last + 1);
    p.next = last + 1;
  }
}

/// R3, as in Figure 2: sends the entries from nextIndex on, if one of them is new or a retry is due. Only a reply moves nextIndex.
template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::send_from_next_index(Progress<T>& p) {
  const LogIndex previous = p.next - 1;
  const LogIndex most = p.mode == Mode::probe && config_.empty_probes ? 0 : config_.max_message_entries;
  const LogIndex last = std::clamp(sendable_length(), previous, previous + most);
  if (!std::exchange(p.retry_due, false) && last <= std::max(previous, p.sent_to)) return;
  if (needs_snapshot(p)) return;
  send_append(p, previous, last);
  p.sent_to = last;
}

/// R13: returns whether the entry before nextIndex has been compacted, and then prepares the snapshot for `p`.
template <class T, class Log, class State, class Observer>
bool Raft<T, Log, State, Observer>::needs_snapshot(Progress<T>& p) {
  const LogIndex base = storage_.marks.base();
  if (!PAXO_IF(lines_, "send.compacted", p.next - 1 < base, "{} ≤ {}", p.next, base)) return false;
  if (fact(storage_.snapshot != nullptr, "a snapshot covers every compacted entry")) {
    p.mode = Mode::snapshot;
    p.snapshot = storage_.snapshot;
    p.part = 0;
  }
  return true;
}

template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::send_append(Progress<T>& p, LogIndex previous, LogIndex last) {
  PAXO_ASSERT(role_ == Role::leader && previous <= last && last <= log_length());
  const MarkLog& marks = storage_.marks;
  AppendEntries<T>& m = send<AppendEntries<T>>(p.id);
  if (const LogIndex first = previous + 1; first <= last) {
    m.mark = marks.at(first);
    for (LogIndex i = marks.run_end(first) + 1; i <= last; i = marks.run_end(i) + 1)
      m.changes.push_back({static_cast<uint32_t>(i - first), marks.at(i)});
    m.entries = storage_.log.slice(first, last + 1);
    m.origins = marks.origins().slice(first, last + 1);
  }
  m.previous = previous;
  m.previous_term = marks.term_at(previous);
  m.commit = commit_index();
  if constexpr (kIsSimulated<T>) {
    if (!uses(Optimization::heartbeat_message))
      m.beat = {round_field(), p.match, std::exchange(p.announced_commit, m.commit) == m.commit && last == previous};
  }
  PAXO_LINE(lines_, "send.entries", "f = {}\n{}\n{}\n{}, {}\n{} {}, {}", line_server(p.id), previous, term(), previous,
            m.previous_term, m.entries.size(), entries_noun(m.entries.size()), m.commit);
  p.commit_sent = std::max(p.commit_sent, std::min(p.match, commit_index()));
}

/// The term of a compacted entry is no longer known, so the message then follows the snapshot's last entry.
template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::send_empty_append(Progress<T>& p, LogIndex previous) {
  const LogIndex known = std::max(previous, storage_.marks.base());
  send_append(p, known, known);
}

/// R13: one part at a time, the next one when it is answered.
template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::send_part(Progress<T>& p) {
  const Snapshot<T>& whole = *p.snapshot;
  InstallSnapshot<T>& m = send<InstallSnapshot<T>>(p.id);
  m.index = whole.index;
  m.last_term = whole.term;
  m.membership = whole.membership;
  m.membership_index = whole.membership_index;
  m.parts = state_parts<T>(whole.state, config_.chunk_items);
  m.part = p.part < m.parts ? p.part : m.parts - 1;
  m.state = state_part<T>(p.snapshot, m.part, config_.chunk_items);
  p.paused = true;
  PAXO_LINE(lines_, "send.snapshot", "{} of {}", m.part + 1, m.parts);
  if (m.part == 0)
    note(Rule::R13, "{s} sends InstallSnapshot to {1}: the entries up to index {0} have been compacted",
         {note_index("snapshot", whole.index), note_server("follower", p.id)});
}

template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::start_round() {
  PAXO_ASSERT(role_ == Role::leader);
  heartbeat_due_ = false;
  rounds_.start(now_);
  PAXO_LINE(lines_, "beat.round", "{} → {}", rounds_.newest() - 1, rounds_.newest());
}

/// R12: heartbeats open a round; what was sent before them is what their answers are held against (R15).
template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::send_heartbeats() {
  start_round();
  for (Progress<T>& p : progress_) {
    if (p.heartbeat_round == 0) {
      p.heartbeat_round = rounds_.newest();
      p.next_at_heartbeat = p.next;
    }
    p.commit_sent = std::min(p.match, commit_index());
    Heartbeat& heartbeat = send<Heartbeat>(p.id);
    heartbeat.round = round_field();
    PAXO_LINE(lines_, "beat.each", "{}\n{}", line_server(p.id), commit_index());
    const bool capped = PAXO_STEP(lines_, "beat.cap", on(Switch::R6_heartbeat), p.commit_sent < commit_index(), "min({}, {})",
                                  commit_index(), p.match);
    heartbeat.commit = capped ? p.commit_sent : commit_index();
    heartbeat.match = p.match;
    PAXO_LINE(lines_, "beat.send", "{}, {}\n{}, {}", term(), heartbeat.commit, rounds_.newest(), p.match);
    if constexpr (LineTracerFor<T>::kCompiled) p.next_at_newest_heartbeat = p.next;
  }
  confirm_rounds();
}

}  // namespace paxoscope::raft
