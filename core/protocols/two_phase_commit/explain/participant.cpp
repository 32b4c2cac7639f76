// Explains the reports of a participant in two-phase commit.
#include "two_phase_commit/explain/explainer.h"

namespace paxoscope::two_phase_commit {

void write_lines(const LineWriter& lines, const ParticipantRestarted& restart) {
  lines.run("restart.participant");
  lines.test("restart.prepared", restart.is_prepared);
}

// ---- Voting

void write_lines(const LineWriter& lines, const PrepareChecked& check) {
  lines.run("prepare.on", "{}, {}", {check.prepare.transaction, check.prepare.command});
  if (lines.test("prepare.committed", check.outcome == PrepareOutcome::ignore)) return;
  if (check.outcome == PrepareOutcome::repeat_yes) return;
  if (lines.test("prepare.aborted", check.outcome == PrepareOutcome::vote_no)) return;
  if (lines.test("prepare.locked", check.outcome == PrepareOutcome::wait_for_lock)) return;
  lines.run("prepare.lock", "{}", {check.prepare.transaction});
}

void write_notes(const NoteWriter& notes, const PrepareChecked& check) {
  const TransactionId transaction = check.prepare.transaction;
  if (check.outcome == PrepareOutcome::vote_no)
    add_note(notes, Rule::T1, "{s} has already aborted transaction {0}, so it votes No.", transaction);
  if (check.outcome == PrepareOutcome::wait_for_lock)
    add_note(notes, Rule::T4, "Transaction {0} must wait at {s}, where an earlier one holds the lock.",
             transaction);
  if (check.outcome == PrepareOutcome::vote_yes)
    add_note(notes, Rule::T1, "{s} prepares transaction {0} and votes Yes. It gives up its right to abort.",
             transaction);
}

void write_lines(const LineWriter& lines, const YesSent& sent) {
  lines.step("prepare.persist", Switch::T1_durable, sent.has_unwritten_changes);
  lines.run("prepare.yes", "{}", {sent.transaction});
}

// ---- The outcome

void write_lines(const LineWriter& lines, const OutcomeReceived& outcome) {
  lines.run(outcome.committed ? "outcome.commit" : "outcome.abort", "{}", {outcome.transaction});
  lines.test(outcome.committed ? "outcome.commit-prepared" : "outcome.abort-prepared", outcome.is_prepared);
}

void write_notes(const NoteWriter& notes, const OutcomeReceived& outcome) {
  if (!outcome.is_prepared) return;
  add_note(notes, Rule::T1,
           outcome.committed ? "{s} learns that transaction {0} has committed, and releases its lock."
                             : "{s} learns that transaction {0} has aborted, and releases its lock.",
           outcome.transaction);
}

void write_lines(const LineWriter& lines, const CommitSenderChecked& sender) {
  lines.test("outcome.done", sender.is_coordinator, "{}", {line_server(sender.from)});
}

// ---- Cooperative termination

void write_lines(const LineWriter& lines, const OutcomeTimedOut& timeout) {
  lines.run("doubt.timeout", "{}", {timeout.transaction});
  if (lines.step("doubt.wait", Switch::T1_alone, true) && timeout.waiting_for_lock)
    lines.run("doubt.waiting", "{}", {timeout.waiting_for_lock->transaction});
}

void write_notes(const NoteWriter& notes, const OutcomeTimedOut& timeout) {
  if (!timeout.waiting_for_lock || notes.rules().is_disabled(Switch::T1_alone)) return;
  add_note(notes, Rule::T1, "Transaction {0} did not get the lock in time, so {s} aborts it and votes No.",
           timeout.waiting_for_lock->transaction);
}

void write_lines(const LineWriter& lines, const AskSent& ask) {
  lines.run("doubt.ask", "{}", {ask.transaction});
}

void write_notes(const NoteWriter& notes, const AskSent& ask) {
  add_note(notes, Rule::T4,
           "{s} is in doubt about transaction {0}, and asks the other servers for the outcome.",
           ask.transaction);
}

void write_lines(const LineWriter& lines, const ParticipantAsked& ask) {
  lines.run("ask.on", "{}", {ask.transaction});
  if (lines.test("ask.prepared", ask.answer == ParticipantAnswer::in_doubt)) return;
  const ParticipantAnswer with_rule = answer_as_participant(ask.state, ask.transaction, {});
  lines.guard("ask.unvoted", Switch::T4_first, with_rule == ParticipantAnswer::abort_unvoted);
  lines.run("ask.reply", "{}", {ask.answer == ParticipantAnswer::commit ? "Commit" : "Abort"});
}

void write_notes(const NoteWriter& notes, const ParticipantAsked& ask) {
  if (ask.answer == ParticipantAnswer::in_doubt)
    add_note(notes, Rule::T4, "{s} is in doubt about transaction {0} too, so it cannot help.",
             ask.transaction);
  else if (ask.answer == ParticipantAnswer::abort_unvoted)
    add_note(notes, Rule::T4, "{s} has not voted Yes on transaction {0}, so it aborts and answers Abort.",
             ask.transaction);
  else if (ask.answer == answer_as_participant(ask.state, ask.transaction, {}))
    add_note(notes, Rule::T4, "{s} knows the outcome of transaction {0} and reports it.", ask.transaction);
}

void write_lines(const LineWriter& lines, const InDoubtReceived& reply) {
  lines.run("blocked.on", "{}, {}", {reply.transaction, line_server(reply.from)});
  if (reply.is_current && lines.test("blocked.all", reply.is_blocked, "{}", {line_servers(reply.in_doubt)}))
    lines.step("blocked.wait", Switch::T4_guess, true);
}

void write_notes(const NoteWriter& notes, const InDoubtReceived& reply) {
  if (!reply.is_blocked || notes.rules().is_disabled(Switch::T4_guess)) return;
  add_note(notes, Rule::T4,
           "Every participant is in doubt about transaction {0}, so {s} must wait for the coordinator.",
           reply.transaction);
}

}  // namespace paxoscope::two_phase_commit
