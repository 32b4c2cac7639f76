// Raft, followers: entries taken, conflicts cut, the commit index (rules R3, R4, R6) and snapshots that arrive (R13). Part of
// raft.h.
#pragma once

namespace paxoscope::raft {

template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::handle_append(ServerId from, const AppendEntries<T>& m) {
  (void)PAXO_IF(lines_, "append.yield", role_ != Role::follower, "");
  follow(from);
  PAXO_LINE(lines_, "append.follow", "leader {}", line_server(from), m.heartbeat_part().round != 0, m.heartbeat_part().match);
  const MarkLog& marks = storage_.marks;
  const LogIndex length = log_length();
  const LogIndex last_new = m.previous + m.entries.size();
  if (PAXO_IF(lines_, "append.covered", last_new < marks.base() || (m.previous < marks.base() && m.entries.empty()), "")) {
    // All of it is in the snapshot, which is committed and so the leader's too.
    agreed_ = std::max(agreed_, marks.base());
    return acknowledge(last_new, echo_heartbeat(m));
  }
  const LogIndex previous = std::max(m.previous, marks.base());
  if (PAXO_IF(lines_, "append.gap", m.previous > length, "{} > {}", m.previous, length)) {
    const LogIndex match = m.heartbeat_part().match;
    if (match > length && PAXO_STEP(lines_, "append.lost", on(Switch::R15_reset), true, "{} > {}", match, length))
      return report_lost_entries(from, match);
    return refuse_append(from, m);
  }
  if (m.previous >= marks.base() &&
      PAXO_RULE(lines_, "append.prev-term", on(Switch::R3_previous), marks.term_at(m.previous) != m.previous_term, "{} ≠ {}",
                marks.term_at(m.previous), m.previous_term))
    return refuse_append(from, m);

  // The first entry of the message that this log does not hold.
  LogIndex first = previous + 1;
  PAXO_LINE(lines_, "append.first", "{}", first);
  m.for_each_run([&](const Mark& mark, LogIndex begin, LogIndex end) {
    while (first >= begin && first < end && first <= length && marks.at(first).term == mark.term)
      first = std::min(marks.run_end(first) + 1, end);
  });
  // Without the rule, entries after the message's last one are lost. Matching ones are deleted and appended again, which
  // matters only if they are committed or have to be written again.
  if (!PAXO_STEP(lines_, "append.skip", on(Switch::R3_conflict),
                 (first > last_new && length > last_new) ||
                     (first > previous + 1 && (previous < commit_index() || writes_take_time(storage_.state))),
                 "{} → {}", previous + 1, first))
    first = previous + 1;
  const bool conflict = first <= length && (first <= last_new || !on(Switch::R3_conflict));
  if (PAXO_IF(lines_, "append.conflict", conflict, "")) {
    if (!fact(first > commit_index(), "a committed entry is never truncated")) return;
    note(Rule::R3, "{s} truncates its log after index {0}: entry {1} conflicts with the leader's, which has a different term",
         {note_index("kept", first - 1), note_index("conflict", first)});
    PAXO_LINE(lines_, "append.truncate", "{} to {}", first, length);
    cut(first - 1);
  }
  if (first <= last_new) {
    PAXO_LINE(lines_, "append.append", "{} to {}", first, last_new);
    PAXO_ASSERT(first > log_length());  // §5.3: conflicting entries have been deleted.
    storage_.log.append(m.entries, static_cast<uint32_t>(first - m.previous - 1));
    bool memberships = false;
    m.for_each_run([&](const Mark& mark, LogIndex begin, LogIndex end) {
      if (end <= first) return;
      storage_.marks.append(mark, end - std::max(begin, first));
      memberships = memberships || mark.kind == EntryKind::membership;
    });
    m.origins.each(first, last_new + 1, [&](LogIndex begin, LogIndex, const Origin& origin) {
      storage_.marks.origins().append(begin, origin);
    });
    log_dirty_ = true;
    if (memberships) find_membership(last_new);
    note(Rule::R3, first == last_new ? "{s} appends entry {0} (term {1})" : "{s} appends entries up to index {0} (term {1})",
         {note_index("log length", last_new), note_count("term", marks.last_term()), note_index("from index", first)});
  }
  if (last_new > agreed_) agreed_ = last_new;
  acknowledge(last_new, echo_heartbeat(m));
  const LogIndex before = commit_index();
  PAXO_LINE(lines_, "append.leader-commit", "{}", m.commit);
  const bool capped = PAXO_STEP(lines_, "append.cap", on(Switch::R6_last_new),
                                std::min(m.commit, log_length()) > std::max(last_new, before), "min({}, {})", m.commit, last_new);
  learn_commit(std::min(m.commit, capped ? last_new : log_length()));
  PAXO_LINE(lines_, "append.commit", "{} → {}", before, commit_index());
}

/// R15: the newest entry here that may agree with the leader's log: not beyond `previous`, nor of a later term.
template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::refuse_append(ServerId from, const AppendEntries<T>& m) {
  AppendAnswer answer;
  answer.taken = false;
  answer.previous = m.previous;
  answer.beat = echo_heartbeat(m);
  answer.has_hint = uses(Optimization::rejection_hint);
  const char* const sentence = "{s} rejects AppendEntries: it has no entry at index {0} with term {1}";
  const NoteValue index = note_index("prevLogIndex", m.previous), its_term = note_count("prevLogTerm", m.previous_term);
  if (answer.has_hint) {
    answer.hint = last_agreeing(std::min(m.previous, log_length()), m.previous_term);
    answer.hint_term = storage_.marks.term_at(answer.hint);
    note(Rule::R3, sentence, {index, its_term, note_index("retry after", answer.hint)});
  } else {
    note(Rule::R3, sentence, {index, its_term});
  }
  send_after(written_term(), from, answer);
}

/// The last entry at or before `index` whose term is not above `term`; at least the snapshot's.
template <class T, class Log, class State, class Observer>
LogIndex Raft<T, Log, State, Observer>::last_agreeing(LogIndex index, Term term) const {
  const MarkLog& marks = storage_.marks;
  while (index > marks.base() && marks.at(index).term > term) index = marks.run_begin(index) - 1;
  return index < marks.base() ? marks.base() : index;
}

template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::handle_heartbeat(ServerId from, const Heartbeat& m) {
  (void)PAXO_IF(lines_, "heartbeat.yield", role_ != Role::follower, "");
  follow(from);
  PAXO_LINE(lines_, "heartbeat.follow", "leader {}", line_server(from));
  const LogIndex before = commit_index();
  learn_commit(std::min(m.commit, log_length()));
  PAXO_LINE(lines_, "heartbeat.commit", "{} → {}", before, commit_index());
  if (PAXO_IF(lines_, "heartbeat.notice", !m.wants_answer, "")) return;
  if (PAXO_RULE(lines_, "heartbeat.lost", on(Switch::R15_reset), m.match > log_length(), "{} > {}", m.match, log_length()))
    report_lost_entries(from, m.match);
  const RoundField round(m.round);
  const LeasePromise promise = make_promise();
  PAXO_LINE(lines_, "heartbeat.reply", "{}, {}\n{}", term(), round.short_round(), agreed_);
  // An answer of ours was lost.
  if (const LogIndex stored = std::min(agreed_, flushed_length()); m.match < stored) {
    reported_ = m.match;
    if (!uses(Optimization::cumulative_ack)) acknowledge(stored);
  }
  HeartbeatAnswer& answer = send<HeartbeatAnswer>(from);
  answer.round = round.with_promise(promise).bits();
  answer.agreed = agreed_;
}

/// R15: the leader's matchIndex is beyond the end of this log, so the disk has lost entries that were acknowledged. The
/// leader takes an ordinary rejection at or below matchIndex for a stale one, so this one names the matchIndex it refutes.
template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::report_lost_entries(ServerId leader, LogIndex match) {
  AppendAnswer answer;
  answer.taken = false;
  answer.match = answer.previous = match;
  answer.hint = log_length();
  answer.hint_term = storage_.marks.last_term();
  answer.has_hint = uses(Optimization::rejection_hint);
  send_after(written_term(), leader, answer);
}

template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::learn_commit(LogIndex commit) {
  PAXO_ASSERT(role_ == Role::follower && commit <= log_length());  // Figure 2: only entries in the log are committed.
  if (commit <= commit_index()) return;
  if (!membership_committed() && membership_index_ <= commit) trace_membership();
  if (std::exchange(reapplies_log_, false)) PAXO_LINE(lines_, "apply.again", "from index {}", commit_index() + 1);
  edit().commit = commit;
  note(Rule::R6, "{s} learns that index {0} is committed", {note_index("commitIndex", commit), note_count("term", term())});
  after_commit();
}

template <class T, class Log, class State, class Observer>
HeartbeatPart Raft<T, Log, State, Observer>::echo_heartbeat(const AppendEntries<T>& m) {
  const HeartbeatPart beat = m.heartbeat_part();
  if (beat.round == 0) return {};
  return {RoundField(beat.round).with_promise(make_promise()).bits(), beat.match, m.entries.empty()};
}

template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::acknowledge(LogIndex match, const HeartbeatPart& beat) {
  if (!uses(Optimization::cumulative_ack)) return pending_acks_.add(match, beat);
  answer_due_ = true;
  if (beat.round != 0) due_beat_ = beat;
}

/// R4: what is durable and the leader's own.
template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::answer_append() {
  if (role_ != Role::follower || leader_ == 0) return;
  const LogIndex durable = on(Switch::R4_durable) ? flushed_length() : log_length();
  if (!uses(Optimization::cumulative_ack)) {
    pending_acks_.release(durable, [this](LogIndex match, const HeartbeatPart& beat) { send_ack(match, beat); });
    if (!pending_acks_.empty()) PAXO_LINE(lines_, "append.persist", "waiting for the disk");
    return;
  }
  const LogIndex match = std::min(agreed_, durable);
  if (!(answer_due_ && durable >= agreed_) && match <= reported_) {
    if (answer_due_) PAXO_LINE(lines_, "append.persist", "waiting for the disk");
    return;
  }
  send_ack(match, uses(Optimization::heartbeat_message) ? HeartbeatPart() : std::exchange(due_beat_, {}));
  reported_ = match;
  if (durable >= agreed_) answer_due_ = false;
}

template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::send_ack(LogIndex match, const HeartbeatPart& beat) {
  PAXO_ASSERT(!log_dirty_ && (match <= flushed_length() || !on(Switch::R4_durable)));  // Figure 2: persist, then reply.
  (void)PAXO_STEP(lines_, "append.persist", on(Switch::R4_durable),
                  match > flushed_length() || !term_write_.done(storage_.state.durable()), "up to {}", flushed_length());
  PAXO_LINE(lines_, "append.reply", "{}, true, {}", term(), match);
  AppendAnswer answer;
  answer.match = match;
  answer.beat = {beat.round, beat.match, beat.routine && match == beat.match};
  send_after(Write::later(term_write_, flush_.write()), leader_, answer);
}

/// Drops what lies behind `length`; a membership that was there is undone (R7).
template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::cut(LogIndex length) {
  PAXO_ASSERT(role_ == Role::follower && length >= commit_index());  // Leader Append-Only, State Machine Safety
  storage_.log.truncate(length);
  storage_.marks.truncate(length);
  log_dirty_ = true;
  if (PAXO_STEP(lines_, "append.unpersist", on(Switch::R4_number),
                writes_take_time(storage_.state) && flush_.covers_beyond(length), ""))
    flush_.cut(length);
  if (membership_index_ > length && PAXO_STEP(lines_, "append.restore", on(Switch::R7_restore), true, "index {}", membership_index_)) {
    find_membership(length);
    note(Rule::R7, "{s} reverts to the configuration at index {0}: the newer one was truncated",
         {note_index("configuration entry", membership_index_)});
  }
}

template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::handle_snapshot(ServerId from, const InstallSnapshot<T>& m) {
  (void)PAXO_IF(lines_, "install.yield", role_ != Role::follower, "");
  follow(from);
  PAXO_LINE(lines_, "install.follow", "leader {}", line_server(from));
  // Installing the same snapshot again changes nothing if no entry follows it.
  if (!on(Switch::R13_commit))
    PAXO_SKIPPED(lines_, "install.old", m.index <= commit_index() && (m.parts > 1 || m.index != log_length() || m.index != storage_.marks.base()),
                 "{} ≤ {}", m.index, commit_index());
  if (on(Switch::R13_commit) && PAXO_IF(lines_, "install.old", m.index <= commit_index(), "{} ≤ {}", m.index, commit_index())) {
    // R13: it is older than what this server knows committed, and that is in the leader's log too.
    if (commit_index() > agreed_) agreed_ = commit_index();
    return acknowledge(m.index);
  }
  if (!incoming_ || incoming_->index != m.index || incoming_->last_term != m.last_term)
    incoming_.emplace(Incoming{m.index, m.last_term, 0, {}});
  if (m.part == incoming_->next && m.state) {
    if (m.part == 0)
      incoming_->state = *m.state;
    else
      StateOf<T>::merge(incoming_->state, *m.state);
    ++incoming_->next;
  }
  if (PAXO_IF(lines_, "install.chunk", incoming_->next < m.parts, "{} of {}", incoming_->next, m.parts)) {
    SnapshotAnswer& answer = send<SnapshotAnswer>(from);
    answer.index = m.index;
    answer.next = incoming_->next;
    return;
  }
  auto whole = std::make_shared<Snapshot<T>>();
  whole->index = m.index;
  whole->term = m.last_term;
  whole->membership = m.membership;
  whole->membership_index = m.membership_index;
  whole->state = std::move(incoming_->state);
  incoming_.reset();
  install(std::move(whole));
  agreed_ = std::max(agreed_, m.index);
  acknowledge(m.index);
}

/// Snapshot and log are one write. Entries behind the snapshot stay if they follow it.
template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::install(SnapshotRef<T> snapshot) {
  const LogIndex index = snapshot->index;
  PAXO_ASSERT(role_ == Role::follower && (index > commit_index() || !on(Switch::R13_commit)));  // §7: commitIndex never decreases.
  const bool keeps = index > storage_.marks.base() && index <= log_length() &&
                     storage_.marks.term_at(index) == snapshot->term;
  note(Rule::R13, keeps ? "{s} installs a snapshot up to index {0} and keeps the entries after it"
                        : "{s} installs a snapshot up to index {0} and discards its log",
       {note_index("snapshot", index), note_index("commitIndex", commit_index())});
  keep_durable_snapshot();
  storage_.snapshot = std::move(snapshot);
  if (PAXO_IF(lines_, "install.keep", keeps, "")) {
    storage_.log.trim(index);
    storage_.marks.trim(index);
  } else {
    storage_.log.reset_to(index);
    storage_.marks.reset_to(index, storage_.snapshot->term);
    flush_.cut(0);
    find_membership(index);
  }
  const LogIndex before = commit_index();
  if (keeps && !membership_committed() && membership_index_ <= index) trace_membership();
  edit().commit = keeps ? std::max(before, index) : index;
  PAXO_LINE(lines_, "install.reset", "");
  PAXO_LINE(lines_, "install.commit", "{} → {}", before, commit_index());
  reapplies_log_ = false;
  log_dirty_ = snapshot_dirty_ = true;
  after_commit();
}

}  // namespace paxoscope::raft
