#include "scenarios/reference/protocol_sheets.h"

namespace paxoscope::reference {
namespace {

constexpr std::string_view kPersistent = "Persistent";
constexpr std::string_view kVolatile = "Volatile";
constexpr std::string_view kLeaderOnly = "Volatile, leader only";

constexpr SheetEntry kOmniPaxosState[] = {
    {"log[]", kPersistent,
     "The accepted entries, each with its shadow entry. A snapshot may replace a decided prefix."},
    {"promisedRnd", kPersistent, "The highest ballot that this server has promised."},
    {"acceptedRnd", kPersistent, "The ballot in which this server last accepted entries."},
    {"decidedIdx", kPersistent, "The index of the last entry known to be decided."},
    {"incarnation", kPersistent,
     "Incremented at every start. It is part of each session number and shadow entry."},
    {"configuration", kPersistent,
     "The current configuration's number and members, and the configurations known to be sealed."},
    {"state", kVolatile, "The role (leader or follower) and the phase (prepare, accept or recover)."},
    {"ballot", kVolatile,
     "This server's own ballot in leader election: a number, a priority and the server ID."},
    {"leader", kVolatile, "The ballot of the elected leader."},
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
     "Reports the sender's own ballot and whether it is quorum-connected."},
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
     "owner."},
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
    {"C4", "Fetching the sealed log"},
    {"C5", "When removed servers may stop"},
    {"C6", "A designated first leader"},
    {"C7", "Joining with the whole log"},
    {"C8", "Rejoining after losing a disk"},
};

constexpr SheetEntry kOmniPaxosDifferences[] = {
    {"Unreliable links", "",
     "The paper assumes session-based FIFO links. Here messages may be lost, duplicated or reordered, so "
     "promises carry session numbers, Accept carries an index, and a timer retransmits (P2, P5, P6, P8)."},
    {"Asynchronous disk writes", "",
     "A server keeps working while a write is in progress. Promise and Accepted wait for the write that they "
     "depend on, and the leader counts itself only once its own write is durable (P1, P7)."},
    {"Shadow log and futures", "",
     "Rules F1 to F9 are an extension. They tell a proposer whether each of its entries was decided or never "
     "will be."},
    {"Relays", "", "A server that cannot reach the leader can propose through its neighbours (F9)."},
    {"Explicit rejection", "",
     "A message from a lower ballot is answered with NotAccepted, which makes an outdated leader step down "
     "(P9)."},
    {"Election state is not persisted", "",
     "After a restart, a server takes its promised ballot as the leader's ballot. Its own ballot restarts at "
     "number 0, which is never a candidate (B2, P10)."},
    {"Stalled disks", "",
     "A server whose disk writes stop completing withdraws as a candidate, so that a healthy server takes "
     "over (B2)."},
    {"Flexible quorums", "",
     "The first configuration may use prepare and write quorums of different sizes, as long as they "
     "intersect."},
};

constexpr SheetEntry kRaftState[] = {
    {"currentTerm", kPersistent, "The latest term that this server has seen."},
    {"votedFor", kPersistent, "The candidate that this server voted for in currentTerm, if any."},
    {"log[]", kPersistent,
     "The entries, each with the term in which a leader created it. The first index is 1."},
    {"commitIndex", "Persistent (volatile in the paper)", "The highest index known to be committed."},
    {"snapshot", kPersistent,
     "The state machine and the configuration as of lastIncludedIndex, with that entry's term."},
    {"incarnation", kPersistent,
     "Incremented at every start. It identifies this server's reads and forwarded proposals."},
    {"role", kVolatile, "Follower, candidate or leader. With PreVote, a server is a pre-candidate first."},
    {"lastApplied", kVolatile, "The highest index applied to the state machine."},
    {"nextIndex[]", kLeaderOnly,
     "For each follower, the index of the next entry to send. It moves back when the follower rejects an "
     "AppendEntries."},
    {"matchIndex[]", kLeaderOnly,
     "For each follower, the highest index known to be stored on its disk and to match the leader's log."},
};

