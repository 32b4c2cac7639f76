// Explains the reports of the shadow log, and of the way that a proposal takes to the leader's log.
#include "omnipaxos/explain/explainer.h"

namespace paxoscope::omnipaxos::detail {
namespace {

void write_mark(const LineWriter& lines, const char* id, const MarkChoice& choice) {
  lines.step(id, Switch::F8_mark, choice.mark > choice.first_unsettled, "{}", {choice.mark});
}

/// Returns whether the leader has refused the stop-sign.
bool write_stop_sign_check(const LineWriter& lines, const StopSignInputs& stop) {
  return stop.adds_members && lines.guard("refused.trimmed", Switch::C10_refuse, refuses_stop_sign(stop, {}));
}

}  // namespace

// ---- Own proposals

void write_lines(const LineWriter& lines, const ProposalReceived& proposal) {
  lines.run("propose.on", "{}", {*proposal.entry.command});
  lines.run("propose.shadow", "{}, {}\n{}",
            {line_server(lines.self()), proposal.incarnation, proposal.counter});
  lines.test("propose.pending", !proposal.can_append, "{}, {}\n{}",
             {role_name(proposal.role), phase_name(proposal.phase), proposal.is_log_stopped});
}

void write_lines(const LineWriter& lines, const OwnProposalAppended& appended) {
  lines.run("propose.ballot", "{}", {appended.ballot});
  write_mark(lines, "propose.mark", appended.mark);
  lines.run("propose.append", "index {}", {appended.index});
  lines.run("propose.persist");
}

void write_notes(const NoteWriter& notes, const OwnProposalAppended& appended) {
  notes.add(Rule::F1, "{s} appends its own proposal at index {0} in ballot {1}",
            {note_index("index", appended.index), note_ballot("ballot", appended.ballot)});
}

void write_lines(const LineWriter& lines, const PendingProposalsAppended& appended) {
  lines.run("pending.own", "{} pending\n{}", {appended.count, appended.ballot});
}

void write_notes(const NoteWriter& notes, const PendingProposalsAppended& appended) {
  notes.add(Rule::F1,
            appended.count == 1 ? "{s} appends its own proposal in ballot {1}"
                                : "{s} appends {0} of its own proposals in ballot {1}",
            {note_count("appended", appended.count), note_ballot("ballot", appended.ballot),
             note_index("log length", appended.length)});
}

void write_lines(const LineWriter& lines, const OwnStopSignChecked& stop) {
  write_stop_sign_check(lines, stop.inputs);
}

// ---- Forwarded proposals

void write_lines(const LineWriter& lines, const ForwardSent& sent) {
  const Destination& destination = sent.destination;
  const Route& route = sent.inputs.route;
  lines.run("pending.on", "{}", {sent.count});
  lines.run("pending.ballot", "{}", {destination.is_relayed ? route.ballot : destination.ballot});
  if (destination.is_route_outdated)
    lines.step("pending.newest", Switch::F9_newest, true, "\n{}", {sent.inputs.reported_ballot});
  lines.run("pending.tag");
  write_mark(lines, "pending.mark", sent.mark);
  lines.run("pending.message", "{}, {}, {}, {}\n{}",
            {destination.ballot, line_server(lines.self()), sent.first_counter, sent.mark.mark,
             *sent.first_entry.command});
  lines.test("pending.relayed", destination.is_relayed, "{}",
             {line_server(destination.is_relayed ? route.next : 0)});
}

void write_lines(const LineWriter& lines, const CandidateResent& resend) {
  lines.test("resend.relay", resend.has_relay);
}

void write_lines(const LineWriter& lines, const ForwardReceived& forward) {
  lines.run("forward.on", "{}, {}, {}, length {}",
            {forward.ballot, line_server(forward.proposer), forward.counter, forward.count});
  lines.test("forward.follower", forward.is_ignored, "{}, {} > {}",
             {role_name(forward.state.role), forward.ballot, forward.state.ballot});
}

void write_lines(const LineWriter& lines, const ForwardChecked& forward) {
  const ForwardInputs& in = forward.inputs;
  if (!lines.guard("forward.old", Switch::F1_tag, check_forward(in, {}) == ForwardOutcome::old_ballot,
                   "{} < {}", {in.ballot, in.leader_ballot}))
    lines.test("forward.buffer", forward.outcome == ForwardOutcome::buffer, "{}", {phase_name(in.phase)});
}

void write_notes(const NoteWriter& notes, const ForwardChecked& forward) {
  if (forward.outcome != ForwardOutcome::old_ballot) return;
  notes.add(
      Rule::F1, "{s} rejects {0}'s proposal: it is tagged with ballot {1}, and the current ballot is {2}",
      {note_server("proposer", forward.proposer), note_ballot("proposal's ballot", forward.inputs.ballot),
       note_ballot("ballot", forward.inputs.leader_ballot)});
}

void write_lines(const LineWriter& lines, const IncarnationChecked& check) {
  lines.guard("forward.incarnation", Switch::F2_incarnation, check.is_outdated, "{} < {}",
              {check.incarnation, check.newest});
}

void write_lines(const LineWriter& lines, const ForwardedEntryHandled& entry) {
  using Result = ForwardedEntryOutcome;
  const ForwardedEntryInputs& in = entry.inputs;
  const auto with = [&](Switch rule) { return check_forwarded_entry(in, lines.rules().with(rule)); };
  lines.run("forward.each", "{}", {*entry.entry.command});
  if (write_stop_sign_check(lines, in.stop)) return;
  if (lines.guard("forward.repeat", Switch::F2_repeat, with(Switch::F2_repeat) == Result::duplicate,
                  "{} ≤ {}", {in.counter, in.last_counter}))
    return;
  if (lines.guard("forward.gap", Switch::F2_gap, with(Switch::F2_gap) == Result::gap, "{} > {}",
                  {in.previous_counter, in.last_counter}))
    return;
  if (!lines.test("forward.stopped", entry.outcome == Result::log_stopped))
    lines.run("forward.append", "index {}", {entry.index});
}

void write_lines(const LineWriter& lines, const ForwardAppended&) {
  lines.run("forward.persist");
}

void write_notes(const NoteWriter& notes, const ForwardAppended& appended) {
  notes.add(Rule::F2,
            appended.count == 1 ? "{s} appends a proposal forwarded by {1}"
                                : "{s} appends {0} proposals forwarded by {1}",
            {note_count("appended", appended.count), note_server("proposer", appended.proposer),
             note_ballot("proposal's ballot", appended.ballot), note_index("log length", appended.length)});
}

void write_lines(const LineWriter& lines, const RejectedReceived& rejected) {
  lines.run("rejected.on", "{}, {}, {}",
            {rejected.message.tag, rejected.message.promised, rejected.message.counter});
}

void write_lines(const LineWriter& lines, const RejectedClassified& rejected) {
  lines.test("rejected.trimmed", rejected.refuses_stop_sign);
}

// ---- Resolving, cancelling and cleaning up

void write_lines(const LineWriter& lines, const FutureResolved& future) {
  lines.run("settle.on", "{}", {*future.entry.command});
  lines.run("settle.resolve", "{}", {future.index});
}

void write_lines(const LineWriter& lines, const EarlierEntryChecked& earlier) {
  lines.run("settle.earlier", "{}", {*earlier.entry.command});
  lines.guard("settle.newer", Switch::F4_tag, !is_overtaken(earlier.ballot, earlier.decided_ballot, {}),
              "{}\n{} > {}", {earlier.ballot, earlier.ballot, earlier.decided_ballot});
  if (earlier.is_cancelled) lines.run("settle.cancel");
}

void write_lines(const LineWriter& lines, const MissingEntriesSought& search) {
  lines.run("missing.on", "{}", {search.synced_ballot});
}

void write_lines(const LineWriter& lines, const MissingEntryChecked& check) {
  if (check.in == MissingEntryChecked::In::own_log) {
    lines.run("missing.each", "{}", {*check.entry.command});
    lines.test("missing.absent", check.is_cancelled, "{} < {}, {}",
               {check.ballot, check.synced_ballot, check.is_in_log ? "in log" : "missing"});
  } else if (is_left_behind(check.ballot, false,
                            check.synced_ballot)) {  // This listing loops only over older ballots.
    lines.run("report.each", "{}", {*check.entry.command});
    lines.test("report.absent", check.is_cancelled);
  }
}

void write_lines(const LineWriter& lines, const SnapshotRecordsRead& records) {
  lines.run(records.to == SnapshotRecordsRead::To::resolve ? "install.resolve" : "install.cancel");
}

void write_lines(const LineWriter& lines, const BallotRejected& rejected) {
  lines.run("rejected.stop", "{}", {rejected.ballot});
  if (lines.test("rejected.stale", !rejected.has_waiting_future) && lines.rules().has(Switch::F1_only_tells))
    return;
  lines.step("rejected.pending", Switch::F1_only_tells, rejected.names_unsettled_entry);
}

void write_lines(const LineWriter& lines, const StopSignCancelled& stop) {
  lines.run("refused.cancel", "{}", {stop.ballot});
}

void write_lines(const LineWriter& lines, const EntryCancelled& cancelled) {
  lines.run("cancel.on", "{}", {*cancelled.entry.command});
  lines.test("cancel.resubmit", cancelled.is_resubmitted);
}

void write_lines(const LineWriter& lines, const ShadowEntriesReleased& release) {
  lines.run("cleanup.release", "up to {}", {release.up_to});
}

}  // namespace paxoscope::omnipaxos::detail
