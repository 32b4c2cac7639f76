// The explainer: it turns the roles' reports into pseudo-code lines and notes. All of Paxos's text for steps
// is in this directory.
//
// It never decides anything. To learn what a disabled rule would have done, it calls the protocol's own
// function with that rule enabled. An empty RuleSet, `{}`, enables them all.
#pragma once

#include "paxos/reports.h"
#include "replica/report_writers.h"

namespace paxoscope::paxos::detail {

using LineWriter = paxoscope::detail::LineWriter<RuleSet>;
using NoteWriter = paxoscope::detail::NoteWriter<RuleSet>;

/// Shows `value`, or "none" if there is no ballot in which it was accepted.
inline LineValue value_or_none(const Ballot& accepted, const Command& value) {
  return accepted ? LineValue(value) : LineValue("none");
}

// acceptor.cpp
void write_lines(const LineWriter&, const AcceptorRestarted&);
void write_lines(const LineWriter&, const PrepareChecked&);
void write_lines(const LineWriter&, const PromiseSent&);
void write_notes(const NoteWriter&, const PromiseSent&);
void write_lines(const LineWriter&, const AcceptChecked&);
void write_lines(const LineWriter&, const ProposalAccepted&);
void write_notes(const NoteWriter&, const ProposalAccepted&);
void write_lines(const LineWriter&, const AcceptedSent&);
void write_lines(const LineWriter&, const RequestRejected&);
void write_lines(const LineWriter&, const WriteCompleted&);

// proposer.cpp
void write_lines(const LineWriter&, const ProposerRestarted&);
void write_lines(const LineWriter&, const RequestReceived&);
void write_lines(const LineWriter&, const BallotStarted&);
void write_notes(const NoteWriter&, const BallotStarted&);
void write_lines(const LineWriter&, const PromiseReceived&);
void write_lines(const LineWriter&, const PromiseCounted&);
void write_lines(const LineWriter&, const ValueSelected&);
void write_notes(const NoteWriter&, const ValueSelected&);
void write_lines(const LineWriter&, const OwnBallotChecked&);
void write_lines(const LineWriter&, const RefusalChecked&);
void write_notes(const NoteWriter&, const RefusalChecked&);
void write_lines(const LineWriter&, const TimeoutChecked&);
void write_notes(const NoteWriter&, const TimeoutChecked&);
void write_lines(const LineWriter&, const PhaseTimerStarted&);
void write_lines(const LineWriter&, const TimeoutAdapted&);
void write_lines(const LineWriter&, const BackoffStarted&);

// learner.cpp
void write_lines(const LineWriter&, const AcceptedReceived&);
void write_lines(const LineWriter&, const LearnedValueChecked&);
void write_lines(const LineWriter&, const AcceptancesCounted&);
void write_notes(const NoteWriter&, const AcceptancesCounted&);
void write_lines(const LineWriter&, const QueryTimedOut&);
void write_lines(const LineWriter&, const QueryReceived&);
void write_lines(const LineWriter&, const DecidedReceived&);

}  // namespace paxoscope::paxos::detail