constexpr SheetEntry kRaftMessages[] = {
    {"RequestVote", "term, lastLogIndex, lastLogTerm, transfer",
     "A candidate asks for a vote. The transfer flag marks an election that the leader requested."},
    {"RequestVote reply", "term, voteGranted",
     "Grants the vote if the term is not outdated, votedFor is empty or names this candidate, and the "
     "candidate's "
     "log is at least as up-to-date. It is sent only once the vote is on disk."},
    {"AppendEntries", "term, prevLogIndex, prevLogTerm, entries[], leaderCommit",
     "The leader replicates the entries that follow prevLogIndex, and announces its commit index. A follower "
     "rejects it unless its own entry at prevLogIndex has the term prevLogTerm."},
    {"AppendEntries reply", "term, success, matchIndex or hint index and hint term",
     "On success, reports how much of the leader's log is on disk. On failure, suggests where to retry."},
    {"Heartbeat", "term, round, leaderCommit, matchIndex",
     "Resets the follower's election timeout and confirms leadership for reads."},
    {"Heartbeat reply", "term, round, last matching index, lease promise",
     "Confirms the round and lets the leader detect lost entries. With lease reads, it also says for how "
     "long the follower will not vote."},
    {"PreVote", "next term, lastLogIndex, lastLogTerm",
     "Asks whether the receiver would grant its vote. It does not change the receiver's term."},
    {"PreVote reply", "term, voteGranted", "Says whether the vote would be granted."},
    {"InstallSnapshot", "term, lastIncludedIndex, lastIncludedTerm, configuration, chunk, data",
     "Sends one chunk of a snapshot to a follower that needs compacted entries."},
    {"InstallSnapshot reply", "term, lastIncludedIndex, next chunk",
     "Asks for the next chunk. An AppendEntries reply acknowledges the last one."},
    {"TimeoutNow", "term", "Tells the target of a leadership transfer to start an election immediately."},
    {"Refused", "term", "Tells a leader from an older term about the newer term."},
    {"Forward", "entries[], origin, hops", "Carries a follower's proposals to the leader."},
    {"ReadIndex", "read ID",
     "A follower asks the leader how far it must apply the log before it answers a read."},
    {"ReadIndex reply", "read ID, read index",
     "Returns that index once the leader has confirmed its leadership."},
};

constexpr RuleTitle kRaftRuleTitles[] = {
    {"R1", "One vote per term"},
    {"R2", "Voting only for an up-to-date log"},
    {"R3", "The consistency check"},
    {"R4", "Persisting before acknowledging"},
    {"R5", "Committing in the current term"},
    {"R6", "A follower's commit index"},
    {"R7", "Changing the membership"},
    {"R8", "PreVote before an election"},
    {"R9", "Stepping down without a majority"},
    {"R10", "Catching up before voting"},
    {"R11", "Handing over leadership"},
    {"R12", "Linearizable reads"},
    {"R13", "Installing a snapshot"},
    {"R14", "Filtering duplicate commands"},
    {"R15", "Forwarding, pipelining and retransmission"},
    {"R16", "Bootstrapping a cluster"},
    {"R17", "Adapting the election timeout"},
};

