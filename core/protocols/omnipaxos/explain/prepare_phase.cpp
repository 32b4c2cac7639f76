// Explains the reports of the prepare phase and of recovery.
#include "omnipaxos/explain/explainer.h"

namespace paxoscope::omnipaxos::detail {
namespace {

void write_ranking(const LineWriter& lines, const char* id, const LogSummary& a, const LogSummary& b) {
  const bool matters = is_more_up_to_date(a, b, lines.rules()) != is_more_up_to_date(a, b, {});
  lines.step(id, Switch::P3_order, matters, "({}, {}), ({}, {})",
             {a.accepted, a.length, b.accepted, b.length});
}

}  // namespace

const char* role_name(ServerRole role) {
  return role == ServerRole::leader ? "leader" : "follower";
}

const char* describe(Invariant invariant) {
  switch (invariant) {
    case Invariant::adopted_log_has_decided_entries:
      return "an adopted log contains every decided entry";
    case Invariant::sync_index_within_leader_log:
      return "a follower's log matches its leader's up to the sync index";
    case Invariant::accept_sync_leaves_no_gap:
      return "an AcceptSync leaves no gap in the log";
    case Invariant::accept_sync_keeps_decided_entries:
      return "an AcceptSync never truncates a decided entry";
    case Invariant::delta_starts_at_decided_index:
      return "a delta snapshot starts at the decided index given in the Promise";
    case Invariant::stop_sign_is_last:
      return "no entry follows a stop-sign";
    case Invariant::follower_log_is_prefix:
      return "a follower's log is a prefix of its leader's";
  }
  return "";
}

// ---- Becoming leader

void write_lines(const LineWriter& lines, const ElectedHandled& election) {
  const ElectedInputs& in = election.inputs;
  lines.run("lead.on", "{}", {in.elected});
  if (lines.test("lead.other", election.outcome != ElectedOutcome::lead, "{} ≠ {}, {} ≤ {}",
                 {line_server(in.elected.server), line_server(in.self), in.elected, in.promised})) {
    if (election.outcome == ElectedOutcome::step_down)
      lines.run("lead.yield", "{} > {}", {in.elected, in.state.ballot});
    return;
  }
  lines.run("lead.state");
  lines.run("lead.promise", "{} → {}", {in.promised, in.elected});
  lines.run("lead.adopt");
}

void write_notes(const NoteWriter& notes, const ElectedHandled& election) {
  const ElectedInputs& in = election.inputs;
  if (election.outcome == ElectedOutcome::lead)
    notes.add(
        Rule::P1, "{s} becomes leader with ballot {0} and sends Prepare",
        {note_ballot("promised", in.elected), note_ballot("accepted", election.log.accepted),
         note_index("log length", election.log.length), note_index("decided index", election.log.decided)});
  if (election.outcome == ElectedOutcome::step_down)
    notes.add(Rule::B4, "{s} steps down: its election has picked the higher ballot {0}",
              {note_ballot("elected", in.elected), note_ballot("own ballot", in.state.ballot)});
}

void write_lines(const LineWriter& lines, const DesignatedLeaderStarted& start) {
  lines.run("start.lead", "{}", {start.ballot});
}

void write_lines(const LineWriter& lines, const PromiseWriteChecked& write) {
  using Before = PromiseWriteChecked::Before;
  const char* id = write.before == Before::prepare   ? "lead.wait"
                   : write.before == Before::promise ? "prepare.wait"
                                                     : "adopt.wait";
  lines.step(id, Switch::P1_durable, !write.is_on_disk, write.is_on_disk ? "on disk" : "not yet");
}

void write_lines(const LineWriter& lines, const PrepareSent& sent) {
  lines.run("lead.prepare", "{}, {}\n{}, {}",
            {sent.ballot, sent.log.accepted, sent.log.length, sent.log.decided});
}

// ---- Promises

void write_lines(const LineWriter& lines, const BallotPromised& promise) {
  lines.run("prepare.state");
  lines.run("prepare.promise", "{} → {}", {promise.previous, promise.ballot});
  lines.run("prepare.session", "{}.{}", {promise.session.incarnation, promise.session.counter});
}

void write_notes(const NoteWriter& notes, const BallotPromised& promise) {
  notes.add(Rule::P1,
            promise.ballot == promise.previous ? "{s} promises ballot {0} again, in a new session"
            : promise.previous                 ? "{s} promises ballot {0}; its previous promise was {1}"
                                               : "{s} promises ballot {0}",
            {note_ballot("promised", promise.ballot), note_ballot("before", promise.previous),
             note_ballot("accepted", promise.log.accepted), note_index("log length", promise.log.length)});
}

void write_lines(const LineWriter& lines, const PromiseSent& sent) {
  const LogSummary& log = sent.log;
  if (lines.rules().has(Switch::P3_order) && !lines.test("prepare.newer", sent.own_ballot == LogBallot::newer,
                                                         "{} > {}", {log.accepted, sent.prepare.accepted}))
    lines.test("prepare.same", sent.own_ballot == LogBallot::same, "{} = {}",
               {log.accepted, sent.prepare.accepted});
  lines.run("prepare.reply", "{}, {}\n{}, {}, length {}\n{}.{}",
            {sent.prepare.ballot, log.accepted, log.length, log.decided, sent.suffix_length,
             sent.session.incarnation, sent.session.counter});
}

void write_lines(const LineWriter& lines, const PromiseReceived& promise) {
  lines.run("promise.on", "{}, {}\n{}, {}, length {}\n{}.{}",
            {promise.ballot, promise.log.accepted, promise.log.length, promise.log.decided,
             promise.suffix_length, promise.session.incarnation, promise.session.counter});
  lines.test("promise.stale", !promise.is_current, "{}, {} ≠ {}",
             {role_name(promise.state.role), promise.ballot, promise.state.ballot});
}

void write_lines(const LineWriter& lines, const PromiseHandled& promise) {
  const PromiseInputs& in = promise.inputs;
  if (lines.test("promise.repeat", promise.outcome == PromiseOutcome::duplicate)) return;
  lines.run("promise.keep", "{}", {line_server(promise.from)});
  if (lines.test("promise.late", promise.outcome == PromiseOutcome::late, "{}", {phase_name(in.phase)}))
    return;
  if (in.best_log) write_ranking(lines, "promise.rank", in.log, *in.best_log);
  lines.test("promise.better", promise.outcome == PromiseOutcome::best_so_far, in.best_log ? "" : "first");
  lines.test("promise.quorum", promise.promises >= promise.quorum, "{} ≥ {}",
             {promise.promises, promise.quorum});
  lines.run("promise.adopt");
}

void write_notes(const NoteWriter& notes, const PromiseHandled& promise) {
  if (promise.outcome == PromiseOutcome::late)
    notes.add(Rule::P4,
              "{s} sends AcceptSync to {0}: its Promise for ballot {1} arrived after the prepare phase",
              {note_server("follower", promise.from), note_ballot("ballot", promise.ballot),
               note_index("its log length", promise.inputs.log.length)});
  else if (promise.outcome != PromiseOutcome::duplicate)
    notes.add(Rule::P2, "{s} has {0} of the {1} promises it needs for ballot {2}",
              {note_count("promises", promise.promises), note_count("needed", promise.quorum),
               note_ballot("ballot", promise.ballot), note_server("promised by", promise.from)});
}

// ---- Adopting a log

void write_lines(const LineWriter& lines, const PromisesCounted& count) {
  lines.run("adopt.on");
  lines.test("adopt.quorum", !count.has_quorum, "{} < {}", {count.promises, count.quorum});
}

void write_lines(const LineWriter& lines, const LogSelected& selection) {
  // This rule acts when the server starts, by refusing quorum sizes that need not intersect.
  lines.step("adopt.intersect", Switch::P3_intersect,
             selection.promises + selection.write_quorum <= selection.members, "{} + {} > {}",
             {selection.promises, selection.write_quorum, selection.members});
  lines.run("adopt.start");
  if (selection.best_promise) write_ranking(lines, "adopt.rank", *selection.best_promise, selection.own);
  lines.test("adopt.better", selection.takes_promise);
}

void write_lines(const LineWriter& lines, const LogAdopted& adoption) {
  const LeaderProgress& leader = adoption.leader;
  const LogSummary& previous = adoption.previous;
  lines.test("adopt.newer", leader.base_ballot != previous.accepted, "{} ≠ {}",
             {leader.base_ballot, previous.accepted});
  lines.run("adopt.suffix", "length {} → {}", {previous.length, leader.base_length});
  lines.step("adopt.accepted", Switch::P3_accepted, true, "{} → {}", {previous.accepted, leader.ballot});
  lines.run("adopt.phase", "", {leader.base_ballot, leader.base_length});
  lines.run("adopt.sync");
}

void write_notes(const NoteWriter& notes, const LogAdopted& adoption) {
  const LeaderProgress& leader = adoption.leader;
  notes.add(Rule::P3,
            leader.base_ballot
                ? "{s} adopts the log accepted in ballot {1}, up to index {2}: a quorum promised ballot {0}"
            : leader.base_length != 0 ? "{s} adopts the log up to index {2}: a quorum promised ballot {0}"
                                      : "{s} starts with an empty log: a quorum promised ballot {0}",
            {note_ballot("ballot", leader.ballot), note_ballot("log accepted in", leader.base_ballot),
             note_index("log length", leader.base_length), note_count("promises", leader.promises())});
}

void write_lines(const LineWriter& lines, const AdoptionCheckedFutures& futures) {
  lines.step("adopt.futures", Switch::F5_own, futures.cancelled != 0);
}

void write_lines(const LineWriter& lines, const AcceptPhaseStarted& start) {
  lines.run("adopt.append", "{} appended", {start.log.length - start.adopted_length});
  lines.run("adopt.persist", "length {}, {}", {start.log.length, start.log.accepted});
}

// ---- Synchronization

void write_lines(const LineWriter& lines, const SyncIndexChosen& sync) {
  const SyncInputs& in = sync.inputs;
  const LogSummary& log = in.follower;
  lines.run("sync.on", "{}", {line_server(sync.follower)});
  lines.run("sync.promise", "{}, {}, {}", {log.accepted, log.length, log.decided});
  if (lines.rules().has(Optimization::resumed_sync) &&
      lines.test("sync.current", sync.choice.reason == SyncCase::leader_ballot, "{} = {}",
                 {log.accepted, in.leader_ballot}))
    return;
  if (!lines.test("sync.adopted", sync.choice.reason == SyncCase::adopted_ballot, "{} = {}",
                  {log.accepted, in.adopted_ballot}))
    return;
  const LogIndex with_rule = choose_sync_index(in, lines.rules().with(Switch::P4_atmost)).index;
  lines.step("sync.clip", Switch::P4_atmost, with_rule != sync.choice.index, "{}, {}",
             {log.length, in.adopted_length});
}

void write_lines(const LineWriter& lines, const SyncSourceChosen& source) {
  lines.test("sync.snapshot", source.has_snapshot);
  lines.test("sync.trimmed", source.is_stranded, "{} < {}", {source.sync_index, source.trimmed_to});
}

void write_notes(const NoteWriter& notes, const SyncSourceChosen& source) {
  if (!source.is_stranded) return;
  notes.add(Rule::P4, "{s} cannot synchronize {0}: {0} has lost entries that were trimmed without a snapshot",
            {note_server("follower", source.follower), note_index("trimmed up to", source.trimmed_to)});
}

void write_lines(const LineWriter& lines, const AcceptSyncSent& sent) {
  lines.run("sync.send", "{}\nlength {}, {}\n{}.{}, {}, {}",
            {sent.ballot, sent.suffix.count, sent.suffix.from - 1, sent.session.incarnation,
             sent.session.counter, sent.decision.index, sent.decision.sync_decided});
}

void write_lines(const LineWriter& lines, const AcceptSyncReceived& sync) {
  const AcceptSyncInputs& in = sync.inputs;
  const auto with = [&](Switch rule) { return check_accept_sync(in, lines.rules().with(rule)); };
  lines.run("accept-sync.on", "{}, length {}, {}\n{}.{}, {}, {}",
            {in.ballot, sync.suffix_length, in.sync_index, in.session.incarnation, in.session.counter,
             sync.decision.index, sync.decision.sync_decided});
  if (lines.test("accept-sync.ballot", sync.outcome == AcceptSyncOutcome::other_ballot, "{} ≠ {}",
                 {in.ballot, in.promised}))
    return;
  if (lines.guard(
          "accept-sync.session", Switch::P5_session,
          with(Switch::P5_session) == AcceptSyncOutcome::old_session, "{}.{} ≠ {}.{}",
          {in.session.incarnation, in.session.counter, in.own_session.incarnation, in.own_session.counter}))
    return;
  lines.guard("accept-sync.phase", Switch::P5_phase, with(Switch::P5_phase) == AcceptSyncOutcome::duplicate,
              "{}", {phase_name(in.phase)});
  if (sync.outcome == AcceptSyncOutcome::apply) lines.test("accept-sync.snapshot", in.has_snapshot);
}

void write_lines(const LineWriter& lines, const LogSynchronized& sync) {
  lines.run("accept-sync.log", "length {} → {}",
            {sync.previous.length, sync.suffix.from - 1 + sync.suffix.count});
  lines.run("accept-sync.accepted", "{} → {}", {sync.previous.accepted, sync.ballot});
  lines.step("accept-sync.decided", Switch::P5_decided, sync.leader_decided < sync.previous.decided, "{}, {}",
             {sync.previous.decided, sync.leader_decided});
}

void write_notes(const NoteWriter& notes, const LogSynchronized& sync) {
  const LogIndex sync_index = sync.suffix.from - 1;
  notes.add(
      Rule::P5,
      sync.has_snapshot ? "{s} synchronizes its log in ballot {0}: it installs a snapshot up to index {1} "
                          "and extends the log by {2}"
      : sync.suffix.count == 0
          ? "{s} synchronizes its log in ballot {0}: the AcceptSync adds nothing after index {1}"
          : "{s} synchronizes its log in ballot {0}: it keeps the entries up to index {1} and appends {2} "
            "more",
      {note_ballot("accepted", sync.ballot), note_index("sync index", sync_index),
       note_count("appended", sync.suffix.count), note_index("log length", sync_index + sync.suffix.count)});
}

void write_lines(const LineWriter& lines, const SyncCheckedFutures& futures) {
  if (lines.step("accept-sync.futures", Switch::F5_sync, futures.cancelled != 0))
    lines.step("accept-sync.field", Switch::F5_field, futures.cancelled != 0, "{}", {futures.leader_decided});
  lines.run("accept-sync.persist");
}

// ---- Recovery

void write_lines(const LineWriter& lines, const Restarted& restart) {
  lines.run("restart.incarnation", "{} → {}", {restart.incarnation - 1, restart.incarnation});
  lines.step("restart.session", Switch::P2_incarnation, true, "{}.0", {restart.incarnation});
  lines.run("restart.state");
  lines.run("restart.request", "{}", {restart.promised});
}

void write_lines(const LineWriter& lines, const Reconnected& link) {
  lines.run("reconnect.on", "{}", {line_server(link.peer)});
  lines.test("reconnect.leader", link.role == ServerRole::leader);
}

void write_lines(const LineWriter& lines, const PrepareRequestHandled& request) {
  lines.run("request.on", "{}", {request.promised});
  lines.test("request.follower", request.is_ignored, "{}, {} > {}",
             {role_name(request.state.role), request.promised, request.state.ballot});
  if (request.is_answered) lines.run("request.prepare", "{}", {line_server(request.from)});
}

void write_notes(const NoteWriter& notes, const PrepareRequestHandled& request) {
  if (!request.is_answered) return;
  notes.add(Rule::P10, "{s} answers {1}'s PrepareRequest with a Prepare for ballot {0}",
            {note_ballot("ballot", request.state.ballot), note_server("requested by", request.from)});
}

void write_lines(const LineWriter& lines, const NotAcceptedHandled& handled) {
  const NotAccepted& rejection = handled.inputs.rejection;
  lines.run("not-accepted.on", "{}, {}", {rejection.promised, rejection.heard});
  if (lines.test("not-accepted.stale", handled.outcome == RejectionOutcome::stale, "{} ≤ {}",
                 {rejection.promised, handled.inputs.promised}))
    return;
  if (lines.test("not-accepted.heard", rejection.heard))
    lines.step("not-accepted.leave", Switch::P9_heard, true);
  else
    lines.step("not-accepted.raise", Switch::P9_refusal, true, "{}", {rejection.promised});
  lines.test("not-accepted.leader", handled.state.is_leader());
}

void write_notes(const NoteWriter& notes, const NotAcceptedHandled& handled) {
  if (handled.outcome == RejectionOutcome::stale || !handled.state.is_leader()) return;
  const NotAccepted& rejection = handled.inputs.rejection;
  notes.add(Rule::P9, "{s} steps down: {0} has promised the higher ballot {1}",
            {note_server("refused by", handled.from), note_ballot("its promise", rejection.promised),
             note_ballot("own ballot", handled.state.ballot),
             note_boolean("promised leader reachable", rejection.heard)});
}

}  // namespace paxoscope::omnipaxos::detail
