// How this Raft differs from Figure 2 of the extended paper, and the short listing of that figure's
// algorithm.
#include "replica/textbook.h"

#include <iterator>

#include "raft/rules/optimizations.h"

namespace paxoscope::raft {
namespace {

// In the order of the enum Optimization.
constexpr OptimizationInfo kRaftOptimizations[] = {
    {"no_op", "No-op entry",
     "A new leader appends nothing, so older entries commit only with the first client write of its term.",
     "A new leader appends a no-op, which commits the entries of earlier terms at once.", "Raft paper §8"},
    {"rejection_hint", "Rejection hint", "After a rejected AppendEntries, nextIndex falls by one.",
     "The rejection carries a hint, with which the leader skips many entries at once.", "Raft paper §5.3"},
    {"pipelining", "Pipelining",
     "Every AppendEntries starts at nextIndex, which moves forward only when the follower reports success.",
     "Once a probe has found where the logs match, nextIndex moves forward as entries are sent.",
     "Raft dissertation §10.2.2"},
    {"heartbeat_message", "Separate heartbeats",
     "A heartbeat is an AppendEntries, which is empty unless the follower still lacks entries.",
     "Heartbeat is a message of its own, without a consistency check; its commit index never exceeds "
     "matchIndex.",
     "etcd"},
    {"commit_notice", "Immediate commit notice",
     "A follower learns of a commit from the next AppendEntries or heartbeat.",
     "The leader announces each commit at once.", "etcd"},
    {"stored_commit_index", "Stored commit index",
     "commitIndex and lastApplied are volatile, so a restarted server applies its log again.",
     "commitIndex is saved with the next disk write, and the state machine and lastApplied survive a crash.",
     "Raft dissertation §3.8; etcd"},
    {"cumulative_ack", "Cumulative replies",
     "Each AppendEntries gets a reply of its own, which covers that request's entries.",
     "A reply reports all that the follower has persisted, so one reply can answer several requests.",
     "Paxoscope"},
    {"parallel_write", "Parallel leader write",
     "The leader persists an entry before it sends it, and sends no heartbeat while it waits for its disk.",
     "The leader sends an entry while it writes it, and counts itself only once that write completes.",
     "Raft dissertation §10.2.1"},
    {"refused_message", "Refused message",
     "A leader of an older term gets the ordinary reply to its request, with the newer term.",
     "It gets a message of its own, Refused.", "Paxoscope"},
    {"early_concession", "Early concession",
     "A candidate remains one until it wins, learns of a leader or a newer term, or times out.",
     "It also becomes a follower once so many servers have refused that it cannot win.", "etcd"},
    {"known_leader_refusal", "No vote in a settled term",
     "A vote depends only on the term, votedFor and the two logs.",
     "A server that has not voted also refuses once it knows the leader of the term.", "etcd"},
    {"step_down_restart", "Timer restart on stepping down",
     "The election timer restarts only at an election's start, a granted vote or the leader's AppendEntries.",
     "It also restarts whenever a candidate becomes a follower.", "etcd"},
    {"adaptive_timeouts", "Adaptive timeouts", "Election timeouts are drawn from a fixed range.",
     "A server lengthens its election timeout while replies or disk writes keep arriving too late.",
     "Paxoscope"},
};
static_assert(std::size(kRaftOptimizations) == static_cast<size_t>(Optimization::count));

constexpr DifferenceInfo kRaftRemainingDifferences[] = {
    {"A follower redirects a client to the leader.",
     "It forwards the command to the leader, in a Forward message.",
     "A simulated client takes its answer from the server that it asked."},
    {"Servers use RPCs, so a reply is paired with its request.",
     "Replies are independent messages: an AppendEntries reply names its index, and an outdated one is "
     "ignored.",
     "The network may duplicate and reorder them. The sender's ID serves as leaderId and candidateId."},
    {"A server retries an RPC that gets no timely reply.",
     "AppendEntries is retried with each heartbeat, but RequestVote is sent only once in a term.",
     "A candidate whose requests are lost tries again at its next election timeout."},
    {"The leader sends heartbeats while it is idle.",
     "It sends them at a fixed interval, also between other requests.",
     "Only the number of messages differs."},
    {"A follower sets commitIndex to the lower of leaderCommit and the request's last index.",
     "It does so only if that raises commitIndex.", "A request with few entries could otherwise lower it."},
    {"Stable storage is never lost, and matchIndex never falls.",
     "If a follower has lost entries that it had acknowledged, the leader resets its matchIndex.",
     "This happens only after a disk is wiped or has lied."},
    {"A leader stays one until it learns of a newer term, and anybody may start an election.",
     "The variants add PreVote, or CheckQuorum with leader stickiness; with either, a leader whose stalled "
     "disk blocks commits steps down.",
     "Choosing such a variant asks for them. Plain Raft has none of this."},
    {"Figure 2 has no reads, and §8 answers them after a no-op and a round of heartbeats.",
     "A leader without an entry of its term appends that no-op only when a read arrives.",
     "Until it commits, the leader's commitIndex may be out of date. Followers and leases can serve reads "
     "too."},
    {"Figure 2 has a fixed membership, and §6 changes it by joint consensus.",
     "A change of one voter takes a single entry, and a leader without an entry of its term first appends a "
     "no-op.",
     "Single-server changes are the dissertation's, and are unsafe without that entry. Leadership transfer "
     "is from there too."},
    {"Figure 2 has no snapshots, and in §7 every chunk of InstallSnapshot gets the same reply.",
     "An AppendEntries reply acknowledges the last chunk, and a snapshot at or below commitIndex is ignored.",
     "This shows only in runs that compact the log."},
};

constexpr const char* kRaftTextbookCode = R"code(
== State
persistent, on every server:             @ state.persistent
  currentTerm: latest term seen, or 0
  votedFor: my vote in it, or null
  log[1..last]: (term, command) each
volatile, on every server:               @ state.volatile
  role: follower, candidate or leader
  commitIndex: highest known committed
  lastApplied: highest index applied
volatile, on a candidate:                @ state.candidate
  votes: the servers that voted for it
volatile, on the leader, per follower f: @ state.leader
  nextIndex[f]: next entry to send
  matchIndex[f]: highest known to match
# me is this server, and log[0].term is 0

== All servers / Terms and restarts
adopt(term): currentTerm ← term          @ vote.adopt|append.adopt|term.adopt
  votedFor ← null; become follower
  persist(currentTerm, votedFor)
# "refuse" replies (currentTerm, false), and returns
on start or restart:                     @ start.on
  load currentTerm, votedFor
  load log; become follower
  commitIndex, lastApplied ← 0           @ start.volatile ?!stored_commit_index
  load commitIndex, lastApplied          @ start.stored ?stored_commit_index

== Election / Election timeout
on election timeout, unless leader:      @ timeout.on
  restart the timer, at random           @ timeout.restart
  currentTerm ← currentTerm + 1          @ elect.term
  votedFor ← me; become candidate        @ elect.vote
  votes ← {me}
  persist(currentTerm, votedFor)         @ elect.persist
  send RequestVote(currentTerm, me,      @ elect.send
      last, log[last].term) to all

== Election / RequestVote
on RequestVote(term, candidateId,        @ vote.on
    lastLogIndex, lastLogTerm):
  if term < currentTerm: refuse          @ vote.stale
  if term > currentTerm: adopt(term)     @ vote.newer
  if votedFor is another server:         @ vote.once
    refuse                               @ then
  if lastLogTerm < log[last].term:       @ vote.log-term
    refuse                               @ then
  if lastLogTerm = log[last].term:       @ vote.same-term R2
    if lastLogIndex < last:              @ vote.shorter R2.uptodate "would have refused"
      refuse                             @ then
  votedFor ← candidateId                 @ vote.grant
  restart the election timer
  persist(currentTerm, votedFor)         @ vote.persist
  reply(currentTerm, true)               @ vote.reply

== Election / RequestVote reply
on RequestVote reply from v:             @ tally.from
  if reply.term < currentTerm: return    @ term.stale
  if reply.term > currentTerm:           @ term.newer
    adopt(reply.term)                    @ then
  if I am not a candidate: return        @ tally.role
  if reply.voteGranted:                  @ tally.granted
    add v to votes                       @ then
  if too many have refused:              @ tally.lost ?early_concession
    become follower and return           @ then ?early_concession
  if votes are a majority:               @ !tally.pending
    become leader; for each f:           @ lead.become
      nextIndex[f] ← last + 1
      matchIndex[f] ← 0
    append a no-op to log                @ lead.no-op ?no_op
    for each f: replicate(f)             @ lead.announce

== Replication / Client request
on client request(command):              @ request.on|request.forwarded
  if I am not the leader:                @ request.role
    pass it to the leader; return        @ then
  append (currentTerm, command) to log   @ request.append
  persist(log)                           @ request.persist ?!parallel_write
  for each follower f: replicate(f)      @ request.replicate
# The client is answered once its entry is applied

== Replication / Heartbeat timer
on heartbeat timer, at the leader:       @ beat.on
  for each follower f:                   @ beat.each ?!heartbeat_message
    replicate(f)
  send Heartbeat to each follower        @ beat.send ?heartbeat_message
# Without new entries, AppendEntries is empty ?!heartbeat_message

== Replication / AppendEntries
on AppendEntries(term, prevLogIndex,     @ append.on
    prevLogTerm, entries, leaderCommit):
  if term < currentTerm: refuse          @ append.stale
  if term > currentTerm: adopt(term)     @ append.newer
  if candidate: become follower          @ append.yield
  restart the election timer             @ append.follow
  if prevLogIndex > last: refuse         @ append.gap
  if log[prevLogIndex].term ≠            @ append.prev-term
      prevLogTerm: refuse
  i ← first entry that log lacks         @ append.skip
  if log[i] conflicts: delete log[i..]   @ append.conflict
  append the entries from i on           @ append.append
  N ← min(leaderCommit, entries' end)    @ append.cap
  commitIndex ← max(commitIndex, N)      @ append.commit
  persist(currentTerm, votedFor, log)    @ append.persist
  reply(currentTerm, true)               @ append.reply

== Replication / AppendEntries reply
on AppendEntries reply from f:           @ ack.from
  if reply.term > currentTerm:           @ term.newer
    adopt(reply.term)                    @ then
  if it is outdated or a repeat: return  @ ack.ignored|term.stale
  if reply.success:                      @ ack.success
    matchIndex[f] ← last index sent      @ ack.match
    nextIndex[f] ← matchIndex[f] + 1
    advanceCommitIndex()                 @ ack.advance
  else:                                  @ else
    nextIndex[f] ← nextIndex[f] − 1      @ ack.back ?!rejection_hint
    replicate(f)
    nextIndex[f] ← the reply's hint      @ ack.back ?rejection_hint
    replicate(f)
replicate(f):                            @ send.entries
  prev ← nextIndex[f] − 1
  send AppendEntries(currentTerm,
      prev, log[prev].term,
      log[prev + 1..], commitIndex)
  nextIndex[f] ← last index sent + 1     @ send.next ?pipelining

== Replication / Commit and apply
advanceCommitIndex():                    @ commit.on
  N ← highest index on a majority,       @ commit.majority
      by matchIndex[] and my own log
  if N ≤ commitIndex: return             @ commit.old
  if log[N].term ≠ currentTerm:          @ commit.term
    return                               @ then
  commitIndex ← N                        @ commit.advance
# On every server
while lastApplied < commitIndex:         @ apply.next
  lastApplied ← lastApplied + 1
  apply log[lastApplied].command
)code";

constexpr TextbookInfo kRaftTextbook = {"Figure 2 of the Raft paper", kRaftOptimizations,
                                        kRaftRemainingDifferences, kRaftTextbookCode};

}  // namespace

const TextbookInfo& textbook() {
  return kRaftTextbook;
}

}  // namespace paxoscope::raft