constexpr SheetEntry kRaftDifferences[] = {
    {"The commit index is persisted", "",
     "It is saved along with the next disk write, so a restarted server resumes from it. This is an "
     "optimization; safety does not depend on it."},
    {"Separate heartbeats", "",
     "The paper uses an empty AppendEntries as its heartbeat. Here Heartbeat is a separate message, and "
     "its commit index never exceeds the follower's matchIndex (R6)."},
    {"Messages instead of RPCs", "",
     "Requests and replies are independent messages, so a reply states the index that it refers to. The "
     "sender's ID replaces candidateId and leaderId."},
    {"Faster log repair", "",
     "A rejection carries a hint, so the leader can skip many entries at once instead of decrementing "
     "nextIndex by one."},
    {"Pipelining", "",
     "Once it knows where a follower's log matches, the leader advances nextIndex as it sends, without "
     "waiting for replies (R15)."},
    {"Disk faults", "",
     "The paper assumes that disks work. Here the leader resets matchIndex for a follower that has lost its "
     "log (R15), and with CheckQuorum it steps down if its own stalled disk prevents commits (R9)."},
    {"Adaptive timeouts", "",
     "The paper's election timeout has a fixed range. Here a server lengthens it while replies or disk "
     "writes keep arriving too late (R17)."},
    {"Forwarding", "",
     "A follower forwards proposals to the leader instead of redirecting the client (R15)."},
    {"Extensions from the dissertation", "",
     "PreVote and CheckQuorum are optional and disabled in plain Raft. Learners, leadership transfer, "
     "ReadIndex and leases are also implemented (R8 to R12)."},
};

constexpr SheetEntry kPaxosState[] = {
    {"promised ballot", "Persistent, acceptor",
     "The highest ballot that this acceptor has promised or accepted."},
    {"accepted ballot", "Persistent, acceptor",
     "The ballot of the last proposal that this acceptor accepted, if any."},
    {"accepted value", "Persistent, acceptor", "The value of that proposal."},
    {"last ballot number", "Persistent, proposer",
     "The highest number that this proposer has used, so that it never reuses a ballot."},
    {"learned value", "Persistent, learner", "The chosen value, once this server knows it."},
    {"n", "Volatile, proposer",
     "The ballot of the current attempt, which the paper calls the proposal number."},
    {"v", "Volatile, proposer",
     "The value to propose: the reported value with the highest ballot, or else the proposer's own."},
    {"replies", "Volatile, proposer", "The acceptors that have answered in the current phase."},
    {"acceptances", "Volatile, learner", "For each ballot, the acceptors known to have accepted it."},
};

constexpr SheetEntry kPaxosMessages[] = {
    {"Prepare", "n", "Phase 1a. The proposer asks the acceptors to promise ballot n."},
    {"Promise", "n, accepted ballot, accepted value",
     "Phase 1b. The acceptor promises n and reports the last proposal that it accepted, if any."},
    {"Accept", "n, v", "Phase 2a. The proposer asks the acceptors to accept value v in ballot n."},
    {"Accepted", "n, v", "Phase 2b. The acceptor tells the proposer and every learner that it has accepted."},
    {"Refused", "n, promised ballot",
     "Rejects a Prepare or an Accept because the acceptor has promised a higher ballot."},
    {"Query", "",
     "A learner asks which value was chosen. A server that does not know resends its last Accepted message, "
     "if any."},
    {"Decided", "v", "Reports the chosen value."},
};

constexpr RuleTitle kPaxosRuleTitles[] = {
    {"S1", "Unique ballots"},
    {"S2", "Promising a ballot"},
    {"S3", "Picking the value to propose"},
    {"S4", "Accepting a proposal"},
    {"S5", "When a value is chosen"},
    {"S6", "Retransmission and backoff"},
    {"S7", "Learning and reading the value"},
};

constexpr SheetEntry kPaxosDifferences[] = {
    {"No distinguished proposer", "",
     "The paper elects one proposer to ensure progress. Here any proposer may start a ballot, and random "
     "backoff resolves contention between proposers (S6)."},
    {"Explicit rejection", "",
     "The paper lets an acceptor ignore a lower ballot and mentions rejection as an optimization. Here the "
     "acceptor replies with Refused."},
    {"Learners ask each other", "",
     "A learner that missed the Accepted messages sends Query, instead of having a proposer run a new "
     "ballot."},
    {"Reads", "",
     "A read returns a value only once that value is known to be chosen, which may take both phases (S7)."},
    {"Roles", "",
     "Every server is a proposer, an acceptor and a learner, unless the scenario assigns the roles "
     "separately."},
};

