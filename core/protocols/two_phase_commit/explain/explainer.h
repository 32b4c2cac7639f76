// The explainer: it turns the reports of both protocols into pseudo-code lines and notes.
//
// It never decides anything. To learn what a disabled rule would have done, it calls the protocol's own
// function with an empty RuleSet, `{}`, which enables every rule.
#pragma once

#include "replica/report_writers.h"
#include "two_phase_commit/reports.h"
#include "two_phase_commit/three_phase_reports.h"

namespace paxoscope::two_phase_commit {

using LineWriter = paxoscope::detail::LineWriter<RuleSet>;
using NoteWriter = paxoscope::detail::NoteWriter<RuleSet>;

/// In `sentence`, {s} is the server and {0} is the transaction.
template <class AnyRule>
void add_note(const NoteWriter& notes, AnyRule rule, const char* sentence, TransactionId transaction) {
  notes.add(rule, sentence, {note_count("Transaction", transaction)});
}

// site.cpp
void write_lines(const LineWriter&, const RequestReceived&);
void write_lines(const LineWriter&, const ForwardReceived&);
void write_lines(const LineWriter&, const WriteCompleted&);

// coordinator.cpp
void write_lines(const LineWriter&, const CoordinatorRestarted&);
void write_notes(const NoteWriter&, const CoordinatorRestarted&);
void write_lines(const LineWriter&, const TransactionStarted&);
void write_notes(const NoteWriter&, const TransactionStarted&);
void write_lines(const LineWriter&, const YesReceived&);
void write_notes(const NoteWriter&, const YesReceived&);
void write_lines(const LineWriter&, const NoReceived&);
void write_notes(const NoteWriter&, const NoReceived&);
void write_lines(const LineWriter&, const VoteTimedOut&);
void write_notes(const NoteWriter&, const VoteTimedOut&);
void write_lines(const LineWriter&, const CommitSent&);
void write_lines(const LineWriter&, const DoneReceived&);
void write_notes(const NoteWriter&, const DoneReceived&);
void write_lines(const LineWriter&, const DoneTimedOut&);
void write_notes(const NoteWriter&, const DoneTimedOut&);
void write_lines(const LineWriter&, const CoordinatorAsked&);
void write_notes(const NoteWriter&, const CoordinatorAsked&);

// participant.cpp
void write_lines(const LineWriter&, const ParticipantRestarted&);
void write_lines(const LineWriter&, const PrepareChecked&);
void write_notes(const NoteWriter&, const PrepareChecked&);
void write_lines(const LineWriter&, const YesSent&);
void write_lines(const LineWriter&, const OutcomeReceived&);
void write_notes(const NoteWriter&, const OutcomeReceived&);
void write_lines(const LineWriter&, const CommitSenderChecked&);
void write_lines(const LineWriter&, const OutcomeTimedOut&);
void write_notes(const NoteWriter&, const OutcomeTimedOut&);
void write_lines(const LineWriter&, const AskSent&);
void write_notes(const NoteWriter&, const AskSent&);
void write_lines(const LineWriter&, const ParticipantAsked&);
void write_notes(const NoteWriter&, const ParticipantAsked&);
void write_lines(const LineWriter&, const InDoubtReceived&);
void write_notes(const NoteWriter&, const InDoubtReceived&);

namespace three_phase {

// three_phase_server.cpp
void write_lines(const LineWriter&, const TimedOut&);
void write_notes(const NoteWriter&, const TimedOut&);
void write_lines(const LineWriter&, const TransactionStarted&);
void write_notes(const NoteWriter&, const TransactionStarted&);
void write_lines(const LineWriter&, const VoteChosen&);
void write_lines(const LineWriter&, const YesSent&);
void write_notes(const NoteWriter&, const YesSent&);
void write_lines(const LineWriter&, const VoteReceived&);
void write_notes(const NoteWriter&, const VoteReceived&);
void write_lines(const LineWriter&, const VotesCounted&);
void write_lines(const LineWriter&, const PreCommitSent&);
void write_notes(const NoteWriter&, const PreCommitSent&);
void write_lines(const LineWriter&, const PreCommitReceived&);
void write_notes(const NoteWriter&, const PreCommitReceived&);
void write_lines(const LineWriter&, const AckReceived&);
void write_lines(const LineWriter&, const OutcomeDecided&);
void write_lines(const LineWriter&, const OutcomeReceived&);
void write_lines(const LineWriter&, const TransactionFinished&);
void write_lines(const LineWriter&, const AskSent&);
void write_notes(const NoteWriter&, const AskSent&);
void write_lines(const LineWriter&, const StateRequested&);
void write_lines(const LineWriter&, const StateReceived&);
void write_lines(const LineWriter&, const ElectionEnded&);
void write_notes(const NoteWriter&, const ElectionEnded&);
void write_lines(const LineWriter&, const TerminationChosen&);
void write_notes(const NoteWriter&, const TerminationChosen&);
void write_lines(const LineWriter&, const Restarted&);
void write_notes(const NoteWriter&, const Restarted&);
void write_lines(const LineWriter&, const RecoveringReceived&);
void write_notes(const NoteWriter&, const RecoveringReceived&);

}  // namespace three_phase
}  // namespace paxoscope::two_phase_commit
