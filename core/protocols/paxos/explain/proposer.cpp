// Explains the reports of the proposer and of its timer.
#include "paxos/explain/explainer.h"

namespace paxoscope::paxos::detail {

void write_lines(const LineWriter& lines, const ProposerRestarted& restart) {
  const uint32_t round = round_after_restart(restart.stable, {});
  lines.step("start.round", Switch::S1_restart, round != 0, "{}", {round});
}

void write_lines(const LineWriter& lines, const RequestReceived& request) {
  lines.run("request.on", "{}", {request.value != nullptr ? LineValue(*request.value) : LineValue("read")});
  if (!lines.test("request.learned", request.has_learned)) lines.test("request.busy", request.is_busy);
}

// ---- Phase 1

void write_lines(const LineWriter& lines, const BallotStarted& start) {
  lines.run("ballot.round", "{}", {start.ballot.n});
  lines.step("ballot.unique", Switch::S1_server, count_of(start.proposers) > 1, "{}", {start.ballot});
  lines.step("ballot.persist", Switch::S1_restart, true, "{}", {start.ballot.n});
  lines.run("ballot.prepare", "{}", {start.ballot});
}

void write_notes(const NoteWriter& notes, const BallotStarted& start) {
  notes.add(Rule::S1,
            start.is_round_requested
                ? "{s} sends Prepare for ballot {0}, which is higher than any ballot it has used"
                : "{s} sends Prepare for ballot {0}, which is higher than any ballot it has seen",
            {note_ballot("ballot", start.ballot)});
}

void write_lines(const LineWriter& lines, const PromiseReceived& received) {
  const Promise& promise = received.promise;
  lines.run("promise.on", "{}, {}, {}",
            {promise.ballot, promise.accepted, value_or_none(promise.accepted, promise.value)});
  lines.test("promise.stale", received.is_stale);
}

void write_lines(const LineWriter& lines, const PromiseCounted& count) {
  const Ballot& reported = count.promise.accepted;
  const Ballot& highest = count.highest_before;
  lines.run("promise.add", "{}", {line_servers(count.promised_by)});

  // S3.highest has no say in the first report, so that line does not appear as disabled.
  const bool is_higher = is_highest_report(reported, highest, {});
  const bool adopts =
      highest ? lines.guard("promise.higher", Switch::S3_highest, is_higher, "{} > {}", {reported, highest})
              : lines.test("promise.higher", is_higher, "{} > {}", {reported, highest});
  if (adopts) lines.run("promise.adopt", "{}, {}", {reported, count.promise.value});

  lines.guard("promise.quorum", Switch::S3_quorum, !has_promise_quorum(count.promised_by, count.quorum, {}),
              "{} < {}", {count_of(count.promised_by), count.quorum});
}

// ---- Phase 2

void write_lines(const LineWriter& lines, const ValueSelected& selection) {
  const ValueInputs& in = selection.inputs;
  const bool must_use_reported = choose_value(in, {}) == ValueChoice::reported_value;
  const LineValue reported = value_or_none(selection.highest_reported, selection.reported_value);
  // S3.own has no say if the proposer has no value of its own.
  const bool uses_reported =
      in.has_own_value ? lines.guard("value.reported", Switch::S3_own, must_use_reported, "{}", {reported})
                       : lines.test("value.reported", must_use_reported, "{}", {reported});
  if (uses_reported) {
    if (in.is_reading && !lines.step("value.read", Switch::S7_read, true)) return;
  } else {
    if (lines.test("value.none", selection.choice == ValueChoice::no_value)) return;
    lines.run("value.own", "{}", {*selection.own_value});
  }

  const Command& value = uses_reported ? selection.reported_value : *selection.own_value;
  const bool displaces_own = in.has_own_value && selection.own_value->label() != value.label();
  lines.run("value.accept", "{}, {}",
            {selection.ballot, value, selection.highest_reported, displaces_own,
             displaces_own ? LineValue(*selection.own_value) : LineValue("none")});
}

void write_notes(const NoteWriter& notes, const ValueSelected& selection) {
  const NoteValue promises = note_count("promises", count_of(selection.promised_by));
  if (selection.choice == ValueChoice::own_value) {
    notes.add(
        Rule::S3,
        "{s} may propose its own value in ballot {0}: none of the {1} promises reports an accepted value",
        {note_ballot("ballot", selection.ballot), promises});
  } else if (selection.choice != ValueChoice::no_value) {
    notes.add(Rule::S3, "{s} must propose the value accepted in ballot {0}: that value may already be chosen",
              {note_ballot("accepted ballot", selection.highest_reported), promises});
  }
}

void write_lines(const LineWriter& lines, const OwnBallotChecked& check) {
  lines.test("learn.own", check.is_own_ballot);
}

// ---- Trying again

void write_lines(const LineWriter& lines, const RefusalChecked& check) {
  lines.run("refused.on", "{}, {}", {check.refused.ballot, check.refused.promised});
  if (lines.test("refused.stale", check.outcome == RefusalOutcome::ignore_stale)) return;
  lines.step("refused.backoff", Switch::S6_backoff, true);
}

void write_notes(const NoteWriter& notes, const RefusalChecked& check) {
  if (check.outcome == RefusalOutcome::ignore_stale) return;
  notes.add(Rule::S6, "{s} abandons ballot {0}: an acceptor has promised the higher ballot {1}",
            {note_ballot("ballot", check.refused.ballot), note_ballot("promised", check.refused.promised)});
}

void write_lines(const LineWriter& lines, const TimeoutChecked& check) {
  lines.run("timer.on", "{}", {check.ballot});
  if (lines.test("timer.retry", check.outcome == TimeoutOutcome::end_backoff)) return;
  const TimeoutOutcome with_rule =
      check_timeout(/*is_backing_off=*/false, lines.rules().with(Switch::S6_resend));
  if (with_rule == TimeoutOutcome::retransmit) {
    lines.step("timer.resend", Switch::S6_resend, true, "\n{}",
               {line_servers(check.acceptors & ~check.replied)});
  } else {
    lines.step("timer.abandon", Switch::S6_resend, true, "{}",
               {check.ballot, count_of(check.replied), check.is_in_phase_one ? 1 : 2});
  }
}

void write_notes(const NoteWriter& notes, const TimeoutChecked& check) {
  if (check.outcome != TimeoutOutcome::abandon_ballot) return;
  notes.add(Rule::S6, "{s} abandons ballot {0}: too few acceptors have answered in time",
            {note_ballot("ballot", check.ballot)});
}

void write_lines(const LineWriter& lines, const PhaseTimerStarted& timer) {
  if (!lines.rules().has(Optimization::ballot_retransmission))
    lines.step("timer.random", Switch::S6_backoff, true);
  lines.step("timer.start", Switch::S6_resend, true, "{} ms", {timer.timeout});
}

void write_lines(const LineWriter& lines, const TimeoutAdapted& timeout) {
  if (next_timeout_doublings(timeout.doublings_before, timeout.was_promise_late, {}) >
      timeout.doublings_before)
    lines.step("timer.adapt", Switch::S6_adapt, true);
}

void write_lines(const LineWriter& lines, const BackoffStarted& backoff) {
  if (backoff_limit(backoff.inputs, {}) > doubled_backoff_limit(backoff.inputs))
    lines.step("refused.adapt", Switch::S6_adapt, true);
}

}  // namespace paxoscope::paxos::detail