constexpr SheetEntry kMultiPaxosState[] = {
    {"promised ballot", kPersistent,
     "The highest ballot that this server has promised. One promise covers all slots."},
    {"slots[]", kPersistent,
     "For each slot, the accepted entry and the ballot in which it was accepted. Undecided slots may be "
     "empty."},
    {"decided index", kPersistent, "The length of the prefix of slots known to be decided."},
    {"last ballot number", kPersistent,
     "The highest number that this server has used, so that it never reuses a ballot."},
    {"snapshot", kPersistent,
     "The state machine as of a decided slot. It replaces the slots up to that one."},
    {"incarnation", kPersistent,
     "Incremented at every start. It identifies this server's proposals and reads."},
    {"role", kVolatile, "Follower, candidate or leader."},
    {"leader ballot", kVolatile, "The highest ballot whose owner this server has heard from."},
    {"reported entries", "Volatile, candidate only",
     "For each slot, the entry with the highest accepted ballot in the promises so far."},
    {"acceptances[]", kLeaderOnly,
     "For each undecided slot, the acceptors that have accepted the leader's proposal."},
};

constexpr SheetEntry kMultiPaxosMessages[] = {
    {"Prepare", "n, first slot", "Phase 1a for every slot from the first undecided one onward."},
    {"Promise", "n, first slot, entries with their ballots, decided index, snapshot",
     "Phase 1b. Promises ballot n and reports what the acceptor has accepted in those slots."},
    {"Accept", "n, slot, entry, decided index", "Phase 2a for one slot."},
    {"Accepted", "n, slot", "Phase 2b. Confirms to the leader that the entry is on disk."},
    {"Decide", "n, decided index", "Announces that all slots up to this index are decided."},
    {"Refused", "n, promised ballot", "Rejects a message from a lower ballot."},
    {"Heartbeat", "n, decided index, round",
     "Shows that the sender is alive. With a round number, it also asks for confirmation of leadership."},
    {"Heartbeat reply", "n, round", "Confirms leadership for the reads waiting on this round."},
    {"Learn", "first slot", "Asks for the decided entries that the sender is missing."},
    {"Learnt", "first slot, entries, decided index, snapshot",
     "Returns those entries, or a snapshot if they have been compacted."},
    {"Forward", "origin, entry", "Carries a follower's proposal to the leader."},
    {"Read", "read ID", "A follower asks the leader how far it must apply the log before it answers a read."},
    {"Read reply", "read ID, index", "Returns that slot once the leader has confirmed its leadership."},
};

constexpr RuleTitle kMultiPaxosRuleTitles[] = {
    {"S1", "Unique ballots"},
    {"S2", "One promise for all slots"},
    {"S3", "Picking each slot's value"},
    {"S4", "Accepting a proposal"},
    {"S5", "When an entry is chosen"},
    {"M1", "What a promise reports"},
    {"M2", "Filling gaps with no-ops"},
    {"M3", "Applying in slot order"},
    {"M4", "Learning decided slots"},
    {"M5", "Electing a leader"},
    {"M6", "Installing a snapshot"},
    {"M7", "Linearizable reads"},
};

constexpr SheetEntry kMultiPaxosDifferences[] = {
    {"Leader election", "",
     "The paper does not specify leader election. Here followers time out one after another, in a fixed "
     "order, and run phase 1. By default "
     "candidates send heartbeats too; in the variant with quiet candidates only leaders do (M5)."},
    {"The leader is the distinguished learner", "",
     "Acceptors send Accepted only to the leader, which announces its decided index. A follower fetches any "
     "decided entries that it lacks (M4)."},
    {"Reads bypass the log", "",
     "The leader confirms its leadership with a heartbeat round, as in Raft's ReadIndex (M7)."},
    {"Snapshots", "", "The paper keeps every slot. Here a snapshot can replace a decided prefix (M6)."},
    {"Fixed membership", "",
     "The paper's reconfiguration through state machine commands is not implemented."},
};

constexpr std::string_view kVrStored = "Persistent (volatile without disks)";

