// Raft's adaptive election timeouts (rule R17). Part of raft.h.
#pragma once

#include "raft/raft.h"

namespace paxoscope::raft {

/// Lengthens the timeout if `m` is yet another reply to an election or a quorum check that has timed out.
template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::notice_late_reply(const Message<T>& m) {
  if (!uses(Optimization::adaptive_timeouts)) return;
  const bool answers_heartbeat =
      std::holds_alternative<HeartbeatAnswer>(m.body) ||
      (!uses(Optimization::heartbeat_message) && std::holds_alternative<AppendAnswer>(m.body));
  const bool awaited = std::holds_alternative<VoteAnswer>(m.body) || answers_heartbeat;
  if (!awaited || !backoff_.reply_arrived(m.term)) return;
  PAXO_LINE(lines_, "late.on", "term {}", m.term);
  if (!PAXO_RULE(lines_, "late.chronic", on(Switch::R17_backoff), backoff_.replies_are_slow(), "")) return;
  const uint32_t before = backoff_.min_timeout();
  backoff_.lengthen(now_);
  PAXO_LINE(lines_, "late.lengthen", "{} → {} ms", before, backoff_.min_timeout());
  note(Rule::R17,
       "{s} lengthens its election timeout to {0} times the configured one: replies keep arriving late",
       {note_count("factor", backoff_.stretch(1)), note_server("late reply from", m.from)});
}

/// Called whenever the current leader is known to be alive.
template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::relax_timeout() {
  if (!backoff_.relax(now_)) return;
  PAXO_LINE(lines_, "late.relax", "\n{} ms", backoff_.min_timeout());
  note(Rule::R17, "{s} halves its election timeout: the leader has been stable for {0} timeouts",
       {note_count("timeouts", ElectionBackoff::kStableTimeouts), note_count("factor", backoff_.stretch(1))});
}

/// Called when the election timer of a server other than the leader has run out. Returns false if no election
/// may start, because it would only supersede a vote that a slow disk is still writing.
template <class T, class Log, class State, class Observer>
bool Raft<T, Log, State, Observer>::expire_election_timer() {
  if (adapts_to_slow_disk() && values().vote != 0 && !term_write_.done(storage_.state.durable())) {
    election_timer_.restart();
    PAXO_LINE(lines_, "late.disk", "");
    note(Rule::R17, "{s} restarts its election timer: its slow disk is still writing its vote in term {0}",
         {note_count("term", term())});
    return false;
  }
  if (role_ == Role::candidate) backoff_.abandon_replies(now_ - election_timer_.elapsed());
  return true;
}

/// With a slow disk, the election timeout counts from when the vote is durable and its messages leave.
template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::notice_disk_progress() {
  const bool term_persisted = backoff_.disk_reached(storage_.state.durable(), term_write_.number());
  if (term_persisted && adapts_to_slow_disk() && values().vote != 0 && role_ != Role::leader)
    election_timer_.restart();
}

/// Drops the messages of terms before `term` that still wait for the disk. A server with a slow disk refuses
/// the old candidates instead: they cannot tell silence from a crash, but a late reply makes them wait
/// longer.
template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::drop_superseded_messages(Term term) {
  if (!term_write_.done(storage_.state.durable())) backoff_.abandon_write(term_write_.number());
  const auto superseded = [&](const Message<T>& m) { return m.term != 0 && m.term < term; };
  std::erase_if(outbox_.waiting, [&](const auto& next) {
    return superseded(next.message) &&
           !(adapts_to_slow_disk() && std::holds_alternative<VoteAnswer>(next.message.body));
  });
  for (auto& next : outbox_.waiting)
    if (superseded(next.message)) next.message.body = VoteAnswer{false};
}

}  // namespace paxoscope::raft
