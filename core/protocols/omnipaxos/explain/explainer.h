// The explainer: it turns the protocol's reports into pseudo-code lines, notes and log lines. All of
// OmniPaxos's text for steps is in this directory.
//
// It never decides anything. To learn what a disabled rule would have done, it calls the protocol's own
// function with that rule enabled. An empty RuleSet, `{}`, enables them all.
#pragma once

#include "omnipaxos/config/config.h"
#include "omnipaxos/election/reports.h"
#include "omnipaxos/reconfiguration/reports.h"
#include "omnipaxos/relay/reports.h"
#include "omnipaxos/sequence_paxos/reports.h"
#include "omnipaxos/shadow_log/reports.h"
#include "replica/report_writers.h"

namespace paxoscope::omnipaxos::detail {

using LineWriter = paxoscope::detail::LineWriter<RuleSet>;
using NoteWriter = paxoscope::detail::NoteWriter<RuleSet>;

const char* role_name(ServerRole role);
const char* describe(Invariant invariant);

// election.cpp
void write_lines(const LineWriter&, const ElectionRestarted&);
void write_lines(const LineWriter&, const RoundTimedOut&);
void write_lines(const LineWriter&, const DiskChecked&);
void write_notes(const NoteWriter&, const DiskStallChanged&);
void write_log(const Config&, const DiskStallChanged&);
void write_lines(const LineWriter&, const RoundTooShort&);
void write_notes(const NoteWriter&, const RoundTooShort&);
void write_lines(const LineWriter&, const RoundEnded&);
void write_notes(const NoteWriter&, const RoundEnded&);
void write_lines(const LineWriter&, const LeaderChecked&);
void write_notes(const NoteWriter&, const LeaderChecked&);
void write_log(const Config&, const LeaderChecked&);
void write_log(const Config&, const TookOverOnRequest&);
void write_lines(const LineWriter&, const HeartbeatRequestReceived&);
void write_lines(const LineWriter&, const HeartbeatAnswered&);
void write_lines(const LineWriter&, const HeartbeatReplyReceived&);
void write_lines(const LineWriter&, const OrphanedPromiseConfirmed&);
void write_lines(const LineWriter&, const PrepareReceived&);
void write_lines(const LineWriter&, const LowerBallotRejected&);
void write_lines(const LineWriter&, const NotAcceptedSent&);

// prepare_phase.cpp
void write_lines(const LineWriter&, const ElectedHandled&);
void write_notes(const NoteWriter&, const ElectedHandled&);
void write_lines(const LineWriter&, const DesignatedLeaderStarted&);
void write_lines(const LineWriter&, const PromiseWriteChecked&);
void write_lines(const LineWriter&, const PrepareSent&);
void write_lines(const LineWriter&, const BallotPromised&);
void write_notes(const NoteWriter&, const BallotPromised&);
void write_lines(const LineWriter&, const PromiseSent&);
void write_lines(const LineWriter&, const PromiseReceived&);
void write_lines(const LineWriter&, const PromiseHandled&);
void write_notes(const NoteWriter&, const PromiseHandled&);
void write_lines(const LineWriter&, const PromisesCounted&);
void write_lines(const LineWriter&, const LogSelected&);
void write_lines(const LineWriter&, const LogAdopted&);
void write_notes(const NoteWriter&, const LogAdopted&);
void write_lines(const LineWriter&, const AdoptionCheckedFutures&);
void write_lines(const LineWriter&, const AcceptPhaseStarted&);
void write_lines(const LineWriter&, const SyncIndexChosen&);
void write_lines(const LineWriter&, const SyncSourceChosen&);
void write_notes(const NoteWriter&, const SyncSourceChosen&);
void write_lines(const LineWriter&, const AcceptSyncSent&);
void write_lines(const LineWriter&, const AcceptSyncReceived&);
void write_lines(const LineWriter&, const LogSynchronized&);
void write_notes(const NoteWriter&, const LogSynchronized&);
void write_lines(const LineWriter&, const SyncCheckedFutures&);
void write_lines(const LineWriter&, const Restarted&);
void write_lines(const LineWriter&, const Reconnected&);
void write_lines(const LineWriter&, const PrepareRequestHandled&);
void write_notes(const NoteWriter&, const PrepareRequestHandled&);
void write_lines(const LineWriter&, const NotAcceptedHandled&);
void write_notes(const NoteWriter&, const NotAcceptedHandled&);

// accept_phase.cpp
void write_lines(const LineWriter&, const AcceptSent&);
void write_lines(const LineWriter&, const AcceptReceived&);
void write_lines(const LineWriter&, const EntriesAccepted&);
void write_notes(const NoteWriter&, const EntriesAccepted&);
void write_lines(const LineWriter&, const AcceptedSent&);
void write_lines(const LineWriter&, const AcceptedReceived&);
void write_lines(const LineWriter&, const AcceptanceRecorded&);
void write_lines(const LineWriter&, const AcceptancesCounted&);
void write_lines(const LineWriter&, const DecideSent&);
void write_lines(const LineWriter&, const DecideReceived&);
void write_lines(const LineWriter&, const DecisionLearned&);
void write_lines(const LineWriter&, const SyncFlagChecked&);
void write_notes(const NoteWriter&, const SyncDecided&);
void write_lines(const LineWriter&, const DecidedIndexChecked&);
void write_notes(const NoteWriter&, const DecidedIndexChecked&);
void write_lines(const LineWriter&, const ResendTimedOut&);
void write_lines(const LineWriter&, const RetransmissionChosen&);
void write_lines(const LineWriter&, const FollowerResent&);
void write_lines(const LineWriter&, const PrepareRepeatedForSnapshot&);
void write_lines(const LineWriter&, const CompactReceived&);
void write_notes(const NoteWriter&, const CompactReceived&);
void write_lines(const LineWriter&, const LogCompacted&);
void write_notes(const NoteWriter&, const LogCompacted&);
void write_lines(const LineWriter&, const SnapshotReceived&);
void write_lines(const LineWriter&, const DeltaMerged&);
void write_lines(const LineWriter&, const SnapshotInstalled&);

// shadow_log.cpp
void write_lines(const LineWriter&, const ProposalReceived&);
void write_lines(const LineWriter&, const OwnProposalAppended&);
void write_notes(const NoteWriter&, const OwnProposalAppended&);
void write_lines(const LineWriter&, const PendingProposalsAppended&);
void write_notes(const NoteWriter&, const PendingProposalsAppended&);
void write_lines(const LineWriter&, const OwnStopSignChecked&);
void write_lines(const LineWriter&, const ForwardSent&);
void write_lines(const LineWriter&, const CandidateResent&);
void write_lines(const LineWriter&, const ForwardReceived&);
void write_lines(const LineWriter&, const ForwardChecked&);
void write_notes(const NoteWriter&, const ForwardChecked&);
void write_lines(const LineWriter&, const IncarnationChecked&);
void write_lines(const LineWriter&, const ForwardedEntryHandled&);
void write_lines(const LineWriter&, const ForwardAppended&);
void write_notes(const NoteWriter&, const ForwardAppended&);
void write_lines(const LineWriter&, const RejectedReceived&);
void write_lines(const LineWriter&, const RejectedClassified&);
void write_lines(const LineWriter&, const FutureResolved&);
void write_lines(const LineWriter&, const EarlierEntryChecked&);
void write_lines(const LineWriter&, const MissingEntriesSought&);
void write_lines(const LineWriter&, const MissingEntryChecked&);
void write_lines(const LineWriter&, const SnapshotRecordsRead&);
void write_lines(const LineWriter&, const BallotRejected&);
void write_lines(const LineWriter&, const StopSignCancelled&);
void write_lines(const LineWriter&, const EntryCancelled&);
void write_lines(const LineWriter&, const ShadowEntriesReleased&);

// relay.cpp
void write_lines(const LineWriter&, const RouteSearchStarted&);
void write_lines(const LineWriter&, const RouteChosen&);
void write_notes(const NoteWriter&, const RouteChanged&);
void write_lines(const LineWriter&, const RelayReceived&);
void write_lines(const LineWriter&, const RelayHandled&);
void write_notes(const NoteWriter&, const RelayHandled&);
void write_lines(const LineWriter&, const RefusalRelayed&);
void write_lines(const LineWriter&, const ReportPrepared&);
void write_lines(const LineWriter&, const ReportSent&);
void write_lines(const LineWriter&, const ReportReceived&);
void write_lines(const LineWriter&, const OwnReportChecked&);
void write_notes(const NoteWriter&, const OwnReportApplied&);
void write_lines(const LineWriter&, const EntriesNeeded&);

// reconfiguration.cpp
void write_lines(const LineWriter&, const ServiceRestarted&);
void write_lines(const LineWriter&, const DesignationChecked&);
void write_lines(const LineWriter&, const ReconfigurationProposed&);
void write_lines(const LineWriter&, const StopSignChecked&);
void write_lines(const LineWriter&, const ConfigurationSealed&);
void write_notes(const NoteWriter&, const ConfigurationSealed&);
void write_lines(const LineWriter&, const MembershipChecked&);
void write_lines(const LineWriter&, const NewMembersNotified&);
void write_lines(const LineWriter&, const SealedConfigurationAddressed&);
void write_lines(const LineWriter&, const ConfigurationStarted&);
void write_notes(const NoteWriter&, const ConfigurationStarted&);
void write_lines(const LineWriter&, const AnnouncementReceived&);
void write_notes(const NoteWriter&, const AnnouncementReceived&);
void write_lines(const LineWriter&, const FetchStarted&);
void write_notes(const NoteWriter&, const FetchStarted&);
void write_lines(const LineWriter&, const SegmentRequested&);
void write_lines(const LineWriter&, const MigrationTimedOut&);
void write_lines(const LineWriter&, const DonationChosen&);
void write_lines(const LineWriter&, const SegmentReceived&);
void write_lines(const LineWriter&, const SegmentHandled&);
void write_lines(const LineWriter&, const JoinStarted&);
void write_lines(const LineWriter&, const FetchedLogAppended&);
void write_lines(const LineWriter&, const FetchedLogDecided&);
void write_lines(const LineWriter&, const DonorsNotified&);
void write_lines(const LineWriter&, const TrimmedConfirmationChecked&);
void write_lines(const LineWriter&, const CompleteReceived&);
void write_lines(const LineWriter&, const CompleteRecorded&);

}  // namespace paxoscope::omnipaxos::detail