constexpr SheetEntry kVrState[] = {
    {"view-number", kVrStored, "The current view. It determines which replica is the primary."},
    {"last normal view", kVrStored, "The latest view in which this replica's status was normal."},
    {"log", kVrStored,
     "The operations, in the order that the primary assigned. A snapshot may replace a committed prefix."},
    {"op-number", kVrStored, "The number of the last operation in the log."},
    {"commit-number", kVrStored, "The number of the last operation known to be committed."},
    {"configuration", kPersistent, "The set of replicas."},
    {"incarnation", kPersistent, "Incremented at every start. It serves as the nonce in recovery."},
    {"status", kVolatile, "Normal, view-change or recovering."},
};

constexpr SheetEntry kVrMessages[] = {
    {"Request", "origin, operation", "Carries a client's operation from a backup to the primary."},
    {"Prepare", "view-number, op-number, operation, commit-number", "The primary replicates one operation."},
    {"PrepareOk", "view-number, op-number", "Confirms that the backup has all operations up to op-number."},
    {"Commit", "view-number, commit-number", "Announces the primary's commit-number."},
    {"Heartbeat", "view-number, commit-number", "Shows that the primary is alive."},
    {"StartViewChange", "view-number", "Announces that the sender is changing to this view."},
    {"DoViewChange", "view-number, last normal view, commit-number, log",
     "Gives the next primary the sender's log."},
    {"StartView", "view-number, commit-number, log",
     "The new primary starts the view with the log that it adopted."},
    {"GetState", "view-number, op-number", "A lagging replica asks for the operations after op-number."},
    {"NewState", "view-number, op-number, operations, commit-number, snapshot",
     "Returns those operations, with a snapshot if some have been compacted."},
    {"Recovery", "nonce", "A restarted replica without a disk asks for the current state."},
    {"Recovery reply", "view-number, nonce, commit-number, log",
     "Answers a Recovery. Only the primary includes its log."},
};

constexpr RuleTitle kVrRuleTitles[] = {
    {"V1", "Accepting a Prepare"},          {"V2", "Committing an operation"},
    {"V3", "Starting a view change"},       {"V4", "Adopting the most recent log"},
    {"V5", "Starting the new view"},        {"V6", "Restarting with a disk"},
    {"V7", "Restarting without a disk"},    {"V8", "Fetching missed operations"},
    {"V9", "Filtering duplicate requests"},
};

constexpr SheetEntry kVrDifferences[] = {
    {"Disks by default", "",
     "The paper keeps all state in memory. Here a replica persists its view and log, and resumes from them "
     "after a crash (V6). The variant without disks runs the paper's recovery protocol (V7)."},
    {"Incarnations in messages", "",
     "Without disks, every message lists the latest incarnations that its sender knows of, so that messages "
     "from before a restart are not counted. Without this, a committed operation can be lost (V7)."},
    {"No separate client-table", "",
     "A client may contact any replica, which forwards the request. The primary detects duplicates from the "
     "origin stored with each operation (V9)."},
    {"Separate heartbeats", "",
     "The paper's idle primary sends Commit messages. Here it sends Heartbeat, which has the same fields."},
    {"Stalled disks", "",
     "A primary whose disk writes stop completing stops sending heartbeats, which triggers a view change "
     "(V3)."},
    {"Views start at 1", "", "The paper numbers views from 0."},
    {"Fixed membership", "", "The paper's reconfiguration protocol is not implemented."},
};

constexpr SheetEntry kRegisterState[] = {
    {"value", "Persistent, per key", "The value with the highest timestamp that this server has stored."},
    {"timestamp", "Persistent, per key",
     "That value's version: a number, then the writer's server ID, incarnation and request counter."},
    {"sessions", "Persistent, per key",
     "The latest sequence number of each recent client, used to recognize retried writes."},
    {"incarnation", kPersistent,
     "Incremented at every start, so that timestamps and operation IDs never repeat."},
    {"operations", "Volatile, coordinator",
     "For each request in progress: its phase, the servers that have replied, and the highest timestamp "
     "seen."},
};

