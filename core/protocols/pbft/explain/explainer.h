// The explainer: it turns reports into pseudo-code lines and notes. All of PBFT's text for steps is in this
// directory.
//
// It never decides anything. To learn what a disabled rule would have done, it calls the protocol's own
// function with that rule enabled.
#pragma once

#include "pbft/reports.h"
#include "replica/report_writers.h"

namespace paxoscope::pbft {

using LineWriter = detail::LineWriter<Cluster>;
using NoteWriter = detail::NoteWriter<Cluster>;

// client.cpp
void write_lines(const LineWriter&, const RequestSent&);
void write_lines(const LineWriter&, const RequestTimedOut&);
void write_lines(const LineWriter&, const ReplyReceived&);
void write_lines(const LineWriter&, const RepliesCounted&);
void write_notes(const NoteWriter&, const ResultReturned&);

// normal_case.cpp
void write_lines(const LineWriter&, const RequestChecked&);
void write_lines(const LineWriter&, const IndexAssigned&);
void write_notes(const NoteWriter&, const IndexAssigned&);
void write_lines(const LineWriter&, const ProposalChecked&);
void write_notes(const NoteWriter&, const ProposalChecked&);
void write_lines(const LineWriter&, const ProposalStored&);
void write_lines(const LineWriter&, const VoteChecked&);
void write_lines(const LineWriter&, const PreparesCounted&);
void write_notes(const NoteWriter&, const PreparesCounted&);
void write_lines(const LineWriter&, const CommitsCounted&);
void write_notes(const NoteWriter&, const CommitsCounted&);
void write_lines(const LineWriter&, const RequestExecuted&);

// view_change.cpp
void write_lines(const LineWriter&, const RequestTimerChecked&);
void write_lines(const LineWriter&, const ViewChangeTimerChecked&);
void write_lines(const LineWriter&, const ViewTimerFired&);
void write_lines(const LineWriter&, const ViewTimedOut&);
void write_lines(const LineWriter&, const TimeoutDoubled&);
void write_lines(const LineWriter&, const ViewLeft&);
void write_notes(const NoteWriter&, const ViewLeft&);
void write_lines(const LineWriter&, const CertificatesCollected&);
void write_lines(const LineWriter&, const ViewChangeSent&);
void write_lines(const LineWriter&, const ViewChangeChecked&);
void write_lines(const LineWriter&, const HigherViewsCounted&);
void write_lines(const LineWriter&, const ViewChangesCounted&);
void write_lines(const LineWriter&, const NewViewSent&);
void write_lines(const LineWriter&, const NewViewChecked&);
void write_lines(const LineWriter&, const ViewEntered&);
void write_notes(const NoteWriter&, const ViewEntered&);
void write_lines(const LineWriter&, const RequestRelayed&);

// catching_up.cpp
void write_lines(const LineWriter&, const CheckpointChecked&);
void write_lines(const LineWriter&, const CheckpointsCounted&);
void write_lines(const LineWriter&, const CheckpointStabilized&);
void write_notes(const NoteWriter&, const CheckpointStabilized&);
void write_lines(const LineWriter&, const StatusSent&);
void write_lines(const LineWriter&, const StatusReceived&);
void write_lines(const LineWriter&, const PeerViewChecked&);
void write_lines(const LineWriter&, const PeerLogChecked&);
void write_lines(const LineWriter&, const CheckpointRepeated&);
void write_lines(const LineWriter&, const VotesRepeated&);
void write_lines(const LineWriter&, const TransferChecked&);
void write_notes(const NoteWriter&, const TransferChecked&);
void write_lines(const LineWriter&, const CommitCertificateChecked&);
void write_notes(const NoteWriter&, const CommitCertificateChecked&);
void write_lines(const LineWriter&, const Restarted&);

}  // namespace paxoscope::pbft
