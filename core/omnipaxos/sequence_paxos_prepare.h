// Sequence Paxos, prepare phase: promises, recovery and the adoption of a log (rules P1–P3, P10). Part of
// sequence_paxos.h.
#pragma once

namespace paxoscope::omnipaxos {

template <class T, PaxosState State>
SequencePaxos<T, State>::SequencePaxos(const Config& config, StorageType storage, bool resubmit, bool report_settled)
    : config_(config),
      storage_(std::move(storage)),
      proposer_(config.pid, storage_.state.values().incarnation + 1, resubmit, report_settled) {
  PAXO_ASSERT(storage_.attempts.length() == storage_.log.length());
  PAXO_ASSERT(storage_.log.trimmed_to() == (storage_.snapshot ? storage_.snapshot->index : 0));
  PaxosValues& values = edit();
  durable_decided_ = values.decided;
  request_due_ = values.incarnation != 0;
  ++values.incarnation;
  session_ = {on(Switch::P2_incarnation) ? values.incarnation : 0, 0};
  proposer_.trace_lines(config.lines);
  if (request_due_) {
    PAXO_LINE(lines_, "restart.incarnation", "{} → {}", values.incarnation - 1, values.incarnation);
    (void)PAXO_STEP(lines_, "restart.session", on(Switch::P2_incarnation), true, "{}.0", values.incarnation);
    PAXO_LINE(lines_, "restart.state", "");
    PAXO_LINE(lines_, "restart.request", "{}", values.promised);
  }
  learned_decided_ = values.decided;
  durable_log_length_ = storage_.log.length();
  cleanup_.count(storage_.attempts.run_count());
  promise_write_ = start_write_ = storage_.commit();
  durable_seen_ = storage_.state.durable();
}

template <class T, PaxosState State>
SequencePaxos<T, State>::SequencePaxos(const Config& config, StorageType storage, Proposer<T> proposer)
    : config_(config), storage_(std::move(storage)), proposer_(std::move(proposer)) {
  PAXO_ASSERT(storage_.attempts.length() == storage_.log.length());
  session_ = {on(Switch::P2_incarnation) ? values().incarnation : 0, 0};
  proposer_.trace_lines(config.lines);
  learned_decided_ = values().decided;
  if (values().promised && values().accepted == values().promised) phase_ = Phase::accept;  // C6: from the start
  cleanup_.count(storage_.attempts.run_count());
  durable_seen_ = storage_.state.durable();
  commit_log();
  promise_write_ = start_write_ = storage_.state.written();
}

/// C6: the stop-sign named this ballot, every member starts with it promised and accepted.
template <class T, PaxosState State>
void SequencePaxos<T, State>::lead_without_prepare() {
  PAXO_ASSERT(values().promised.server == config_.pid && values().promised == values().accepted);
  PAXO_LINE(lines_, "start.lead", "{}", values().promised);
  stirred_ = true;
  set_route({});
  leading_ = true;
  phase_ = Phase::accept;
  leader_.ballot = leader_.base_ballot = values().promised;
  leader_.base_length = storage_.log.length();
  leader_.chosen = values().decided;
  leader_.followers.resize(config_.peers.size());
  for (size_t i = 0; i < config_.peers.size(); ++i) {
    Follower& follower = leader_.followers[i];
    follower.id = config_.peers[i];
    follower.promised = follower.synced = follower.sync_answered = true;
    follower.accepted_ballot = leader_.ballot;
    follower.length = follower.decided_then = follower.decided_known = leader_.base_length;
    follower.accepted = leader_.base_length;
    follower.next = leader_.base_length + 1;
    follower.probe_due = true;
  }
  append_own();
  commit_log();
}

template <class T, PaxosState State>
void SequencePaxos<T, State>::lead(const Ballot& ballot) {
  PAXO_LINE(lines_, "lead.on", "{}", ballot);
  if (PAXO_IF(lines_, "lead.other", ballot.server != config_.pid || ballot <= values().promised,
              "{} ≠ {}, {} ≤ {}", line_server(ballot.server), line_server(config_.pid), ballot,
              values().promised))
    return yield_to(ballot);
  PAXO_LINE(lines_, "lead.state", "");
  PAXO_LINE(lines_, "lead.promise", "{} → {}", values().promised, ballot);
  stirred_ = true;
  become_follower(Phase::prepare);
  set_route({});
  leading_ = true;
  promise_to(ballot);
  leader_.ballot = ballot;
  leader_.followers.resize(config_.peers.size());
  for (size_t i = 0; i < config_.peers.size(); ++i) {
    leader_.followers[i].id = config_.peers[i];
    leader_.followers[i].prepare_due = true;
  }
  note(Rule::P1, "{s} becomes leader with ballot {0} and sends Prepare",
       {note_ballot("promised", ballot), note_ballot("accepted", values().accepted),
        note_index("log length", storage_.log.length()), note_index("decided index", values().decided)});
  PAXO_LINE(lines_, "lead.adopt", "");
  adopt_if_promised();
}

/// In the paper, a leader steps down when its election names a higher ballot. With explicit rejection it waits for that
/// ballot's Prepare, or for a NotAccepted.
template <class T, PaxosState State>
void SequencePaxos<T, State>::yield_to(const Ballot& elected) {
  if (on(Optimization::explicit_rejection) || !leading_ || elected <= leader_.ballot) return;
  PAXO_LINE(lines_, "lead.yield", "{} > {}", elected, leader_.ballot);
  note(Rule::B4, "{s} steps down: its election has picked the higher ballot {0}",
       {note_ballot("elected", elected), note_ballot("own ballot", leader_.ballot)});
  stirred_ = true;
  become_follower(Phase::recover);
  forget_ballot();
}

/// The promise of a ballot, own or not, is written before anything speaks of it.
template <class T, PaxosState State>
void SequencePaxos<T, State>::promise_to(const Ballot& ballot) {
  PaxosValues& values = edit();
  if (values.promised != ballot) {
    values.promised = ballot;
    storage_.commit();
  }
  promise_write_ = storage_.state.written();
  forget_ballot();
  absorb_durable();
}

/// What was known of the ballot before does not count for another one.
template <class T, PaxosState State>
void SequencePaxos<T, State>::forget_ballot() {
  durable_in_ballot_ = false;
  durable_length_ = 0;
  accepted_reported_ = 0;
  learned_decided_ = values().decided;
  sync_decided_ = false;
  answered_ = false;
  answer_due_ = answer_gap_ = false;
}

template <class T, PaxosState State>
void SequencePaxos<T, State>::become_follower(Phase phase) {
  leading_ = false;
  named_due_ = false;
  overtaken_ = false;
  overtaken_by_ = Ballot{};
  phase_ = phase;
  leader_ = LeaderState{};
  best_ = Promise<T>{};
  has_best_ = false;
  buffered_.clear();
  streams_.clear();
  promise_due_ = request_due_ = stranded_ = false;
}

template <class T, PaxosState State>
void SequencePaxos<T, State>::handle_prepare(ServerId from, const Prepare& m) {
  if (m.ballot.server != from || from == config_.pid) return;
  if (m.ballot < values().promised && on(Switch::P1_order)) return;
  const bool again = m.ballot == values().promised;
  const Ballot before = values().promised;
  become_follower(Phase::prepare);
  PAXO_LINE(lines_, "prepare.state", "");
  PAXO_LINE(lines_, "prepare.promise", "{} → {}", before, m.ballot);
  promise_to(m.ballot);
  ++session_.counter;
  PAXO_LINE(lines_, "prepare.session", "{}.{}", session_.incarnation, session_.counter);
  last_prepare_ = m;
  promise_due_ = true;
  note(Rule::P1,
       again    ? "{s} promises ballot {0} again, in a new session"
       : before ? "{s} promises ballot {0}; its previous promise was {1}"
                : "{s} promises ballot {0}",
       {note_ballot("promised", m.ballot), note_ballot("before", before), note_ballot("accepted", values().accepted),
        note_index("log length", storage_.log.length())});
}

/// P2: the suffix holds what the leader's log may lack; a snapshot stands for what is gone of it.
template <class T, PaxosState State>
void SequencePaxos<T, State>::send_promise() {
  const Prepare& m = last_prepare_;
  const LogIndex length = storage_.log.length();
  LogIndex from = length + 1;
  if (!on(Switch::P3_order) || PAXO_IF(lines_, "prepare.newer", values().accepted > m.accepted, "{} > {}",
                                       values().accepted, m.accepted))
    from = m.decided + 1;
  else if (PAXO_IF(lines_, "prepare.same", values().accepted == m.accepted, "{} = {}", values().accepted,
                   m.accepted))
    from = m.length + 1;
  if (from > length + 1) from = length + 1;
  SnapshotRef<T> snapshot;
  if (from <= storage_.log.trimmed_to()) {
    // Without a state: every member had decided what was trimmed, so only a late copy of a Prepare can ask for it, and its
    // leader has long adopted.
    if (has_state()) snapshot = storage_.snapshot;
    from = storage_.log.trimmed_to() + 1;
  }
  PAXO_LINE(lines_, "prepare.reply", "{}, {}\n{}, {}, length {}\n{}.{}", m.ballot, values().accepted, length,
            values().decided, length + 1 - from, session_.incarnation, session_.counter);
  send_to<Promise<T>>(ready_, m.ballot.server, m.ballot, session_, values().accepted, length, values().decided, from,
                      storage_.log.slice(from, length + 1), storage_.attempts.slice(from, length + 1),
                      stop_in(from, length + 1), std::move(snapshot), has_state());
}

/// Returns whether log a is more recent than log b (P3), and reports the ranking as the pseudo-code line
/// `line`.
template <class T, PaxosState State>
bool SequencePaxos<T, State>::better(const char* line, const Ballot& ballot_a, LogIndex length_a,
                                     const Ballot& ballot_b, LogIndex length_b) const {
  const bool by_ballot = std::pair(ballot_a, length_a) > std::pair(ballot_b, length_b);
  const bool by_length = std::pair(length_a, ballot_a) > std::pair(length_b, ballot_b);
  const bool ballot_first = PAXO_STEP(lines_, line, on(Switch::P3_order), by_ballot != by_length,
                                      "({}, {}), ({}, {})", ballot_a, length_a, ballot_b, length_b);
  return ballot_first ? by_ballot : by_length;
}

template <class T, PaxosState State>
void SequencePaxos<T, State>::handle_promise(ServerId from, const Promise<T>& m) {
  PAXO_LINE(lines_, "promise.on", "{}, {}\n{}, {}, length {}\n{}.{}", m.ballot, m.accepted, m.length, m.decided,
            m.suffix.size(), m.session.incarnation, m.session.counter);
  if (PAXO_IF(lines_, "promise.stale", !leading_ || m.ballot != leader_.ballot, "{}, {} ≠ {}", role_name(),
              m.ballot, leader_.ballot))
    return;
  Follower* follower = leader_.find(from);
  if (follower == nullptr) return;
  if (PAXO_IF(lines_, "promise.repeat", follower->promised && m.session <= follower->session, "")) {
    if (follower->stranded) follower->sync_due = true;  // The Trim that answered it was lost.
    return;
  }
  PAXO_LINE(lines_, "promise.keep", "{}", line_server(from));
  if (follower->has_accepted && m.accepted != leader_.ballot) {
    // It accepted in this ballot and has no record of that, so it has lost its disk: its acknowledgements are void.
    follower->has_accepted = false;
    follower->accepted = follower->durable_decided = 0;
  }
  follower->promised = true;
  follower->session = m.session;
  follower->accepted_ballot = m.accepted;
  follower->length = m.length;
  follower->decided_then = m.decided;
  follower->decided_known = m.decided;
  follower->takes_delta = m.takes_delta;
  follower->sync_decided_known = false;
  follower->prepare_due = false;
  follower->synced = follower->sync_answered = follower->stranded = false;
  if (PAXO_IF(lines_, "promise.late", phase_ == Phase::accept, "{}", phase_name(phase_))) {
    follower->sync_due = true;
    note(Rule::P4, "{s} sends AcceptSync to {0}: its Promise for ballot {1} arrived after the prepare phase",
         {note_server("follower", from), note_ballot("ballot", m.ballot), note_index("its log length", m.length)});
    return;
  }
  if (PAXO_IF(lines_, "promise.better",
              !has_best_ || better("promise.rank", m.accepted, m.length, best_.accepted, best_.length),
              has_best_ ? "" : "first")) {
    best_ = m;
    has_best_ = true;
  }
  const uint32_t promises = leader_.promises();
  note(Rule::P2, "{s} has {0} of the {1} promises it needs for ballot {2}",
       {note_count("promises", promises), note_count("needed", config_.prepare_quorum()),
        note_ballot("ballot", m.ballot), note_server("promised by", from)});
  (void)PAXO_IF(lines_, "promise.quorum", promises >= config_.prepare_quorum(), "{} ≥ {}", promises,
                config_.prepare_quorum());
  PAXO_LINE(lines_, "promise.adopt", "");
  adopt_if_promised();
}

/// The leader's own promise counts once it is durable.
template <class T, PaxosState State>
void SequencePaxos<T, State>::adopt_if_promised() {
  if (!leading_ || phase_ != Phase::prepare) return;
  PAXO_LINE(lines_, "adopt.on", "");
  const uint32_t promises = leader_.promises();
  if (PAXO_IF(lines_, "adopt.quorum", promises < config_.prepare_quorum(), "{} < {}", promises,
              config_.prepare_quorum()))
    return;
  if (!await_promise("adopt.wait")) return;
  // The rule acts on the quorum sizes, when the server starts.
  (void)PAXO_STEP(lines_, "adopt.intersect", on(Switch::P3_intersect),
                  promises + config_.accept_quorum() <= config_.members(), "{} + {} > {}", promises,
                  config_.accept_quorum(), config_.members());
  adopt();
}

/// P3: the best log of a quorum becomes the leader's, with its own ballot as accepted, in one write.
template <class T, PaxosState State>
void SequencePaxos<T, State>::adopt() {
  PaxosValues& values = edit();
  PAXO_LINE(lines_, "adopt.start", "");
  set_route({});
  leader_.base_ballot = values.accepted;
  const LogIndex own_length = storage_.log.length();
  if (PAXO_IF(lines_, "adopt.better",
              has_best_ && better("adopt.rank", best_.accepted, best_.length, values.accepted, own_length),
              "")) {
    leader_.base_ballot = best_.accepted;
    const LogIndex keep = best_.suffix_from - 1;
    const bool holds = (best_.snapshot || keep <= own_length) && keep >= values.decided;
    if (fact(holds, "an adopted log contains every decided entry") && (!best_.snapshot || install(best_.snapshot))) {
      cut(keep);
      append_run(best_.suffix, 0, best_.attempts, best_.stop);
    }
  }
  leader_.base_length = storage_.log.length();
  (void)PAXO_IF(lines_, "adopt.newer", leader_.base_ballot != values.accepted, "{} ≠ {}", leader_.base_ballot,
                values.accepted);
  PAXO_LINE(lines_, "adopt.suffix", "length {} → {}", own_length, leader_.base_length);
  leader_.chosen = values.decided;
  if (PAXO_STEP(lines_, "adopt.accepted", on(Switch::P3_accepted), true, "{} → {}", values.accepted,
                leader_.ballot))
    values.accepted = leader_.ballot;
  PAXO_LINE(lines_, "adopt.phase", "", leader_.base_ballot, leader_.base_length);
  phase_ = Phase::accept;
  note(Rule::P3,
       leader_.base_ballot        ? "{s} adopts the log accepted in ballot {1}, up to index {2}: a quorum promised ballot {0}"
       : leader_.base_length != 0 ? "{s} adopts the log up to index {2}: a quorum promised ballot {0}"
                                  : "{s} starts with an empty log: a quorum promised ballot {0}",
       {note_ballot("ballot", leader_.ballot), note_ballot("log accepted in", leader_.base_ballot),
        note_index("log length", leader_.base_length), note_count("promises", leader_.promises())});
  best_ = Promise<T>{};
  has_best_ = false;
  for (Follower& follower : leader_.followers) follower.sync_due = follower.promised;
  PAXO_LINE(lines_, "adopt.sync", "");
  const uint64_t ended = proposer_.ended();
  if (!on(Switch::F5_own)) proposer_.sync_decided(leader_.ballot);
  (void)PAXO_STEP(lines_, "adopt.futures", on(Switch::F5_own), proposer_.ended() != ended, "");
  learn_incarnations();
  for (const Forward<T>& forward : buffered_) append_forward(forward);
  buffered_.clear();
  append_own();
  PAXO_LINE(lines_, "adopt.append", "{} appended", storage_.log.length() - leader_.base_length);
  PAXO_LINE(lines_, "adopt.persist", "length {}, {}", storage_.log.length(), values.accepted);
  commit_log();
  count_acceptances();
}

/// A leader asks a server that lost touch to promise again; another server says what it has promised (P9, P10).
template <class T, PaxosState State>
void SequencePaxos<T, State>::handle_prepare_request(ServerId from, const PrepareRequest& m) {
  PAXO_LINE(lines_, "request.on", "{}", m.promised);
  if (PAXO_IF(lines_, "request.follower", !leading_ || m.promised > leader_.ballot, "{}, {} > {}",
              role_name(), m.promised, leader_.ballot))
    return;
  Follower* follower = leader_.find(from);
  if (follower == nullptr) return;
  follower->prepare_due = true;
  PAXO_LINE(lines_, "request.prepare", "{}", line_server(from));
  note(Rule::P10, "{s} answers {1}'s PrepareRequest with a Prepare for ballot {0}",
       {note_ballot("ballot", leader_.ballot), note_server("requested by", from)});
}

template <class T, PaxosState State>
void SequencePaxos<T, State>::reconnected(ServerId peer) {
  stirred_ = true;
  PAXO_LINE(lines_, "reconnect.on", "{}", line_server(peer));
  if (PAXO_IF(lines_, "reconnect.leader", leading_, "")) {
    if (Follower* follower = leader_.find(peer)) follower->prepare_due = true;
    return;
  }
  request_due_ = true;
  request_to_ = peer;
}

}  // namespace paxoscope::omnipaxos