constexpr SheetEntry kRegisterMessages[] = {
    {"Query", "operation ID, key, session",
     "Phase 1. The coordinator asks for a server's timestamp and value."},
    {"Query reply", "operation ID, timestamp, value, duplicate flag",
     "Reports the timestamp and value, and whether this server has already stored the same client request."},
    {"Store", "operation ID, key, timestamp, value, session",
     "Phase 2. Asks a server to store the value unless it already has a newer one. A read uses it for the "
     "write-back."},
    {"Store reply", "operation ID", "Confirms that this value, or a newer one, is on disk."},
};

constexpr RuleTitle kRegisterRuleTitles[] = {
    {"A1", "Reading with write-back"},
    {"A2", "Writing with a new timestamp"},
    {"A3", "The highest timestamp wins"},
    {"A4", "Quorums intersect"},
};

constexpr SheetEntry kRegisterDifferences[] = {
    {"Multiple writers", "",
     "The original algorithm has a single writer. Following Lynch and Shvartsman, a write first queries a "
     "quorum for the highest timestamp (A2)."},
    {"Crash recovery", "",
     "The paper's servers never restart. Here they persist values before acknowledging them, and timestamps "
     "include the writer's incarnation (A2)."},
    {"Lossy links", "", "The coordinator retransmits unanswered messages, and counts each reply once (A3)."},
    {"Many registers", "", "Each key is an independent register."},
    {"Configurable quorums", "",
     "Read and write quorums need not be majorities, as long as they intersect (A4)."},
    {"Local reads", "",
     "One variant answers reads from a single server. It is not linearizable, and exists to demonstrate "
     "stale reads."},
};

constexpr SheetEntry kTwoPhaseCommitState[] = {
    {"outcomes[]", kPersistent, "For each finished transaction, its command if it committed, or an abort."},
    {"prepared transaction", kPersistent,
     "The transaction that holds this server's lock. A participant is in doubt until it learns the outcome."},
    {"aborted through", "Persistent, participant",
     "The participant will not vote Yes on any further transaction up to this number."},
    {"commit record", "Persistent, coordinator",
     "The committed transaction that some participant has yet to acknowledge. Writing it is the commit "
     "point."},
    {"incarnation, newest Forward", kPersistent,
     "These identify forwarded requests, so that the coordinator runs each at most once."},
    {"votes, acknowledgements", "Volatile, coordinator",
     "The participants that have voted Yes, and those that have replied Done."},
    {"queue", "Volatile, coordinator", "Requests that are waiting for the current transaction to end."},
};

constexpr SheetEntry kTwoPhaseCommitMessages[] = {
    {"Prepare", "t, command", "Phase 1. The coordinator asks a participant to vote on transaction t."},
    {"Yes", "t", "The participant has t on disk and promises to commit it if the coordinator tells it to."},
    {"No", "t", "The participant has aborted t."},
    {"Commit", "t", "Phase 2, or an answer to Ask: t has committed."},
    {"Abort", "t", "Phase 2, or an answer to Ask: t has aborted. It is not acknowledged."},
    {"Done", "t", "The participant has the commit on disk, so it will never ask about t again."},
    {"Ask", "t",
     "A participant that is in doubt asks the coordinator and the other participants for the outcome."},
    {"InDoubt", "t", "Answers Ask: this participant has voted Yes and does not know the outcome either."},
    {"Forward", "request ID, command", "A participant passes a client's request to the coordinator."},
};

constexpr RuleTitle kTwoPhaseCommitRuleTitles[] = {
    {"T1", "Voting"},
    {"T2", "The coordinator's decision"},
    {"T3", "Presumed abort"},
    {"T4", "Cooperative termination and blocking"},
};

