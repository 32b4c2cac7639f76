// Raft's pseudo-code, in the format of view/pseudo_code.h. The other files of this directory report these
// ids.
#include "raft/rules/rules.h"

namespace paxoscope::raft {

const char* pseudo_code() {
  return R"code(
== Election / Election timeout
on election timeout:                         @ timeout.on R1
if the leader's lease may rely on me:        @ timeout.lease R12 ?checkquorum
  return                                     @ then ?checkquorum
restart the election timer                   @ timeout.restart
# Only voters start elections
if I am not a voter:                         @ timeout.voter R7
  if my removal is uncommitted:              @ timeout.removed R7.removed "would have started an election"
    act as a voter                           @ then
  else: return                               @ else
# With PreVote, first check that I could win ?prevote
send PreVote(currentTerm + 1, me,            @ timeout.prevote R8.prevote "would have sent PreVote first" ?prevote
    log.last.index, log.last.term)
votes ← {me}; leaderId ← null
become pre-candidate and return
# Start an election
currentTerm ← currentTerm + 1                @ elect.term R1
votedFor ← me; become candidate              @ elect.vote R1
votes ← {me}; leaderId ← null
persist(currentTerm, votedFor)               @ elect.persist R1.durable "would have waited for the disk"
send RequestVote(currentTerm, me,            @ elect.send R1
    log.last.index, log.last.term)

== Election / PreVote handler ?prevote
on PreVote(term, candidateId,                @ prevote.on R8
    lastLogIndex, lastLogTerm):
# A pre-vote changes neither currentTerm nor votedFor
if term ≤ currentTerm:                       @ prevote.stale R8
  refuse and return                          @ then
if I heard from a leader recently:           @ prevote.leader R8
  refuse and return                          @ then
if my log is more up-to-date:                @ prevote.log R2
  refuse and return                          @ then
reply(term, voteGranted = true)              @ prevote.grant R8

== Election / RequestVote handler
on RequestVote(term, candidateId,            @ vote.on
    lastLogIndex, lastLogTerm):
# Compare terms
if term < currentTerm:                       @ vote.stale R1
  refuse and return                          @ then
if term > currentTerm:                       @ vote.newer R1
  if I heard from a leader recently:         @ vote.sticky R9.sticky "would have ignored the request" ?checkquorum
    ignore the request and return            @ then ?checkquorum
  currentTerm ← term; become follower        @ vote.adopt R1
  votedFor, leaderId ← null
answer even if I am only a learner           @ vote.learner R10.vote "would have answered"
# At most one vote per term
if votedFor not in {null, candidateId}       @ vote.once R1.once "would have refused" ?known_leader_refusal
    or this term has a leader:
if votedFor not in {null, candidateId}:      @ vote.once R1.once "would have refused" ?!known_leader_refusal
  refuse and return                          @ then
# Election restriction: is its log up-to-date?
if lastLogTerm < log.last.term:              @ vote.log-term R2.uptodate "would have refused"
  refuse and return                          @ then
if lastLogTerm = log.last.term and           @ vote.log-index R2.uptodate "would have refused"
    lastLogIndex < log.last.index:
  refuse and return                          @ then
if a lease may rely on me: return            @ vote.lease R12 ?checkquorum
# Grant the vote
votedFor ← candidateId                       @ vote.grant R1
become follower; restart the election timer
persist(currentTerm, votedFor)               @ vote.persist R1.durable "would have waited for the disk"
reply(currentTerm, voteGranted = true)       @ vote.reply

== Election / RequestVote reply handler
on RequestVote reply(term, granted):         @ tally.on
checkTerm(term)
on PreVote reply(term, granted):             @ tally.prevote-on R8 ?prevote
checkTerm(term)
if I am not awaiting it: return              @ tally.role
add the reply to votes                       @ tally.add R1
# Count the votes; mine counts once it is persisted
if too many voters have refused:             @ tally.lost R1 ?early_concession
  become follower and return                 @ then ?early_concession
if no majority has granted: return           @ tally.pending R1
if I am a pre-candidate:                     @ tally.prevote R8 ?prevote
  start an election and return               @ then ?prevote
# Take office
become leader; leaderId ← me                 @ lead.become R1
nextIndex[] ← log.last.index + 1
matchIndex[] ← 0
append (no-op, currentTerm) to log           @ lead.no-op R5.noop "would have appended a no-op" ?no_op

== Election / Leader's election timer
on election timeout, at the leader:          @ check.on
if a transfer is still in progress:          @ check.transfer R11.abort "would have abandoned the transfer"
  abandon the transfer                       @ then
# CheckQuorum ?checkquorum
if no majority has replied since the         @ check.quorum R9.quorum "would have stepped down" ?checkquorum
    last election timeout:
  become follower; leaderId ← null           @ then ?checkquorum
# Followers that hear from me will not replace me ?loyal-followers
if my stalled disk blocks commits:           @ check.disk R9.disk "would have stepped down" ?loyal-followers
  become follower; leaderId ← null           @ then ?loyal-followers

== Election / Adaptive timeouts ?adaptive_timeouts
on a reply that I had given up on:           @ late.on R17
if replies are late again and again:         @ late.chronic R17.backoff "would have lengthened its election timeout"
  at least double the election timeout       @ late.lengthen R17
once a leader has lasted ten timeouts:       @ late.relax R17
  halve a lengthened election timeout
# If terms keep changing before my disk has written them
while my vote is not yet persisted:          @ late.disk R17
  restart the election timer

== Replication / Client request and replication
on client request(command):                  @ request.on
on Forward(commands):                        @ request.forwarded R15
if I am not the leader:                      @ request.role R15
  forward to the leader, once known          @ then
# A leader that is handing over holds commands back
append (command, currentTerm) to log         @ request.append R3
persist(log)                                 @ request.persist R4.own "would have waited for the disk" ?!parallel_write
# The leader sends each follower f what it lacks
if nextIndex[f] has been compacted:          @ send.compacted R13
  send InstallSnapshot, chunk by chunk       @ send.snapshot R13
else:                                        @ send.entries R3
  prev ← nextIndex[f] − 1
  send AppendEntries(currentTerm,
      prev, log[prev].term,
      log[prev + 1 ..], commitIndex)
  nextIndex[f] ← last index sent + 1         @ send.next R15 ?pipelining
# With no entries to send, it announces new commits ?commit_notice
c ← commitIndex                              @ send.commit R6 ?commit_notice ?heartbeat_message
send an empty AppendEntries to f             @ send.commit R6 ?commit_notice ?!heartbeat_message
c ← min(c, matchIndex[f])                    @ send.cap R6.heartbeat "would have sent a lower index" ?commit_notice ?heartbeat_message
send Heartbeat(currentTerm, c) to f          @ send.notice R6 ?commit_notice ?heartbeat_message
# Nobody reports a lost Forward
once a forwarded command is overdue:         @ request.overdue R15
  report its outcome as unknown

== Replication / AppendEntries handler
on AppendEntries(term, prevLogIndex,         @ append.on
    prevLogTerm, entries, leaderCommit):
# Compare terms
if term < currentTerm:                       @ append.stale R1
  reply Refused(currentTerm)                 @ append.refuse R9.free "would have told the old leader" ?refused_message
  reply(currentTerm, success = false)        @ append.refuse R9.free "would have told the old leader" ?!refused_message
  return                                     @ then
if term > currentTerm:                       @ append.newer R1
  currentTerm ← term; become follower        @ append.adopt R1
  votedFor, leaderId ← null
# Another server has won this term
if I am a candidate:                         @ append.yield R1
  become follower                            @ then
leaderId ← the sender                        @ append.follow R1
restart the election timer
if my snapshot covers entries: return        @ append.covered R13
# Consistency check
if prevLogIndex > log.last.index:            @ append.gap R3
  report any loss of acknowledged entries    @ append.lost R15.reset "would have reported the loss" ?!heartbeat_message
  reject with a hint and return              @ then ?rejection_hint
  reject and return                          @ then ?!rejection_hint
if log[prevLogIndex].term ≠ prevLogTerm:     @ append.prev-term R3.previous "would have rejected the entries"
  reject with a hint and return              @ then ?rejection_hint
  reject and return                          @ then ?!rejection_hint
# Delete only entries that conflict
i ← prevLogIndex + 1                         @ append.first R3
advance i past matching entries              @ append.skip R3.conflict "would have kept the matching entries"
if log[i] is to be replaced:                 @ append.conflict R3
  delete log[i ..]                           @ append.truncate R3
  stop counting log[i ..] as persisted       @ append.unpersist R4.number "would have waited for the new entries' write"
  undo any deleted configuration             @ append.restore R7.restore "would have restored the older configuration"
append entries from index i on to log        @ append.append R3
# Commit only what is known to match the leader's log
N ← leaderCommit                             @ append.leader-commit R6
N ← min(N, index of last new entry)          @ append.cap R6.last_new "would have committed fewer entries"
commitIndex ← max(commitIndex, N)            @ append.commit R6
persist(log)                                 @ append.persist R4.durable "would have waited for the disk"
reply(currentTerm, success, index)           @ append.reply R4

== Replication / AppendEntries reply handler
on AppendEntries reply(term, success,        @ ack.on
    index) from follower f:
checkTerm(term)
if I am not f's leader: return               @ ack.role
if f reports that it lost entries:           @ ack.lost R15
  matchIndex[f] ← 0                          @ ack.reset R15
  move nextIndex[f] back to f's hint ?rejection_hint
  move nextIndex[f] back ?!rejection_hint
if not success:                              @ ack.rejected R3
  move nextIndex[f] back to f's hint         @ ack.back R3 ?rejection_hint
  nextIndex[f] ← nextIndex[f] − 1            @ ack.back R3 ?!rejection_hint ?!pipelining
  move nextIndex[f] back                     @ ack.back R3 ?!rejection_hint ?pipelining
  return                                     @ then
once f has installed my snapshot:            @ ack.snapshot R13
  nextIndex[f] ← index + 1
if index ≤ matchIndex[f]: return             @ ack.old
matchIndex[f] ← index                        @ ack.match R4
nextIndex[f] ← at least index + 1
# Count replicas; this also follows my own disk writes
count my log only once it is persisted       @ commit.own R4.own "would not have committed yet"
count myself only if I am a voter            @ commit.voter R7.members "would not have committed yet"
N ← highest index on a majority              @ commit.majority R5
if N ≤ commitIndex: return                   @ commit.old R5
# Only entries of this term commit by counting
if log[N].term ≠ currentTerm:                @ commit.term R5.term "would not have committed"
  return                                     @ then
commitIndex ← N                              @ commit.advance R5

== Replication / Heartbeat timer
on heartbeat timer, at the leader:           @ beat.on
if my log is being written: wait             @ beat.wait R4 ?!parallel_write
round ← round + 1                            @ beat.round R12
for each follower f:                         @ beat.each
  c ← commitIndex ?heartbeat_message
  repeat a request that f left unanswered    @ beat.retry R15.window "would have sent it again" ?!heartbeat_message
  repeat a request that f left unanswered    @ beat.retry R15.window "would have sent it again" ?heartbeat_message ?!pipelining
  # Any other follower gets an empty AppendEntries ?!heartbeat_message
  c ← min(c, matchIndex[f])                  @ beat.cap R6.heartbeat "would have sent a lower index" ?heartbeat_message
  send Heartbeat(currentTerm, c,             @ beat.send R6 ?heartbeat_message
      round, matchIndex[f]) to f

== Replication / Heartbeat handler ?heartbeat_message
on Heartbeat(term, leaderCommit,             @ heartbeat.on
    round, matchIndex):
checkTerm(term)
if I am a candidate:                         @ heartbeat.yield R1
  become follower                            @ then
leaderId ← the sender                        @ heartbeat.follow R1
restart the election timer
commitIndex ← max(commitIndex,               @ heartbeat.commit R6
    min(leaderCommit, log.last.index))
if it only announces a commit: return        @ heartbeat.notice
# My disk may have lost entries that I acknowledged
if matchIndex > log.last.index:              @ heartbeat.lost R15.reset "would have reported the loss"
  report the loss to the leader              @ then
# With lease reads ?checkquorum
promise not to vote for the minimum          @ heartbeat.promise R12 ?checkquorum
    election timeout
reply(currentTerm, round,                    @ heartbeat.reply R12
    last index known to match)

== Replication / Heartbeat reply handler ?heartbeat_message
on Heartbeat reply(term, round, index)       @ beat-reply.on
    from follower f:
checkTerm(term)
if I am not f's leader: return               @ beat-reply.role
promised[f] ← end of f's promise             @ beat-reply.promise R12 ?checkquorum
# A majority confirms that I am still the leader
if a majority has answered a new round:      @ round.new R12
  confirmedRound ← that round                @ round.confirm R12
  # With lease reads, extend the lease ?checkquorum
  start ← when that round was sent           @ lease.start R12.send "would have ended the lease earlier" ?checkquorum
  length ← minimum election timeout          @ lease.length R12 ?checkquorum
  shorten length for clock drift             @ lease.drift R12.drift "would have ended the lease earlier" ?checkquorum
  leaseEnd ← start + length                  @ lease.extend R12 ?checkquorum
# Retransmit what was sent before the heartbeat and lost ?pipelining
if f is missing such entries:                @ beat-reply.missing R15.window "would have sent them again" ?pipelining
  nextIndex[f] ← index + 1                   @ then ?pipelining

== Reads / Heartbeat rounds ?!heartbeat_message
# Each AppendEntries carries round, and its reply echoes it
promise not to vote for the minimum          @ heartbeat.promise R12 ?checkquorum
    election timeout
promised[f] ← end of f's promise             @ beat-reply.promise R12 ?checkquorum
# A majority confirms that I am still the leader
if a majority has answered a new round:      @ round.new R12
  confirmedRound ← that round                @ round.confirm R12
  # With lease reads, extend the lease ?checkquorum
  start ← when that round was sent           @ lease.start R12.send "would have ended the lease earlier" ?checkquorum
  length ← minimum election timeout          @ lease.length R12 ?checkquorum
  shorten length for clock drift             @ lease.drift R12.drift "would have ended the lease earlier" ?checkquorum
  leaseEnd ← start + length                  @ lease.extend R12 ?checkquorum

== Reads / Read request
on read request:                             @ read.on R12
if I am not the leader:                      @ read.role R12
  send ReadIndex to the leader               @ then
on ReadIndex, at the leader:                 @ read.forwarded R12
if reads go through the log:                 @ read.log R12
  append a no-op to log                      @ then
  reply once it commits
# A new leader does not know commitIndex yet
if nothing of currentTerm is committed:      @ read.term R12.term "would have waited"
  wait                                       @ then
  append a no-op to log if one is needed     @ read.no-op R5.noop "would have appended a no-op" ?!no_op
ignore my lease during a transfer            @ read.transfer R11.lease "would not have used the lease" ?checkquorum
end my lease when a majority of              @ read.promised R12.promise "would not have used the lease" ?checkquorum
    promised[] has ended
readIndex ← commitIndex                      @ read.index R12
# Confirm that I am still the leader
if my lease holds: reply at once             @ read.lease R12 ?checkquorum
start a new heartbeat round                  @ read.round R12.round "would have waited for a new round"
if confirmedRound < that round: wait         @ read.confirm R12
reply(readIndex)                             @ read.reply R12
# At the server that the client asked
on ReadIndex reply(readIndex):               @ read.reply-on R12
answer once readIndex is applied             @ read.answer R12
on a read's timeout, or my removal:          @ read.give-up R12
  report that the read has failed

== Reconfiguration / Membership change
on reconfigure(voters), at the leader:       @ change.on R7
append a no-op to log if one is needed       @ change.no-op R5.noop "would have appended a no-op" ?!no_op
# One change at a time
if the last change is uncommitted:           @ change.one R7.one "would have waited"
  wait                                       @ then
if nothing of currentTerm is committed:      @ change.term R7.own_term "would have waited"
  wait                                       @ then
# New servers catch up as learners
if a new voter has not caught up:            @ change.catch-up R10.caught_up "would have waited"
  append it to log as a learner; wait        @ then
# A configuration takes effect when it is appended
if more than one voter changes:              @ change.joint R7.joint "would have used joint consensus"
  append C(old,new) to log                   @ then
else: append C(new) to log                   @ else
add nextIndex[f] and matchIndex[f]           @ change.track R7
    for each new member f
once C(old,new) is committed:                @ change.leave R7
  append C(new) to log
once a C(new) without me is committed:       @ change.step-down R7.step_down "would have stepped down"
  become follower; leaderId ← null
# At a follower, when a configuration arrives or commits
become voter, learner or removed,            @ change.role R7
    as the newest configuration says
# A removed server may hear from no leader
once I have been a non-member too long:      @ change.give-up R7
  report my commands' outcomes as unknown

== Reconfiguration / Leadership transfer
on transfer to f, at the leader:             @ transfer.on R11
stop appending commands
if matchIndex[f] = log.last.index:           @ transfer.ready R11
  send TimeoutNow(currentTerm) to f          @ then
# At the new leader
on TimeoutNow(term):                         @ transfer.timeout-now R11
checkTerm(term)
start an election at once                    @ transfer.elect R11

== Storage / Snapshots
on take snapshot(index):                     @ snapshot.take R13
replace log[.. index] with a snapshot
# At a follower that needs compacted entries
on InstallSnapshot(term, chunk,              @ install.on R13
    lastIncludedIndex, lastIncludedTerm):
checkTerm(term)
if I am a candidate: become follower         @ install.yield R1
leaderId ← the sender                        @ install.follow R1
restart the election timer
if lastIncludedIndex ≤ commitIndex:          @ install.old R13.commit "would have ignored the snapshot"
  reply success and return                   @ then
if more chunks are to come:                  @ install.chunk R13
  ask for the next one and return            @ then
if log has the last included entry:          @ install.keep R13
  delete log up to that entry                @ then
else: discard the entire log                 @ else
reset the state machine to the snapshot      @ install.reset R13
commitIndex ← lastIncludedIndex              @ install.commit R13
lastApplied ← lastIncludedIndex
# At the leader
on InstallSnapshot reply(term, chunk):       @ install.reply-on R13
checkTerm(term)

== Storage / Disk and restart
on disk write completed:                     @ disk.on R4
send the messages that waited for it
# A new server waits until a leader adds it
on start or restart:                         @ start.on R16
load currentTerm, votedFor
load the snapshot and log
become follower
load commitIndex and lastApplied             @ start.stored R16 ?stored_commit_index
commitIndex ← the snapshot's index, or 0     @ start.volatile R16 ?!stored_commit_index
lastApplied ← commitIndex

== All servers / Term check
checkTerm(term):                             @ term.on R1
if term < currentTerm:                       @ term.stale R1
  send an old leader Refused(currentTerm)    @ term.refuse R9.free "would have told the old leader" ?refused_message
  refuse an old leader's request             @ term.refuse R9.free "would have told the old leader" ?!refused_message
  drop the message                           @ then
if term > currentTerm:                       @ term.newer R1
  if it grants a pre-vote: return            @ term.prevote R8 ?prevote
  currentTerm ← term; become follower        @ term.adopt R1
  votedFor, leaderId ← null
# Refused carries nothing but a newer term
on Refused(term):                            @ term.refused R9
checkTerm(term)

== All servers / State machine
after each start, replay the log             @ apply.again R6 ?!stored_commit_index
while lastApplied < commitIndex:             @ apply.next
  lastApplied ← lastApplied + 1
  # Client sessions filter out retries
  if log[lastApplied] is a duplicate:        @ apply.duplicate R14
    repeat its first result                  @ then
  else: apply it to the state machine        @ else

== All servers / Names
# currentTerm, votedFor, log, commitIndex, lastApplied, nextIndex[] and matchIndex[] are those of Figure 2
# me: this server; f: one of the leader's followers
# log.last: the last entry, with its index and term
# leaderId: the leader of currentTerm, if it is known
# votes: the servers that have granted a candidate's request
# hint: the follower's last index that may still match ?rejection_hint
# round: the number of the leader's newest heartbeats
# confirmedRound: the newest round that a majority has answered
# promised[f]: until when f has promised not to vote ?checkquorum
# leaseEnd: until when the leader may read without a round ?checkquorum
# C(new): a configuration; C(old,new): a joint one, which needs both majorities
)code";
}

}  // namespace paxoscope::raft
