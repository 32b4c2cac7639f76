// Sequence Paxos, proposals: the leader's side of the shadow log (rules F1, F2) and the way there (P11). Part of
// sequence_paxos.h.
#pragma once

namespace paxoscope::omnipaxos {

template <class T, PaxosState State>
uint64_t SequencePaxos<T, State>::propose(const T& entry) {
  stirred_ = true;
  PAXO_LINE(lines_, "propose.on", "{}", entry);
  PAXO_LINE(lines_, "propose.shadow", "{}, {}\n{}", line_server(config_.pid), proposer_.incarnation(),
            proposer_.end_counter());
  if (PAXO_IF(lines_, "propose.pending", !leading_ || phase_ != Phase::accept || stopped(), "{}, {}\n{}",
              role_name(), phase_name(phase_), stopped()))
    return proposer_.add(entry);
  if (offered_tag_ != leader_.ballot || offered_to_ != proposer_.end_counter()) append_own();
  const LogIndex index = storage_.log.length() + 1;
  PAXO_LINE(lines_, "propose.ballot", "{}", leader_.ballot);
  if (PAXO_TRACING(lines_)) trace_mark("propose.mark");
  PAXO_LINE(lines_, "propose.append", "index {}", index);
  append_entry(entry, {config_.pid, proposer_.incarnation(), offered_to_, leader_.ballot, mark()}, nullptr);
  const uint64_t future = proposer_.add(entry, leader_.ballot, index);
  offered_to_ = proposer_.end_counter();
  if (config_.explain)
    note(Rule::F1, "{s} appends its own proposal at index {0} in ballot {1}",
         {note_index("index", index), note_ballot("ballot", leader_.ballot)});
  PAXO_LINE(lines_, "propose.persist", "");
  commit_log();
  return future;
}

template <class T, PaxosState State>
uint64_t SequencePaxos<T, State>::propose_stop(const T& placeholder, StopSignRef stop) {
  stirred_ = true;
  const uint64_t future = proposer_.add_stop(placeholder, std::move(stop));
  if (leading_ && phase_ == Phase::accept) {
    append_own();
    commit_log();
  }
  return future;
}

template <class T, PaxosState State>
inline void SequencePaxos<T, State>::append_entry(const T& entry, const Attempt& attempt, const StopSignRef& stop) {
  if (stop) edit().stop = stop;
  storage_.log.append(entry);
  storage_.attempts.append(attempt);
}

/// A leader's own proposals: untagged ones get the leader's ballot. The caller commits.
template <class T, PaxosState State>
void SequencePaxos<T, State>::append_own() {
  const Ballot& ballot = leader_.ballot;
  if (offered_tag_ != ballot) {
    offered_tag_ = ballot;
    offered_to_ = 1;
  }
  if (stopped()) return;
  if (refuses_stop(proposer_.waiting_stop())) proposer_.stop_refused(ballot);
  uint32_t appended = 0;
  proposer_.offer(ballot, offered_to_, [&](uint64_t counter, uint64_t, typename Proposer<T>::Waiting& waiting) {
    if (stopped()) return;
    append_entry(waiting.entry, {config_.pid, proposer_.incarnation(), counter, ballot, mark()},
                 proposer_.stop_at(counter));
    waiting.index = storage_.log.length();
    ++appended;
  });
  offered_to_ = proposer_.end_counter();
  if (appended != 0) PAXO_LINE(lines_, "pending.own", "{} pending\n{}", appended, ballot);
  if (appended != 0)
    note(Rule::F1, appended == 1 ? "{s} appends its own proposal in ballot {1}"
                                 : "{s} appends {0} of its own proposals in ballot {1}",
         {note_count("appended", appended), note_ballot("ballot", ballot),
          note_index("log length", storage_.log.length())});
}

template <class T, PaxosState State>
void SequencePaxos<T, State>::handle_forward(ServerId from, const Forward<T>& m) {
  PAXO_LINE(lines_, "forward.on", "{}, {}, {}, length {}", m.tag, line_server(m.proposer), m.counter,
            m.entries.size());
  if (PAXO_IF(lines_, "forward.follower", !leading_ || m.tag > leader_.ballot, "{}, {} > {}", role_name(),
              m.tag, leader_.ballot))
    return;
  if (PAXO_RULE(lines_, "forward.old", on(Switch::F1_tag), m.tag < leader_.ballot, "{} < {}", m.tag,
                leader_.ballot)) {
    note(Rule::F1, "{s} rejects {0}'s proposal: it is tagged with ballot {1}, and the current ballot is {2}",
         {note_server("proposer", m.proposer), note_ballot("proposal's ballot", m.tag), note_ballot("ballot", leader_.ballot)});
    send_to<Rejected>(ready_, from, m.tag, leader_.ballot, m.counter);
    return;
  }
  if (PAXO_IF(lines_, "forward.buffer", phase_ != Phase::accept, "{}", phase_name(phase_))) {
    if (buffered_.size() < kMaxBufferedForwards) buffered_.push_back(m);
    return;
  }
  const LogIndex before = storage_.log.length();
  append_forward(m, from);
  if (storage_.log.length() == before) return;
  PAXO_LINE(lines_, "forward.persist", "");
  const uint64_t appended = storage_.log.length() - before;
  note(Rule::F2, appended == 1 ? "{s} appends a proposal forwarded by {1}" : "{s} appends {0} proposals forwarded by {1}",
       {note_count("appended", appended), note_server("proposer", m.proposer),
        note_ballot("proposal's ballot", m.tag), note_index("log length", storage_.log.length())});
  commit_log();
}

template <class T, PaxosState State>
typename SequencePaxos<T, State>::Stream& SequencePaxos<T, State>::stream_of(
    ServerId proposer, uint32_t incarnation) {
  for (Stream& stream : streams_) {
    if (stream.proposer != proposer) continue;
    if (incarnation > stream.incarnation) stream = {proposer, incarnation, 0};
    return stream;
  }
  PAXO_ASSERT(streams_.size() < kMaxServerId);
  streams_.push_back({proposer, incarnation, 0});
  return streams_.back();
}

/// F2: what the log and its snapshot know of proposers that have restarted since.
template <class T, PaxosState State>
void SequencePaxos<T, State>::learn_incarnations() {
  if (storage_.snapshot)
    for (const ProposerRow& row : storage_.snapshot->proposers.rows()) stream_of(row.proposer, row.incarnation);
  storage_.attempts.each(storage_.log.trimmed_to() + 1, storage_.log.length() + 1, [&](const AttemptRun& run) {
    if (run.start.proposer != 0) stream_of(run.start.proposer, run.start.incarnation);
  });
}

/// F2: a repeat is known by its counter.
template <class T, PaxosState State>
bool SequencePaxos<T, State>::appended_before(const Stream& stream, const Attempt& attempt) const {
  return on(Switch::F2_gap) ? attempt.counter <= stream.last : stands_in_log(attempt);
}

/// F2. A tag of this ballot was appended by this leader or by nobody, so what it appended itself is all it need know.
/// The caller commits.
template <class T, PaxosState State>
void SequencePaxos<T, State>::append_forward(const Forward<T>& m, ServerId via) {
  if (m.proposer == 0 || m.proposer > kMaxServerId) return;
  Stream& stream = stream_of(m.proposer, m.incarnation);
  if (PAXO_RULE(lines_, "forward.incarnation", on(Switch::F2_incarnation), m.incarnation < stream.incarnation,
                "{} < {}", m.incarnation, stream.incarnation))
    return;
  for (uint32_t i = 0; i < m.entries.size(); ++i) {
    const uint64_t counter = m.counter + i;
    const uint64_t previous = i == 0 ? m.previous : counter - 1;
    PAXO_LINE(lines_, "forward.each", "{}", m.entries[i]);
    if (i + 1 == m.entries.size() && refuses_stop(m.stop)) {
      // The proposer's later entries do not wait for this one, even if the answer never reaches it.
      if (previous <= stream.last) stream.last = std::max(stream.last, counter);
      // A relay passes the refusal on, because the proposer may have no link to this server (F9).
      const ServerSet told = server_bit(m.proposer) | (via != 0 ? server_bit(via) : 0);
      for (const ServerId to : servers_in(told & ~server_bit(config_.pid)))
        send_to<Rejected>(ready_, to, leader_.ballot, leader_.ballot, counter);
      return;
    }
    if (PAXO_RULE(lines_, "forward.repeat", on(Switch::F2_repeat),
                  appended_before(stream, {m.proposer, m.incarnation, counter, m.tag, 0}), "{} ≤ {}", counter,
                  stream.last))
      continue;
    if (PAXO_RULE(lines_, "forward.gap", on(Switch::F2_gap), previous > stream.last, "{} > {}", previous,
                  stream.last))
      return;
    if (PAXO_IF(lines_, "forward.stopped", stopped(), "")) return;
    PAXO_LINE(lines_, "forward.append", "index {}", storage_.log.length() + 1);
    append_entry(m.entries[i], {m.proposer, m.incarnation, counter, m.tag, m.mark},
                 i + 1 == m.entries.size() ? m.stop : StopSignRef{});
    proposer_.placed({storage_.log.length(), 1, {m.proposer, m.incarnation, counter, m.tag, m.mark}});
    if (counter > stream.last) stream.last = counter;
  }
}

template <class T, PaxosState State>
void SequencePaxos<T, State>::handle_rejected(const Rejected& m) {
  if (m.promised < m.tag) return;
  PAXO_LINE(lines_, "rejected.on", "{}, {}, {}", m.tag, m.promised, m.counter);
  if (m.promised == m.tag) relay_refusal(m);
  if (!PAXO_IF(lines_, "rejected.trimmed", m.promised == m.tag, ""))
    proposer_.rejected(m.tag, m.counter, config_.switches);
  else if (adds_members(proposer_.waiting_stop()))
    proposer_.stop_refused(m.tag);
}

/// P11: a follower sends what waits to the owner of the promised ballot, or, without a path, to a server that has one
/// (F9). Its incarnation is durable by then, or a crash would let it name other attempts the same.
/// A candidate that has a route does the same.
template <class T, PaxosState State>
void SequencePaxos<T, State>::collect_forwards(Outbox& out) {
  // In line with the promised ballot a lower tag would be dead from the start, and F5 has looked already.
  const bool relayed = route_.next != 0 && (route_.ballot >= values().promised || phase_ != Phase::accept);
  // F9.newest: the route is renewed only once per heartbeat round. Meanwhile each Report would cancel what is sent in
  // its outdated ballot, and each retry would cause another Report.
  const bool is_outdated = relayed && reported_ballot_ > route_.ballot;
  const Ballot tag = is_outdated && on(Switch::F9_newest) ? reported_ballot_ : relayed ? route_.ballot : values().promised;
  if ((leading_ && !relays_as_candidate()) || tag.server == 0 || tag.server == config_.pid) return;
  if (phase_ == Phase::recover && !relayed) return;
  if (storage_.state.durable() < start_write_) return;
  if (offered_tag_ != tag) {
    offered_tag_ = tag;
    offered_to_ = 1;
  }
  const bool asks = relayed && std::exchange(ask_due_, false);
  if (offered_to_ == proposer_.end_counter() && !asks) return;
  std::vector<T> entries;
  uint64_t first = 0;
  uint64_t first_previous = 0;
  bool sent = false;
  const auto flush = [&] {
    if (entries.empty()) return;
    Forward<T> forward{tag, config_.pid, proposer_.incarnation(), first, first_previous,
                       Entries<T>::copy_of(entries.begin(), entries.end()),
                       proposer_.stop_at(first + entries.size() - 1), mark()};
    PAXO_LINE(lines_, "pending.on", "{}", entries.size());
    PAXO_LINE(lines_, "pending.ballot", "{}", relayed ? route_.ballot : tag);
    if (is_outdated) (void)PAXO_STEP(lines_, "pending.newest", on(Switch::F9_newest), true, "\n{}", reported_ballot_);
    PAXO_LINE(lines_, "pending.tag", "");
    if (PAXO_TRACING(lines_)) trace_mark("pending.mark");
    PAXO_LINE(lines_, "pending.message", "{}, {}, {}, {}\n{}", tag, line_server(config_.pid), first,
              forward.mark, entries.front());
    if (PAXO_IF(lines_, "pending.relayed", relayed, "{}", line_server(relayed ? route_.next : 0)))
      send_relay(out, forward);
    else
      send_to<Forward<T>>(out, tag.server, std::move(forward));
    entries.clear();
    sent = true;
  };
  proposer_.offer(tag, offered_to_, [&](uint64_t counter, uint64_t previous, typename Proposer<T>::Waiting& waiting) {
    const bool joins = !entries.empty() && counter == first + entries.size() && previous == counter - 1;
    if (!joins || entries.size() >= kMaxEntriesPerMessage) {
      flush();
      first = counter;
      first_previous = previous;
    }
    entries.push_back(waiting.entry);
    if (proposer_.stop_at(counter)) flush();
  });
  flush();
  offered_to_ = proposer_.end_counter();
  if (asks && !sent) send_relay(out, {tag, config_.pid, proposer_.incarnation(), 0, 0, {}, nullptr, mark()});
}

}  // namespace paxoscope::omnipaxos
