// Sequence Paxos, relays: proposals of a server whose path to the leader is cut, passed on by one that has a path, and
// what that one knows of their end (rule F9). Part of sequence_paxos.h.
//
// The origin alone tags its attempts, with the ballot that the relay offered, in the moment that it first sends them; the
// tag stays. So a copy through another relay, or sent by the origin itself later, belongs to the same stream at the same
// leader, which takes it for a repeat (F2). A relay keeps no proposals: what is lost, or dies with it, the origin sends
// again, through whom it then can.
#pragma once

namespace paxoscope::omnipaxos {

namespace detail {
inline bool trail_holds(uint64_t trail, ServerId id) {
  for (; trail != 0; trail >>= 8)
    if ((trail & 0xff) == id) return true;
  return false;
}
}  // namespace detail

template <class T, PaxosState State>
void SequencePaxos<T, State>::set_route(const Route& route) {
  if (route == route_) return;
  if (route.next != 0 && proposer_.unsettled() != 0)
    note(Rule::F9, "{s} cannot reach the leader: {0} relays its proposals to the leader of ballot {1}",
         {note_server("relay", route.next), note_ballot("ballot", route.ballot), note_count("relays", route.hops),
          note_count("pending proposals", proposer_.unsettled())});
  route_ = route;
  offered_to_ = 1;
  stirred_ = ask_due_ = true;
}

template <class T, PaxosState State>
void SequencePaxos<T, State>::send_relay(Outbox& out, const Forward<T>& forward) {
  send_to<Relay<T>>(out, route_.next, forward, known_decided(), config_.relay_hops - 1, uint64_t{0});
}

/// Passes it on as it came. The origin will be told what becomes of its attempts, as far as it is known here.
template <class T, PaxosState State>
void SequencePaxos<T, State>::handle_relay(ServerId from, const Relay<T>& m) {
  PAXO_LINE(lines_, "relay.on", "{}, {}, length {}", m.forward.tag, line_server(m.forward.proposer),
            m.forward.entries.size());
  const ServerId origin = m.forward.proposer;
  if (origin == 0 || origin > kMaxServerId || origin == config_.pid || detail::trail_holds(m.trail, config_.pid)) return;
  Guest* guest = guest_of(origin, m.forward.incarnation);
  if (guest == nullptr) return;
  *guest = {origin, m.forward.incarnation, from, m.trail, m.known, 0, true, m.forward.stop ? m.forward.tag : guest->stop_tag};
  PAXO_LINE(lines_, "relay.remember", "{}", line_server(origin));
  if (PAXO_IF(lines_, "relay.leader", leading_ && !relays_as_candidate(), "")) {
    if (!m.forward.entries.empty()) handle_forward(from, m.forward);
    return;
  }
  const ServerId next = route_.next;
  if (PAXO_IF(lines_, "relay.further", next != 0, "{}", line_server(next))) {
    const bool back = next == from || next == origin || detail::trail_holds(m.trail, next);
    if (m.hops > 0 && !back) send_to<Relay<T>>(ready_, next, m.forward, m.known, m.hops - 1, m.trail << 8 | from);
    return;
  }
  const bool knows_leader = phase_ != Phase::recover && values().promised.server != config_.pid;
  if (PAXO_IF(lines_, "relay.empty", m.forward.entries.empty() || !knows_leader, "")) return;
  Forward<T> forward = m.forward;
  if (!PAXO_STEP(lines_, "relay.ballot", on(Switch::F9_tag), forward.tag != values().promised, "{}",
                 forward.tag))
    forward.tag = values().promised;
  if (PAXO_IF(lines_, "relay.other", forward.tag != values().promised, "{} ≠ {}", forward.tag,
              values().promised))
    return;
  PAXO_LINE(lines_, "relay.send", "{}", line_server(values().promised.server));
  note(Rule::F9, forward.entries.size() == 1 ? "{s} relays {1}'s proposal to the leader of ballot {2}"
                                             : "{s} relays {0} of {1}'s proposals to the leader of ballot {2}",
       {note_count("proposals", forward.entries.size()), note_server("proposer", origin),
        note_ballot("proposal's ballot", forward.tag)});
  send_to<Forward<T>>(ready_, values().promised.server, std::move(forward));
}

/// C10: the refusal holds for every such stop-sign of its ballot. Each relayed one is answered once, so none can circle.
template <class T, PaxosState State>
void SequencePaxos<T, State>::relay_refusal(const Rejected& m) {
  for (Guest& guest : guests_) {
    if (!guest.stop_tag || guest.stop_tag != m.tag) continue;
    guest.stop_tag = {};
    PAXO_LINE(lines_, "rejected.relay", "\n{}", line_server(guest.origin));
    send_to<Rejected>(ready_, guest.back, m);
  }
}

/// Null: an older incarnation, whose futures are gone.
template <class T, PaxosState State>
typename SequencePaxos<T, State>::Guest* SequencePaxos<T, State>::guest_of(ServerId origin, uint32_t incarnation) {
  for (Guest& guest : guests_)
    if (guest.origin == origin) return incarnation < guest.incarnation ? nullptr : &guest;
  PAXO_ASSERT(guests_.size() < kMaxServerId);
  guests_.push_back({});
  return &guests_.back();
}

template <class T, PaxosState State>
void SequencePaxos<T, State>::decided_for_guests(const AttemptRun& run) {
  for (Guest& guest : guests_) guest.due |= guest.origin == run.start.proposer;
}

template <class T, PaxosState State>
void SequencePaxos<T, State>::forget_silent_guests() {
  std::erase_if(guests_, [](Guest& guest) { return ++guest.silent > kGuestPeriods; });
}

/// Only what is certain: entries decided, and a sync decided that this log is in line with. What the log lacks behind
/// `guest.known` the origin need not have seen decided before it, and so it is in no log synced in that ballot.
template <class T, PaxosState State>
Report SequencePaxos<T, State>::report_for(const Guest& guest) const {
  Report report{guest.origin, guest.incarnation, guest.known, std::min(values().decided, storage_.log.length()), {}, {},
                guest.trail};
  if (phase_ == Phase::accept && sync_decided_) report.synced = values().promised;
  PAXO_LINE(lines_, "report.when", "{}", line_server(guest.origin));
  if (!PAXO_STEP(lines_, "report.certain", on(Switch::F9_certain),
                 report.decided < storage_.log.length() || (phase_ == Phase::accept && !sync_decided_),
                 "{}, {}", report.decided, bool(report.synced)))
    report_accepted_as_decided(report);
  const bool in_line = bool(report.synced);
  std::vector<AttemptRun> runs;
  const auto add = [&](const AttemptRun& run) {
    if (run.start.proposer != guest.origin || run.start.incarnation != guest.incarnation || run.end() <= guest.known + 1)
      return;
    if (runs.size() < kMaxReportedRuns) return runs.push_back(run);
    report.synced = Ballot{};  // the rest comes when the origin knows of these
    report.decided = std::min(report.decided, runs.back().end() - 1);
  };
  if (storage_.snapshot)
    for (const AttemptRun& run : storage_.snapshot->proposers.records()) add(run);
  storage_.attempts.each(std::max(guest.known, storage_.log.trimmed_to()) + 1,
                         (in_line ? storage_.log.length() : report.decided) + 1, add);
  report.runs.rest = Entries<AttemptRun>::copy_of(runs.begin(), runs.end());
  return report;
}

template <class T, PaxosState State>
void SequencePaxos<T, State>::collect_reports(Outbox& out) {
  for (Guest& guest : guests_) {
    if (!std::exchange(guest.due, false)) continue;
    Report report = report_for(guest);
    // Reports may be lost: the origin's next question says what it knows.
    if (report.decided > guest.known) guest.known = report.decided;
    const ServerId back = guest.back;
    if (report.runs.rest.empty() && !report.synced) continue;
    PAXO_LINE(lines_, "report.send", "{}, {}", report.decided, report.synced);
    send_to<Report>(out, back, std::move(report));
  }
}

template <class T, PaxosState State>
void SequencePaxos<T, State>::handle_report(const Report& m) {
  PAXO_LINE(lines_, "report.on", "{}, {}, {}", line_server(m.proposer), m.decided, m.synced);
  if (PAXO_IF(lines_, "report.further", m.proposer != config_.pid, "")) {
    const auto next = static_cast<ServerId>(m.trail & 0xff);
    if (next == 0 || next > kMaxServerId || next == config_.pid) return;
    Report further = m;
    further.trail >>= 8;
    send_to<Report>(ready_, next, std::move(further));
    return;
  }
  // What lies between must come first: it may hold attempts that this report does not name.
  if (PAXO_IF(lines_, "report.stale", m.incarnation != proposer_.incarnation() || m.after > known_decided(),
              ""))
    return;
  PAXO_LINE(lines_, "report.settle", "{}", m.decided);
  const uint64_t before = proposer_.ended();
  proposer_.reported(m.runs, m.decided, m.synced, config_.switches);
  if (m.decided > reported_to_) reported_to_ = m.decided;
  reported_ballot_ = std::max(reported_ballot_, m.synced);
  const uint64_t settled = proposer_.ended() - before;
  if (settled != 0)
    note(Rule::F9, settled == 1 ? "{s} learns the outcome of a proposal from a relay"
                                : "{s} learns the outcomes of {0} proposals from a relay",
         {note_count("outcomes", settled), note_index("relay's decided index", m.decided),
          note_ballot("its ballot", m.synced)});
}

}  // namespace paxoscope::omnipaxos
