// Explains the reports of the acceptor and of the disk.
#include "paxos/explain/explainer.h"

namespace paxoscope::paxos::detail {

void write_lines(const LineWriter& lines, const AcceptorRestarted& restart) {
  const Values& stable = restart.stable;
  lines.run("start.on", "\n{}\n{}, {}",
            {stable.promised, stable.accepted, value_or_none(stable.accepted, stable.value)});
}

// ---- Phase 1

void write_lines(const LineWriter& lines, const PrepareChecked& check) {
  const bool is_lower = check_prepare(check.ballot, check.own, {}) == PrepareOutcome::reject;
  lines.run("prepare.on", "{}", {check.ballot});
  lines.guard("prepare.lower", Switch::S2_lower, is_lower, "{} < {}", {check.ballot, check.own.promised});
  if (check.outcome == PrepareOutcome::reject || lines.rules().has(Optimization::ballot_retransmission))
    return;
  lines.test("prepare.equal", check.outcome == PrepareOutcome::ignore_duplicate, "",
             {is_same_ballot(check.own.promised, check.ballot)});
}

void write_lines(const LineWriter& lines, const PromiseSent& sent) {
  const Promise& promise = sent.promise;
  const Ballot correct = reported_ballot(sent.before, {});
  lines.run("prepare.promise", "{} → {}", {sent.before.promised, promise.ballot});
  lines.step("prepare.report", Switch::S3_two, promise.accepted != correct, "{}", {correct});
  lines.step("prepare.persist", Switch::S2_durable, sent.has_unwritten_changes, "{}", {promise.ballot});
  lines.run("prepare.reply", "{}, {}, {}",
            {promise.ballot, promise.accepted, value_or_none(sent.before.accepted, promise.value)});
}

void write_notes(const NoteWriter& notes, const PromiseSent& sent) {
  if (sent.promise.ballot == sent.before.promised) return;
  notes.add(Rule::S2, "{s} promises ballot {0}: it will reject every lower ballot",
            {note_ballot("ballot", sent.promise.ballot)});
}

// ---- Phase 2

void write_lines(const LineWriter& lines, const AcceptChecked& check) {
  const Ballot& ballot = check.accept.ballot;
  const AcceptorBallots& own = check.own;
  const bool is_lower = check_accept(ballot, own, {}) == AcceptOutcome::reject;
  lines.run("accept.on", "{}, {}", {ballot, check.accept.value});
  lines.guard("accept.lower", Switch::S4_lower, is_lower, "{} < {}", {ballot, own.promised});
  if (ballot == own.promised)
    lines.step("accept.equal", Switch::S4_equal, true, "{} = {}", {ballot, own.promised});
  if (check.outcome == AcceptOutcome::reject || lines.rules().has(Optimization::accept_promises)) return;

  const AcceptOutcome with_rule = check_accept(ballot, own, lines.rules().with(Switch::S4_raise));
  lines.guard("accept.older", Switch::S4_raise, with_rule == AcceptOutcome::accept_but_keep_higher, "{} < {}",
              {ballot, own.accepted, value_or_none(own.accepted, check.accepted_value)});
}

void write_lines(const LineWriter& lines, const ProposalAccepted& proposal) {
  const Values& before = proposal.before;
  const Accept& accept = proposal.accept;
  lines.run("accept.store", "{} → {}\n{} → {}",
            {before.accepted, accept.ballot, value_or_none(before.accepted, before.value), accept.value});
  if (!lines.rules().has(Optimization::accept_promises)) return;
  const Ballot raised = promise_after_accepting(accept.ballot, before.promised, {});
  lines.step("accept.raise", Switch::S4_raise, raised != before.promised, "{} → {}",
             {before.promised, raised});
}

void write_notes(const NoteWriter& notes, const ProposalAccepted& proposal) {
  notes.add(Rule::S4, "{s} accepts the value proposed in ballot {0}",
            {note_ballot("ballot", proposal.accept.ballot)});
}

void write_lines(const LineWriter& lines, const AcceptedSent& sent) {
  lines.step("accept.persist", Switch::S4_durable, sent.has_unwritten_changes);
  lines.run("accept.reply", "{}, {}\n{}",
            {sent.accepted.ballot, sent.accepted.value, line_servers(sent.recipients)});
}

// ---- Outdated requests and the disk

void write_lines(const LineWriter& lines, const RequestRejected& rejection) {
  if (lines.rules().has(Optimization::refusal_replies)) return;
  lines.run("reject.on", "{}", {rejection.ballot});
  lines.test("reject.silent", !rejection.sends_refusal, "{} < {}",
             {rejection.rejections, kRejectionsPerRefusal});
}

void write_lines(const LineWriter& lines, const WriteCompleted& completed) {
  lines.run("disk.on", "write {}", {completed.write});
}

}  // namespace paxoscope::paxos::detail
