// The hand-written part of the reference sheet for Raft.
#include "scenarios/reference/protocol_sheets.h"

namespace paxoscope::reference {
namespace {

constexpr SheetEntry kRaftState[] = {
    {"currentTerm", kPersistent, "The latest term that this server has seen."},
    {"votedFor", kPersistent, "The candidate that this server voted for in currentTerm, if any."},
    {"log[]", kPersistent,
     "The entries, each with the term in which a leader created it. The first index is 1."},
    {"commitIndex", "Volatile (stored as an optimization)", "The highest index known to be committed."},
    {"snapshot", kPersistent,
     "The state machine and the configuration as of lastIncludedIndex, with that entry's term."},
    {"incarnation", kPersistent,
     "Incremented at every start. It identifies this server's reads and forwarded proposals."},
    {"role", kVolatile, "Follower, candidate or leader. With PreVote, a server is a pre-candidate first."},
    {"lastApplied", "Volatile (stored as an optimization)",
     "The highest index applied to the state machine."},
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
     "rejects it unless its own entry at prevLogIndex has the term prevLogTerm. In textbook mode, an empty "
     "one is the heartbeat."},
    {"AppendEntries reply", "term, success, index, hint",
     "On success, reports how much of the leader's log is on disk. On failure, names the rejected "
     "prevLogIndex; the hint, an optimization, suggests where to retry."},
    {"Heartbeat", "term, round, leaderCommit, matchIndex",
     "Resets the follower's election timeout and confirms leadership for reads. Textbook mode does not use "
     "it."},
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
    {"Refused", "term",
     "Tells a leader from an older term about the newer term. Textbook mode uses the ordinary reply "
     "instead."},
    {"Forward", "entries[], origin, hops", "Carries a follower's proposals to the leader."},
    {"ReadIndex", "read ID",
     "A follower asks the leader how far it must apply the log before it answers a read."},
    {"ReadIndex reply", "read ID, read index",
     "Returns that index once the leader has confirmed its leadership."},
};

constexpr RuleTitle kRaftRuleTitles[] = {
    {"R1", "One vote per term"},
    {"R2", "Voting only for an up-to-date log", "Election restriction"},
    {"R3", "The consistency check", "Log Matching"},
    {"R4", "Persisting before acknowledging"},
    {"R5", "Committing in the current term"},
    {"R6", "A follower's commit index"},
    {"R7", "Changing the membership"},
    {"R8", "PreVote before an election", "PreVote"},
    {"R9", "Stepping down without a majority", "CheckQuorum"},
    {"R10", "Catching up before voting"},
    {"R11", "Handing over leadership", "Leadership transfer"},
    {"R12", "Linearizable reads"},
    {"R13", "Installing a snapshot", "Log compaction"},
    {"R14", "Filtering duplicate commands"},
    {"R15", "Forwarding, pipelining and retransmission"},
    {"R16", "Bootstrapping a cluster"},
    {"R17", "Adapting the election timeout"},
};

}  // namespace

ProtocolSheet raft_sheet() {
  return {"raft",
          "Raft",
          "A leader with an up-to-date log is elected for a term. It replicates its log and commits each "
          "entry of "
          "its term that a majority has stored.",
          "Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm (2014), and Ongaro's "
          "dissertation",
          kRaftState,
          "Every message also carries its sender and receiver.",
          kRaftMessages,
          kRaftRuleTitles};
}

}  // namespace paxoscope::reference