constexpr SheetEntry kTwoPhaseCommitDifferences[] = {
    {"One lock", "",
     "A transaction is one command that every server applies, and it locks the whole store. Transactions "
     "therefore run one at a time, and a participant votes No only after a timeout or an Ask."},
    {"The coordinator prepares too", "",
     "It holds a copy of the store, and persists each transaction before it sends Prepare. This write also "
     "keeps it from reusing a transaction's number."},
    {"Aborts appear in the log", "",
     "Every server lists aborted transactions so that you can compare outcomes. The coordinator's Abort does "
     "not wait for that write, and its answers to Ask depend only on the commit record."},
    {"InDoubt is a message", "",
     "In the textbook, an uncertain participant stays silent. Here it answers, which makes blocking "
     "visible."},
};

constexpr ProtocolSheet kProtocolSheets[] = {
    {"omnipaxos", "OmniPaxos",
     "Ballot leader election picks a quorum-connected leader, Sequence Paxos replicates the log, and a "
     "stop-sign ends each configuration.",
     "Ng, Haridi and Carbone, Omni-Paxos: Breaking the Barriers of Partial Connectivity (2023)",
     kOmniPaxosState,
     "Every message also carries its sender, receiver and configuration. n is the leader's ballot, and "
     "logIdx is a log length. syncDecided says that a quorum has accepted the leader's synchronized log.",
     kOmniPaxosMessages, kOmniPaxosRuleTitles, kOmniPaxosDifferences},
    {"raft", "Raft",
     "A leader with an up-to-date log is elected for a term. It replicates its log and commits each entry of "
     "its term that a majority has stored.",
     "Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm (2014), and Ongaro's "
     "dissertation",
     kRaftState, "Every message also carries its sender and receiver.", kRaftMessages, kRaftRuleTitles,
     kRaftDifferences},
    {"paxos", "Paxos",
     "Proposers, acceptors and learners choose a single value in two phases, each of which needs a quorum of "
     "acceptors.",
     "Lamport, Paxos Made Simple (2001)", kPaxosState,
     "Every message also carries its sender and receiver. n is a ballot and v is a value.", kPaxosMessages,
     kPaxosRuleTitles, kPaxosDifferences},
    {"multipaxos", "Multi-Paxos",
     "Each slot of the log is an instance of Paxos. A leader runs phase 1 once for all slots, then phase 2 "
     "for each entry.",
     "Lamport, Paxos Made Simple (2001), section 3", kMultiPaxosState,
     "Every message also carries its sender and receiver. n is a ballot.", kMultiPaxosMessages,
     kMultiPaxosRuleTitles, kMultiPaxosDifferences},
    {"vr", "Viewstamped Replication",
     "The primary of each view orders the requests. When it fails, a view change hands the most recent log "
     "to the next replica in turn.",
     "Liskov and Cowling, Viewstamped Replication Revisited (2012)", kVrState,
     "Every message also carries its sender and receiver.", kVrMessages, kVrRuleTitles, kVrDifferences},
    {"register", "ABD register",
     "A linearizable read/write register with no leader and no log. Every operation queries a quorum, then "
     "stores a value on a quorum.",
     "Attiya, Bar-Noy and Dolev, Sharing Memory Robustly in Message-Passing Systems (1995)", kRegisterState,
     "Every message also carries its sender and receiver.", kRegisterMessages, kRegisterRuleTitles,
     kRegisterDifferences},
    {"2pc", "Two-phase commit",
     "Atomic commit, not consensus: a transaction commits only if every server votes Yes, and participants "
     "that have voted can block while the coordinator is down.",
     "Bernstein, Hadzilacos and Goodman, Concurrency Control and Recovery in Database Systems (1987), "
     "chapter 7",
     kTwoPhaseCommitState, "Every message also carries its sender and receiver. t is a transaction's number.",
     kTwoPhaseCommitMessages, kTwoPhaseCommitRuleTitles, kTwoPhaseCommitDifferences},
};

}  // namespace

std::span<const ProtocolSheet> protocol_sheets() {
  return kProtocolSheets;
}

}  // namespace paxoscope::reference
