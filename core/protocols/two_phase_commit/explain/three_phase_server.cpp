// Explains the reports of three-phase commit.
#include "two_phase_commit/explain/explainer.h"

namespace paxoscope::two_phase_commit::three_phase {

/// The timeouts of `electing` and `collecting` are explained by ElectionEnded and TerminationChosen.
void write_lines(const LineWriter& lines, const TimedOut& timeout) {
  const Server& server = timeout.server;
  if (server.phase() == Phase::voting)
    lines.run("vote.timeout", "{}", {line_servers(server.config().participants() & ~server.yes_votes())});
  if (server.phase() == Phase::pre_committing) {
    lines.run("ack.timeout", "{}", {line_servers(server.awaited())});
    lines.step("ack.crashed", Switch::N2_timeout, true);
  }
  if (server.phase() == Phase::following) lines.run("elect.start");
  if (server.phase() == Phase::recovering) lines.run("recover.timeout");
}

void write_notes(const NoteWriter& notes, const TimedOut& timeout) {
  if (timeout.server.phase() != Phase::voting) return;
  add_note(notes, Rule::N1, "{s} aborts transaction {0} because it timed out waiting for a vote.",
           timeout.server.site().state().length());
}

// ---- Voting

void write_lines(const LineWriter& lines, const TransactionStarted& start) {
  write_lines(lines,
              two_phase_commit::TransactionStarted{start.transaction, start.command, start.participants});
}

void write_notes(const NoteWriter& notes, const TransactionStarted& start) {
  if (start.participants == 0) return;
  add_note(notes, Rule::N1, "{s} starts transaction {0} and asks every participant to vote.",
           start.transaction);
}

void write_lines(const LineWriter& lines, const VoteChosen& choice) {
  lines.run("prepare.on", "{}, {}", {choice.prepare.transaction, choice.prepare.command});
  if (lines.test("prepare.repeated", choice.vote == Vote::none)) return;
  lines.test("prepare.refuse", choice.vote == Vote::no);
}

void write_lines(const LineWriter& lines, const YesSent& sent) {
  lines.run("prepare.lock", "{}", {sent.transaction});
  lines.step("prepare.persist", Switch::N1_durable, sent.has_unwritten_changes);
  lines.run("prepare.yes", "{}", {sent.transaction});
}

void write_notes(const NoteWriter& notes, const YesSent& sent) {
  add_note(notes, Rule::N1, "{s} prepares transaction {0} and votes Yes. It is now in doubt.",
           sent.transaction);
}

void write_lines(const LineWriter& lines, const VoteReceived& vote) {
  lines.run("vote.on", "{}, {}", {vote.transaction, line_server(vote.from)});
  if (lines.test("vote.stale", !vote.is_current)) return;
  lines.test("vote.no", !vote.is_yes);
}

void write_notes(const NoteWriter& notes, const VoteReceived& vote) {
  if (!vote.is_current || vote.is_yes) return;
  add_note(notes, Rule::N1, "{s} aborts transaction {0} because a participant voted No.", vote.transaction);
}

void write_lines(const LineWriter& lines, const VotesCounted& count) {
  lines.run("vote.add", "{}", {line_servers(count.yes_votes)});
  // Without the rule, the coordinator still waits for a majority, and the pseudo-code has no line for that.
  if (!count.pre_commits && lines.rules().is_disabled(Switch::N1_all)) return;
  lines.guard("vote.all", Switch::N1_all, !may_pre_commit(count.yes_votes, count.config, {}), "{}",
              {line_servers(count.config.participants() & ~count.yes_votes)});
  if (count.pre_commits) lines.run("vote.done");
}

// ---- Pre-commit

void write_lines(const LineWriter& lines, const PreCommitSent& sent) {
  lines.run("round.send", "{}", {line_servers(sent.receivers)});
}

void write_notes(const NoteWriter& notes, const PreCommitSent& sent) {
  add_note(notes, Rule::N2,
           "{s} sends PreCommit for transaction {0}, so that nobody is in doubt when it commits.",
           sent.transaction);
}

void write_lines(const LineWriter& lines, const PreCommitReceived& received) {
  lines.run("precommit.on", "{}", {received.transaction});
  if (!lines.test("precommit.stale", received.is_ignored)) lines.run("precommit.ack");
}

void write_notes(const NoteWriter& notes, const PreCommitReceived& received) {
  if (received.is_ignored) return;
  add_note(notes, Rule::N2, "{s} learns that every participant has voted Yes on transaction {0}.",
           received.transaction);
}

void write_lines(const LineWriter& lines, const AckReceived& ack) {
  lines.run("ack.on", "{}, {}", {ack.transaction, line_server(ack.from)});
  if (lines.test("ack.stale", !ack.is_current)) return;
  lines.run("ack.count", "{}", {line_servers(ack.awaited)});
  lines.guard("ack.all", Switch::N2_acks, !has_enough_acks(ack.awaited, {}), "{}",
              {line_servers(ack.awaited)});
  if (ack.commits) lines.run("ack.commit");
}

// ---- The outcome

void write_lines(const LineWriter& lines, const OutcomeDecided& outcome) {
  lines.run("decide.send", "{}", {outcome.committed ? "Commit" : "Abort"});
}

void write_lines(const LineWriter& lines, const OutcomeReceived& outcome) {
  lines.run("outcome.on", "{}", {outcome.transaction});
  if (lines.test("outcome.prepared", outcome.is_prepared)) return;
  lines.test("outcome.unvoted", outcome.aborts_unvoted);
}

void write_lines(const LineWriter& lines, const TransactionFinished& finish) {
  lines.run(finish.committed ? "finish.commit" : "finish.abort", "{}", {finish.transaction});
  lines.run("finish.release");
}

// ---- The termination protocol

void write_lines(const LineWriter& lines, const AskSent& ask) {
  lines.run("ask.send", "{}", {ask.transaction});
}

void write_notes(const NoteWriter& notes, const AskSent& ask) {
  add_note(notes, ask.is_recovering ? Rule::N5 : Rule::N3,
           "{s} asks the other servers for the outcome of transaction {0}.", ask.transaction);
}

void write_lines(const LineWriter& lines, const StateRequested& request) {
  const StateReply reply = request.reply;
  lines.run("report.on", "{}", {request.transaction});
  lines.test("report.unvoted", request.aborts_unvoted);
  if (lines.test("report.outcome", reply == StateReply::commit || reply == StateReply::abort)) return;
  if (lines.test("report.recovering", reply == StateReply::recovering)) return;
  lines.test("report.state", reply == StateReply::pre_committed);
}

void write_lines(const LineWriter& lines, const StateReceived& state) {
  lines.run("state.on", "{}, {}", {state.transaction, line_server(state.from)});
  lines.test("state.electing", state.is_electing);
  if (lines.test("state.stale", !state.is_collecting)) return;
  lines.test("state.adopt", state.is_pre_committed);
  lines.run("state.count", "{}", {line_servers(state.awaited)});
}

void write_lines(const LineWriter& lines, const ElectionEnded& election) {
  const bool must_defer = !becomes_backup(lines.self(), election.operational, {});
  const ServerSet lower = servers_below(lines.self(), election.operational);
  lines.run("elect.end", "{}", {line_servers(election.operational)});
  if (lines.guard("elect.lower", Switch::N3_lowest, must_defer, "{}", {line_servers(lower)})) return;
  lines.step("elect.win", Switch::N3_elect, true);
}

void write_notes(const NoteWriter& notes, const ElectionEnded& election) {
  if (!election.takes_over) return;
  add_note(notes, Rule::N3, "{s} takes over transaction {0} as the backup coordinator.",
           election.transaction);
}

void write_lines(const LineWriter& lines, const TerminationChosen& choice) {
  const Termination with_rules = choose_termination(choice.is_any_pre_committed, choice.operational, {});
  lines.run("rule.on");
  lines.guard("rule.any", Switch::N4_commit, with_rules != Termination::abort);
  if (choice.termination == Termination::abort) return lines.run("rule.abort");
  lines.guard("rule.others", Switch::N4_precommit, with_rules == Termination::pre_commit, "{}",
              {line_servers(choice.operational)});
  if (choice.termination == Termination::commit) lines.run("rule.commit");
}

void write_notes(const NoteWriter& notes, const TerminationChosen& choice) {
  add_note(notes, Rule::N4,
           choice.termination == Termination::abort
               ? "{s} ends transaction {0} by aborting it."
               : "A server is pre-committed, so {s} must commit transaction {0}.",
           choice.transaction);
}

// ---- Recovery

void write_lines(const LineWriter& lines, const Restarted& restart) {
  lines.run("restart.on");
  if (lines.test("restart.prepared", restart.state.prepared))
    lines.step("restart.passive", Switch::N5_passive, true, "{}", {restart.state.length()});
}

void write_notes(const NoteWriter& notes, const Restarted& restart) {
  if (!restart.state.prepared || notes.rules().is_disabled(Switch::N5_passive)) return;
  add_note(notes, Rule::N5,
           "{s} may have missed the decision on transaction {0}, so it must be told the outcome.",
           restart.state.length());
}

void write_lines(const LineWriter& lines, const RecoveringReceived& reply) {
  lines.run("recover.on", "{}, {}", {reply.transaction, line_server(reply.from)});
  if (lines.test("recover.stale", !reply.is_current)) return;
  lines.run("recover.count", "{}", {line_servers(reply.awaited)});
  lines.guard("recover.all", Switch::N5_all, !may_abort_after_restart(reply.awaited, {}), "{}",
              {line_servers(reply.awaited)});
  if (reply.aborts) lines.run("recover.abort");
}

void write_notes(const NoteWriter& notes, const RecoveringReceived& reply) {
  if (!reply.aborts) return;
  add_note(notes, Rule::N5, "{s} concludes that no server has decided transaction {0}, and aborts it.",
           reply.transaction);
}

}  // namespace paxoscope::two_phase_commit::three_phase
