// Raft, reads without a trace in the log: ReadIndex and leases; and reads through the log (rule R12). Part of raft.h.
#pragma once

namespace paxoscope::raft {

template <class T, class Log, class State, class Observer>
Result<uint64_t> Raft<T, Log, State, Observer>::read() {
  if (own_reads_.size() >= config_.max_waiting)
    return fail(std::to_string(config_.max_waiting) + " reads are already pending (max_waiting); try again later");
  PAXO_LINE(lines_, "read.on", "");
  return own_reads_.add(values().incarnation);
}

template <class T, class Log, class State, class Observer>
std::vector<ReadReady> Raft<T, Log, State, Observer>::take_reads() {
  std::vector<ReadReady> ready;
  while (const std::optional<OwnRead> read = own_reads_.take_ready(commit_index())) {
    PAXO_LINE(lines_, "read.answer", "{}", read->ready_at - 1);
    ready.push_back({read->ticket, read->ready_at - 1});
  }
  return ready;
}

/// To the leader, and again after an election timeout without an answer: one request for all reads that are due. What it
/// brings is true for every read that was asked before it was sent.
template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::route_reads() {
  if (leader_ == 0) return;
  const uint64_t newest = own_reads_.request_due(now_, config_.election_ticks);
  if (newest == 0) return;
  if (!PAXO_IF(lines_, "read.role", role_ != Role::leader, "leader {}", line_server(leader_)))
    accept_read(config_.id, newest);
  else
    outbox_.send_after(start_write_.number(), {config_.id, leader_, 0, ReadRequest{newest}});
}

template <class T, class Log, class State, class Observer>
bool Raft<T, Log, State, Observer>::lease_holds() const {
  if (config_.reads != ReadPath::lease || role_ != Role::leader) return false;
  if ((transfer_to_ != 0 || timeout_now_sent_) && on(Switch::R11_lease)) return false;
  return now_ < lease_end();
}

/// R12: promises, in reply to a heartbeat, neither to vote nor to campaign for an election timeout. The leader is told only
/// once the disk holds the promise's length, because a restart must honour it.
template <class T, class Log, class State, class Observer>
LeasePromise Raft<T, Log, State, Observer>::make_promise() {
  const LeasePromise promise = config_.lease_promise();
  if (promise.ticks == 0) return {};
  if (promise.ticks > promises_.stored_ticks() && !start_write_.done(storage_.state.durable())) return {};
  promises_.promise(now_ + promise.ticks);
  PAXO_LINE(lines_, "heartbeat.promise", "\n{} ms", promise.ticks);
  return promise;
}

/// R12: records the promise in a follower's reply to round `p.acked_round`.
template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::record_promise(Progress<T>& p, const LeasePromise& promise) {
  p.lease_ticks = config_.lease_ticks(promise);
  const std::optional<uint64_t> sent_at = rounds_.sent_at(p.acked_round);
  if (p.lease_ticks == 0 || !sent_at) return;
  p.promised_until = std::max(p.promised_until, *sent_at + p.lease_ticks);
  PAXO_LINE(lines_, "beat-reply.promise", "{} ms", p.promised_until);
}

/// R12: the tick until which no other server can win an election. It is computed for the current configuration, so the
/// promise of a server that has been removed no longer counts.
template <class T, class Log, class State, class Observer>
uint64_t Raft<T, Log, State, Observer>::majority_promised_until() const {
  return quorum_reached(*membership_, [&](ServerId id) -> uint64_t {
    if (id == config_.id) return UINT64_MAX;
    const Progress<T>* p = find(id);
    return p == nullptr ? 0 : p->promised_until;
  });
}

template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::accept_read(ServerId from, uint64_t ticket) {
  if (role_ != Role::leader || pending_reads_.size() >= config_.max_waiting) return;
  for (const PendingRead& read : pending_reads_)
    if (read.from == from && read.ticket == ticket) return;
  PendingRead read{from, ticket, 0, 0, false};
  if (PAXO_IF(lines_, "read.log", config_.reads == ReadPath::log, "")) {
    append(T{}, Mark{term(), EntryKind::no_op, nullptr});
    read.logged = true;
    read.index = log_length();
  }
  pending_reads_.push_back(read);
  settle_reads();
}

/// Answers what can be answered. A read that arrived before the first commit of this term starts its round after it.
template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::settle_reads() {
  if (pending_reads_.empty()) return;
  const bool leased = lease_holds();
  std::erase_if(pending_reads_, [&](PendingRead& read) {
    if (read.logged) {
      if (read.index > commit_index()) return false;
    } else {
      if (PAXO_RULE(lines_, "read.term", on(Switch::R12_term), !committed_in_term(), "", storage_.marks.last_term() == term()))
        return false;
      if (config_.reads == ReadPath::lease && (transfer_to_ != 0 || timeout_now_sent_))
        (void)PAXO_STEP(lines_, "read.transfer", on(Switch::R11_lease), leased, "");
      if (config_.reads == ReadPath::lease)
        (void)PAXO_STEP(lines_, "read.promised", on(Switch::R12_promise), leased && now_ >= majority_promised_until(), "\n{} ms",
                        lease_end());
      if (read.round == 0) {
        read.index = commit_index();
        PAXO_LINE(lines_, "read.index", "{}", read.index);
        // R12: heartbeats that left before the read may have been answered before another leader took over.
        read.round = on(Switch::R12_round) ? rounds_.newest() + 1 : rounds_.newest();
        if (!leased && PAXO_STEP(lines_, "read.round", on(Switch::R12_round), true, "{}", rounds_.newest() + 1)) heartbeat_due_ = true;
      }
      if (!PAXO_IF(lines_, "read.lease", leased, "") &&
          PAXO_IF(lines_, "read.confirm", rounds_.confirmed() < read.round, "{} < {}", rounds_.confirmed(), read.round))
        return false;
    }
    answer_read(read);
    return true;
  });
}

template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::answer_read(const PendingRead& read) {
  PAXO_ASSERT(role_ == Role::leader && read.index <= commit_index());
  PAXO_ASSERT(read.logged || committed_in_term() || !on(Switch::R12_term));  // §8: the leader knows what is committed.
  note(Rule::R12, read.logged ? "{s} answers {1}'s read: the read's log entry, at index {0}, is committed"
                              : "{s} answers {1}'s read: it has confirmed that it is still leader, and the read index is {0}",
       {note_index("index", read.index), note_server("requested by", read.from)});
  PAXO_LINE(lines_, "read.reply", "{} to {}", read.index, line_server(read.from));
  if (read.from == config_.id) {
    handle_read_answer({read.ticket, read.index});
    return;
  }
  ReadAnswer& answer = send<ReadAnswer>(read.from, 0);
  answer.ticket = read.ticket;
  answer.index = read.index;
}

template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::handle_read_answer(const ReadAnswer& m) {
  if (m.ticket >> 32 == values().incarnation) own_reads_.answer(m.ticket, m.index);
}

template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::count_round_reply(Progress<T>& p, const RoundField& field) {
  const uint64_t round = field.round(rounds_.newest());
  if (round <= p.acked_round || round > rounds_.newest()) return;
  p.acked_round = round;
  record_promise(p, field.promise());
  confirm_rounds();
}

/// R12: the newest round that a quorum has answered. A lease counts from when it was sent.
template <class T, class Log, class State, class Observer>
void Raft<T, Log, State, Observer>::confirm_rounds() {
  const uint64_t confirmed = quorum_reached(*membership_, [&](ServerId id) -> uint64_t {
    if (id == config_.id) return rounds_.newest();
    const Progress<T>* p = find(id);
    return p == nullptr ? 0 : p->acked_round;
  });
  if (!PAXO_IF(lines_, "round.new", rounds_.is_unconfirmed(confirmed), "")) return;
  PAXO_LINE(lines_, "round.confirm", "{} → {}", rounds_.confirmed(), confirmed);
  rounds_.confirm(confirmed);
  if (const std::optional<uint64_t> remembered = rounds_.sent_at(confirmed)) {
    const uint64_t sent_at = *remembered;
    const uint64_t since = on(Switch::R12_send) ? sent_at : now_;
    lease_.extend(since + config_.lease_ticks());
    if (!on(Switch::R12_send))
      for (Progress<T>& p : progress_)
        if (p.acked_round >= confirmed && p.lease_ticks != 0) p.promised_until = now_ + p.lease_ticks;
    if (PAXO_TRACING(lines_) && config_.reads == ReadPath::lease) {
      (void)PAXO_STEP(lines_, "lease.start", on(Switch::R12_send), since != sent_at, "{} ms", sent_at);
      PAXO_LINE(lines_, "lease.length", "{} ms", config_.election_ticks);
      (void)PAXO_STEP(lines_, "lease.drift", on(Switch::R12_drift), config_.clock_drift_permille != 0, "{} → {}",
                      config_.election_ticks, config_.lease_ticks());
      PAXO_LINE(lines_, "lease.extend", "{} ms", lease_.until());
    }
  }
  settle_reads();
}

}  // namespace paxoscope::raft
