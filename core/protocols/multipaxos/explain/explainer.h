// The explainer: it turns the reports of Multi-Paxos into pseudo-code lines and notes. Lines exist only for
// the simulator's entries, and notes for every entry type.
//
// It never decides anything. To learn what a disabled rule would have done, it calls the protocol's own
// function with an empty RuleSet, `{}`, which enables every rule.
#pragma once

#include "multipaxos/reports.h"
#include "replica/command.h"
#include "replica/report_writers.h"

namespace paxoscope::multipaxos::detail {

using LineWriter = paxoscope::detail::LineWriter<RuleSet>;
using NoteWriter = paxoscope::detail::NoteWriter<RuleSet>;

inline const char* role_name(Role role) {
  return role == Role::leader ? "leader" : role == Role::candidate ? "candidate" : "follower";
}

// election.cpp
void write_lines(const LineWriter&, const CampaignStarted&);
void write_notes(const NoteWriter&, const CampaignStarted&);
void write_lines(const LineWriter&, const TimeoutLengthened&);
void write_notes(const NoteWriter&, const TimeoutLengthened&);
void write_lines(const LineWriter&, const HeartbeatSent&);
void write_lines(const LineWriter&, const Received<Heartbeat>&);
void write_lines(const LineWriter&, const SenderChecked&);
void write_lines(const LineWriter&, const BallotOvertaken&);
void write_notes(const NoteWriter&, const BallotOvertaken&);
void write_lines(const LineWriter&, const RefusalChecked&);
void write_notes(const NoteWriter&, const RefusalChecked&);
void write_lines(const LineWriter&, const PrepareSent&);
void write_lines(const LineWriter&, const PrepareChecked&);
void write_notes(const NoteWriter&, const PrepareChecked&);
void write_lines(const LineWriter&, const LogReported&);
void write_lines(const LineWriter&, const PromiseChecked<Command>&);
void write_lines(const LineWriter&, const EntryCompared<Command>&);
void write_lines(const LineWriter&, const PromiseCounted&);
void write_lines(const LineWriter&, const BecameLeader&);
void write_notes(const NoteWriter&, const BecameLeader&);
void write_lines(const LineWriter&, const SlotRecovered&);

// replication.cpp
void write_lines(const LineWriter&, const RequestReceived<Command>&);
void write_lines(const LineWriter&, const RequestOffered&);
void write_lines(const LineWriter&, const ForwardChecked<Command>&);
void write_lines(const LineWriter&, const Proposed<Command>&);
void write_lines(const LineWriter&, const AcceptChecked<Command>&);
void write_lines(const LineWriter&, const EntryAccepted&);
void write_notes(const NoteWriter&, const EntryAccepted&);
void write_lines(const LineWriter&, const AcceptedChecked&);
void write_lines(const LineWriter&, const AcceptanceCounted&);
void write_lines(const LineWriter&, const QuorumChecked&);
void write_lines(const LineWriter&, const SlotsDecided&);
void write_notes(const NoteWriter&, const SlotsDecided&);
void write_lines(const LineWriter&, const ResendTimedOut&);
void write_lines(const LineWriter&, const AcceptResent&);
void write_lines(const LineWriter&, const RequestResent&);
void write_lines(const LineWriter&, const Received<Decide>&);
void write_lines(const LineWriter&, const DecisionHeard&);
void write_lines(const LineWriter&, const OwnEntryChecked&);
void write_lines(const LineWriter&, const LagChecked&);
void write_notes(const NoteWriter&, const LagChecked&);
void write_lines(const LineWriter&, const LearnChecked&);
void write_lines(const LineWriter&, const Received<Learnt<Command>>&);
void write_lines(const LineWriter&, const SnapshotChecked&);
void write_notes(const NoteWriter&, const SnapshotChecked&);
void write_lines(const LineWriter&, const SlotsAdopted&);
void write_lines(const LineWriter&, const SlotsCompacted&);
void write_notes(const NoteWriter&, const SlotsCompacted&);
void write_lines(const LineWriter&, const ReadChecked&);
void write_lines(const LineWriter&, const ReadRoundStarted&);
void write_lines(const LineWriter&, const ConfirmationChecked&);
void write_lines(const LineWriter&, const ConfirmationCounted&);
void write_lines(const LineWriter&, const ReadConfirmed&);
void write_lines(const LineWriter&, const ReadIndexReceived&);

}  // namespace paxoscope::multipaxos::detail
