// Explains the reports of two-phase commit's coordinator.
#include "two_phase_commit/explain/explainer.h"

namespace paxoscope::two_phase_commit {

void write_lines(const LineWriter& lines, const CoordinatorRestarted& restart) {
  lines.run("restart.coordinator");
  lines.test("restart.running", restart.state.prepared);
  lines.test("restart.record", restart.state.commit_record != 0);
}

void write_notes(const NoteWriter& notes, const CoordinatorRestarted& restart) {
  if (!restart.state.prepared) return;
  add_note(notes, Rule::T3, "{s} finds no commit record for transaction {0}, so the transaction has aborted.",
           restart.state.length());
}

// ---- Voting

void write_lines(const LineWriter& lines, const TransactionStarted& start) {
  lines.run("begin.next", "{}\n{}, {}", {start.transaction, start.transaction, start.command});
  if (lines.test("begin.alone", start.participants == 0)) return;
  lines.run("begin.prepare", "{}", {line_servers(start.participants)});
}

void write_notes(const NoteWriter& notes, const TransactionStarted& start) {
  if (start.participants == 0) return;
  add_note(notes, Rule::T2, "{s} starts transaction {0} and asks every participant to vote.",
           start.transaction);
}

void write_lines(const LineWriter& lines, const YesReceived& yes) {
  lines.run("yes.on", "{}, {}", {yes.transaction, line_server(yes.from)});
  if (lines.test("yes.stale", !yes.is_current)) return;
  lines.run("yes.add", "{}", {line_servers(yes.yes_votes)});
  const bool must_wait = !may_commit(yes.yes_votes, yes.config, {});
  const LineValue missing = line_servers(yes.config.participants() & ~yes.yes_votes);
  if (lines.rules().has(Switch::T2_all))
    lines.test("yes.all", must_wait, "{}", {missing});
  else
    lines.step("yes.all", Switch::T2_all, yes.commits && must_wait, "{}", {missing});
  if (yes.commits) lines.run("commit.record", "{}", {yes.transaction});
}

void write_notes(const NoteWriter& notes, const YesReceived& yes) {
  if (!yes.commits) return;
  add_note(notes, Rule::T2,
           "{s} has the votes that it needs, and writes the commit record of transaction {0}.",
           yes.transaction);
}

void write_lines(const LineWriter& lines, const NoReceived& no) {
  lines.run("abort.no", "{} from {}", {no.transaction, line_server(no.from)});
  if (no.aborts) lines.run("abort.send", "{}", {no.transaction});
}

void write_notes(const NoteWriter& notes, const NoReceived& no) {
  if (!no.aborts) return;
  add_note(notes, Rule::T2, "{s} aborts transaction {0} because a participant voted No.", no.transaction);
}

void write_lines(const LineWriter& lines, const VoteTimedOut& timeout) {
  lines.run("abort.timeout", "{}", {line_servers(timeout.yes_votes)});
  lines.run("abort.send", "{}", {timeout.transaction});
}

void write_notes(const NoteWriter& notes, const VoteTimedOut& timeout) {
  add_note(notes, Rule::T2, "{s} aborts transaction {0} because it timed out waiting for a vote.",
           timeout.transaction);
}

// ---- The commit record

void write_lines(const LineWriter& lines, const CommitSent& sent) {
  lines.step("commit.persist", Switch::T2_durable, sent.has_unwritten_changes, "{}", {sent.transaction});
  lines.run("commit.send", "{}", {line_servers(sent.receivers)});
}

void write_lines(const LineWriter& lines, const DoneReceived& done) {
  lines.run("done.on", "{}, {}", {done.transaction, line_server(done.from)});
  if (lines.test("done.stale", !done.is_current)) return;
  lines.run("done.add", "{}", {line_servers(done.acknowledged)});
  lines.guard("done.all", Switch::T3_done, !may_discard_commit_record(done.acknowledged, done.config, {}),
              "{}", {line_servers(done.config.participants() & ~done.acknowledged)});
  if (done.discards_record) lines.run("done.forget", "{} → none", {done.transaction});
}

void write_notes(const NoteWriter& notes, const DoneReceived& done) {
  if (!done.discards_record) return;
  add_note(notes, Rule::T3, "{s} discards the commit record of transaction {0}.", done.transaction);
}

void write_lines(const LineWriter& lines, const DoneTimedOut&) {
  lines.run("done.resend");
}

void write_notes(const NoteWriter& notes, const DoneTimedOut& timeout) {
  add_note(notes, Rule::T3,
           "{s} resends Commit for transaction {0} because a participant has not replied Done.",
           timeout.transaction);
}

void write_lines(const LineWriter& lines, const CoordinatorAsked& ask) {
  lines.run("presume.on", "{}", {ask.transaction});
  if (lines.test("presume.commit", ask.answer == CoordinatorAnswer::commit)) return;
  lines.test("presume.abort", ask.answer == CoordinatorAnswer::abort);
}

void write_notes(const NoteWriter& notes, const CoordinatorAsked& ask) {
  if (ask.answer == CoordinatorAnswer::commit)
    add_note(notes, Rule::T3, "{s} has a commit record for transaction {0}, so it answers Commit.",
             ask.transaction);
  if (ask.answer == CoordinatorAnswer::abort)
    add_note(notes, Rule::T3, "{s} has no commit record for transaction {0}, so it answers Abort.",
             ask.transaction);
}

}  // namespace paxoscope::two_phase_commit
