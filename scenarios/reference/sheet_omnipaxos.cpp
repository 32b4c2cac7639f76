// The hand-written part of the reference sheet for OmniPaxos.
#include "scenarios/reference/protocol_sheets.h"

namespace paxoscope::reference {
namespace {

constexpr SheetEntry kOmniPaxosState[] = {
    {"log[]", kPersistent,
     "The accepted entries, each with its shadow entry. A snapshot may replace a decided prefix."},
    {"promisedRnd", kPersistent, "The highest ballot that this server has promised."},
    {"acceptedRnd", kPersistent, "The ballot in which this server last accepted entries."},
    {"decidedIdx", kPersistent,
     "The index of the last entry that this server has decided, which means that it knows the entry to be "
     "chosen."},
    {"incarnation", kPersistent,
     "Incremented at every start. It is part of each session number and shadow entry."},
    {"configuration", kPersistent,
     "The current configuration's number and members, and the configurations known to be sealed."},
    {"state", kVolatile, "The role (leader or follower) and the phase (prepare, accept or recover)."},
    {"ballot", kVolatile,
     "This server's own ballot in leader election, which the paper calls b: a number, an optional priority "
     "and the server ID."},
    {"bleLeader", kVolatile,
     "The ballot that this server's election picked last, which the paper calls l. It need not be the "
     "promised ballot."},
    {"qc", kVolatile, "Whether this server heard from a quorum in the last heartbeat round."},
    {"futures", kVolatile, "This server's proposals that are neither resolved nor cancelled yet."},
    {"currentRnd", kLeaderOnly, "The ballot in which this server leads."},
    {"promises", kLeaderOnly,
     "For each follower that has promised: its session, accepted ballot, log length and decided index."},
    {"maxProm", kLeaderOnly, "The promise with the most recent log so far. The leader adopts that log."},
    {"accepted[]", kLeaderOnly,
     "For each follower, the log length that it has durably accepted in currentRnd."},
    {"buffer", kLeaderOnly, "Proposals that arrived during the prepare phase."},
};

constexpr SheetEntry kOmniPaxosMessages[] = {
    {"Heartbeat request", "round", "Sent to every peer at the start of each heartbeat round."},
    {"Heartbeat reply", "round, ballot, qc, relay path",
     "Reports the sender's own ballot and whether it is quorum-connected. With relays, it also offers a path "
     "to the leader."},
    {"Prepare", "n, acceptedRnd, logIdx, decidedIdx",
     "A new leader asks for a promise for ballot n and describes its own log."},
    {"Promise", "n, session, acceptedRnd, logIdx, decidedIdx, suffix",
     "Promises ballot n and carries the entries that the leader may be missing."},
    {"AcceptSync", "n, session, syncIdx, suffix, decidedIdx, syncDecided",
     "Tells a follower to truncate its log after syncIdx and append the suffix."},
    {"Accept", "n, first index, entries, decidedIdx, syncDecided",
     "Replicates new entries to a synchronized follower."},
    {"Accepted", "n, session, logIdx, decidedIdx, syncDecided, gap",
     "Confirms that the follower has durably accepted the leader's log up to logIdx."},
    {"Decide", "n, decidedIdx, syncDecided", "Announces the leader's decided index."},
    {"NotAccepted", "promisedRnd, heard",
     "Rejects a message from a lower ballot, and says whether the sender hears from the higher ballot's "
     "owner. The paper has no such message."},
    {"PrepareRequest", "promisedRnd",
     "Asks the leader for a new Prepare, for example after a restart or a reconnection."},
    {"Forward", "ballot, proposer, incarnation, counter, entries, low-water mark",
     "Carries a follower's proposals to the leader."},
    {"Rejected", "ballot, promisedRnd, counter",
     "Tells a proposer that its Forward has an outdated ballot. It does not cancel any future."},
    {"Relay", "a Forward, known index, hops",
     "Carries proposals toward the leader through a server that can reach it."},
    {"Report", "proposer, incarnation, shadow entries, decidedIdx, synchronized ballot",
     "A relay tells a proposer which of its entries are in the log, and which are decided."},
    {"NewConfiguration", "configuration, members, sealed length, donors, designated leader",
     "Announces the configuration that follows a decided stop-sign."},
    {"SegmentRequest", "configuration, from, to", "Asks a donor for a range of the sealed log."},
    {"Segment / Snapshot", "configuration, first index, entries or snapshot",
     "A donor's reply: decided entries, or its snapshot if they have been compacted."},
    {"Complete", "configuration", "Confirms that the sender has the entire sealed log on disk."},
    {"Compact / Trim", "index",
     "Tells the followers to replace the log up to this index with a snapshot, or to discard it."},
};

constexpr RuleTitle kOmniPaxosRuleTitles[] = {
    {"B1", "Quorum connectivity"},
    {"B2", "Eligible candidates"},
    {"B3", "Taking over from a failed leader"},
    {"B4", "The highest ballot wins"},
    {"B5", "No gossip about the leader"},
    {"P1", "Promising a ballot"},
    {"P2", "Contents of a promise"},
    {"P3", "Adopting the most recent log"},
    {"P4", "Synchronizing the followers"},
    {"P5", "Applying an AcceptSync"},
    {"P6", "Follower logs are prefixes"},
    {"P7", "Deciding an entry"},
    {"P8", "Retransmission"},
    {"P9", "Rejecting a lower ballot"},
    {"P10", "Recovering after a restart"},
    {"P11", "Forwarding proposals"},
    {"F1", "A shadow entry belongs to one ballot"},
    {"F2", "Shadow entries stay in order"},
    {"F3", "Resolving a future"},
    {"F4", "Cancellation by a later entry"},
    {"F5", "Cancellation by a higher ballot"},
    {"F6", "AcceptSync does not cancel"},
    {"F7", "Futures do not survive a restart"},
    {"F8", "Compacting the shadow log"},
    {"F9", "Proposing through a relay"},
    {"C1", "A stop-sign seals the configuration"},
    {"C2", "Messages for a sealed configuration"},
    {"C3", "Announcing the next configuration"},
    {"C4", "Fetching the sealed log", "Log migration"},
    {"C5", "When removed servers may stop"},
    {"C6", "A designated first leader"},
    {"C7", "Joining with the whole log"},
    {"C8", "Rejoining after losing a disk"},
    {"C9", "A removed server after a trim"},
    {"C10", "New members after a trim"},
};

constexpr SheetEntry kOmniPaxosProperties[] = {
    {"Validity", "SC1", "A log that a server decides contains only proposed commands."},
    {"Uniform Agreement", "SC2", "Of any two logs that servers have decided, one is a prefix of the other."},
    {"Integrity", "SC3",
     "A log that a server has decided is a strict prefix of every log that it decides later."},
    {"QC-Completeness", "LE1",
     "If a quorum-connected server exists, every quorum-connected server eventually elects one."},
    {"QC-Eventual Agreement", "LE2",
     "Eventually there is a majority in which no two quorum-connected servers elect differently."},
    {"Monotonically Increasing Unique Ballots", "LE3",
     "The ballots that a server elects strictly increase, and each belongs to one server."},
};

}  // namespace

ProtocolSheet omnipaxos_sheet() {
  return {
      "omnipaxos",
      "OmniPaxos",
      "Ballot leader election picks a quorum-connected leader, Sequence Paxos replicates the log, and a "
      "stop-sign ends each configuration. The shadow log and futures are not in the paper: they come from a "
      "design proposal for the OmniPaxos library.",
      "Ng, Haridi and Carbone, Omni-Paxos: Breaking the Barriers of Partial Connectivity (2023)",
      kOmniPaxosState,
      "Every message also carries its sender, receiver and configuration. n is the leader's ballot, and "
      "logIdx is a log length. syncDecided says that a quorum has accepted the leader's synchronized log. In "
      "the paper, only Decide tells a follower the decided index, and no message has a session, an entry "
      "index or syncDecided.",
      kOmniPaxosMessages,
      kOmniPaxosRuleTitles,
      kOmniPaxosProperties};
}

}  // namespace paxoscope::reference
