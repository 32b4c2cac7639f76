// The pseudo-code of OmniPaxos, in the format of view/pseudo_code.h. The variable names are those of the
// Omni-Paxos paper and the reference sheet. Each id is reported by a hook in the protocol's code.
#include "omnipaxos/config/rules.h"

namespace paxoscope::omnipaxos {

const char* pseudo_code() {
  return R"code(
== Leader election / Heartbeat round timeout
on heartbeat round timeout:                  @ round.on
if a disk write has stalled:                 @ round.disk B2.disk "would have withdrawn from the election"
  withdraw until the disk recovers           @ then
when replies keep missing their round:       @ round.backoff B1.backoff "would have lengthened its heartbeat rounds"
  double the length of a round
round ← round + 1                            @ round.next
send HeartbeatRequest(round) to all peers    @ round.request
# qc: this server is quorum-connected
# replies: those received in the last round
if |replies| + 1 < quorum:                   @ round.quorum B1.quorum "would have stayed out of the election"
  qc ← false and return                      @ then
qc ← true                                    @ else
# bleLeader: the highest ballot elected here
# refusedRnd: the highest one in a NotAccepted
bleLeader ← max(bleLeader, promisedRnd)      @ round.promised P9.promise "would have moved up to the promised ballot"
bleLeader ← max(bleLeader, refusedRnd)       @ round.refused P9
ignore which leader the peers follow         @ round.gossip B5.gossip "would have ignored a peer's leader"
# Ballots compare by (n, priority, server)
top ← highest ballot with qc = true          @ round.top B2
if top = none or top < bleLeader:            @ round.lost B3
  if withdrawn, or calm takeover is on and   @ round.wait B2
      a peer hears the leader: return
  if bleLeader was designated, and members   @ round.grace C6.grace "would have left the designated leader in place"
      are still starting: return
  ballot ← (bleLeader.n + 1, priority, self) @ round.raise B3.raise "would have taken over"
  bleLeader ← ballot; Elected(ballot)        @ round.take-over B3 ?immediate_takeover
else if top > bleLeader:                     @ round.higher B4
  bleLeader ← top; Elected(top)              @ round.elect B4
when a leader keeps hearing from a peer      @ round.orphan P9.orphan "would have stepped down" ?orphan_reports
    of a higher, orphaned promise:
  treat that as NotAccepted

== Leader election / Heartbeat handlers
on HeartbeatRequest(r):                      @ heartbeat.on
if withdrawn: return                         @ heartbeat.withdrawn B2
reply HeartbeatReply(r, ballot, qc)          @ heartbeat.reply B5
when promisedRnd's owner is unreachable:     @ heartbeat.orphan P9 ?orphan_reports
  add promisedRnd to the reply, as orphaned
# Collect this round's replies
on HeartbeatReply(r, ballot, qc):            @ heartbeat-reply.on
if r ≠ round: return                         @ heartbeat-reply.late
replies[sender] ← (ballot, qc)               @ heartbeat-reply.keep B1

== Prepare phase / Becoming leader
procedure Elected(n):                        @ lead.on
if n.server ≠ self or n ≤ promisedRnd:       @ lead.other P10
  if role = leader and n > currentRnd:       @ lead.yield B4 ?!explicit_rejection
      state ← (follower, recover)
  return                                     @ then
state ← (leader, prepare)                    @ lead.state P1
promises ← {self}; clear accepted[]
# currentRnd: the ballot that it leads
currentRnd ← promisedRnd ← n                 @ lead.promise P1
TryAdopt()                                   @ lead.adopt
# Ask every peer for a promise
wait until promisedRnd is on disk            @ lead.wait P1.durable "would have waited for the disk"
send Prepare(n, acceptedRnd,                 @ lead.prepare P1
    |log|, decidedIdx)

== Prepare phase / Prepare handler
on Prepare(n, accRnd, logIdx, decIdx):       @ prepare.on
if n > promisedRnd over a one-way link:      @ prepare.one-way P9.one-way "would have ignored the Prepare"
  return                                     @ then
# Never go back on a promise
if n < promisedRnd:                          @ prepare.lower P1.order "would have rejected the ballot"
  reply NotAccepted and return               @ then ?explicit_rejection
  return                                     @ then ?!explicit_rejection
state ← (follower, prepare)                  @ prepare.state P1
promisedRnd ← n                              @ prepare.promise P1
# session numbers this server's promises
session ← session + 1                        @ prepare.session P2
wait until promisedRnd is on disk            @ prepare.wait P1.durable "would have waited for the disk"
# Send what the leader may be missing
if acceptedRnd > accRnd:                     @ prepare.newer P2
  suffix ← log after decIdx                  @ then
else if acceptedRnd = accRnd:                @ prepare.same P2
  suffix ← log after logIdx                  @ then
else: suffix ← []                            @ else
reply Promise(n, acceptedRnd,                @ prepare.reply P2
    |log|, decidedIdx, suffix,
    session)

== Prepare phase / Promise handler
on Promise(n, accRnd,                        @ promise.on
    logIdx, decIdx, suffix,
    session):
if role ≠ leader or n ≠ currentRnd: return   @ promise.stale
if this session is not new: return           @ promise.repeat P2
promises[sender] ← this promise              @ promise.keep P2
if phase = accept:                           @ promise.late P4
  Synchronize(sender) and return             @ then
# maxProm: the promise with the newest log
rank logs by accRnd before their length      @ promise.rank P3.order "would have picked the other log"
if this promise outranks maxProm:            @ promise.better P3
  maxProm ← this promise                     @ then
TryAdopt()                                   @ promise.adopt

== Prepare phase / Adopting a log
procedure TryAdopt():                        @ adopt.on
# Both quorums are majorities by default
if |promises| < prepare quorum: return       @ adopt.quorum P3
wait until promisedRnd is on disk            @ adopt.wait P1.durable "would have waited for the disk"
ensure |promises| + write quorum > servers   @ adopt.intersect P3.intersect "would have waited for more promises"
# Take the most recent log of the quorum
rank logs by accRnd before their length      @ adopt.rank P3.order "would have picked the other log"
if maxProm outranks the own log:             @ adopt.better P3
  replace log's end with maxProm.suffix      @ then
else: maxProm ← (acceptedRnd, |log|)         @ else
acceptedRnd ← currentRnd                     @ adopt.accepted P3.accepted "would have updated acceptedRnd"
phase ← accept                               @ adopt.phase P3
Synchronize(f) for each f in promises        @ adopt.sync P4
# No quorum has accepted this log yet
keep futures pending that log lacks          @ adopt.futures F5.own "would have kept a future pending"
append buffered and own proposals to log     @ adopt.append P11
persist(log, acceptedRnd)                    @ adopt.persist

== Prepare phase / Synchronizing a follower
procedure Synchronize(f):                    @ sync.on
p ← promises[f]                              @ sync.promise
# How much of f's log is surely a prefix?
if p.accRnd = currentRnd:                    @ sync.current P4 ?resumed_sync
  syncIdx ← p.logIdx                         @ then ?resumed_sync
else if p.accRnd = maxProm.accRnd:           @ sync.adopted P4 ?resumed_sync
if p.accRnd = maxProm.accRnd:                @ sync.adopted P4 ?!resumed_sync
  syncIdx ← p.logIdx                         @ then
  syncIdx ← min(syncIdx, maxProm.logIdx)     @ sync.clip P4.atmost "would have lowered syncIdx"
else: syncIdx ← p.decIdx                     @ else
if a snapshot replaces entries f needs:      @ sync.snapshot
  attach it; syncIdx ← snapshot.idx          @ then
if f needs entries that were trimmed:        @ sync.trimmed C8
  send Trim to f and return                  @ then
# chosenIdx: accepted by a quorum up to here
# syncDecided: a quorum has the adopted log
send AcceptSync(currentRnd,                  @ sync.send P4
    log after syncIdx, syncIdx,
    p.session, chosenIdx, syncDecided) to f  ?piggybacked_decide
    p.session, 0, false) to f                ?!piggybacked_decide

== Prepare phase / AcceptSync handler
on AcceptSync(n, suffix, syncIdx,            @ accept-sync.on
    s, decIdx, synced):
if n ≠ promisedRnd: return                   @ accept-sync.ballot
# Apply it once, for the latest Promise
if s ≠ session:                              @ accept-sync.session P5.session "would have ignored the message"
  return                                     @ then
if phase ≠ prepare:                          @ accept-sync.phase P5.phase "would have ignored the message"
  return                                     @ then
if it has a snapshot: Install(snapshot)      @ accept-sync.snapshot
log ← log[1..syncIdx] + suffix               @ accept-sync.log P5
acceptedRnd ← n; phase ← accept              @ accept-sync.accepted P5
keep decidedIdx, even if decIdx is lower     @ accept-sync.decided P5.decided "would have kept decidedIdx"
# A missing entry may still be decided
keep futures pending that log lacks,         @ accept-sync.futures F5.sync "would have kept a future pending"
  even if decIdx > 0                         @ accept-sync.field F5.field "would have kept a future pending"
persist(log, acceptedRnd)                    @ accept-sync.persist P5
Learn(decIdx, synced)                        @ accept-sync.learn

== Accept phase / Client proposal
on Propose(entry):                           @ propose.on
# incarnation counts this server's starts
e ← shadow entry (self, incarnation,         @ propose.shadow F1
    next counter), with a new future
if state ≠ (leader, accept) or               @ propose.pending P11
    log ends with a stop-sign:
  leave e pending and return its future      @ then
# The leader appends its own proposals
e.ballot ← currentRnd                        @ propose.ballot F1
e.mark ← a counter below which all own       @ propose.mark F8.mark "would not have advanced the low-water mark"
    shadow entries are settled
append (entry, e) to log                     @ propose.append F1
persist(log) and return e's future           @ propose.persist

== Accept phase / Replicating to a follower
when follower f lacks new entries:           @ send.accept P6
  send Accept(currentRnd, entries at idx,
      chosenIdx, syncDecided) to f           ?piggybacked_decide
      0, false) to f                         ?!piggybacked_decide
when chosenIdx or syncDecided is new to f:   @ send.decide P7 ?sync_announcement
  send Decide(currentRnd, chosenIdx,
      syncDecided) to f
when chosenIdx is new to f:                  @ send.decide P7 ?!sync_announcement
  send Decide(currentRnd, chosenIdx,
      syncDecided) to f
# Only AcceptSync can carry a snapshot
when f's next entry has been compacted:      @ send.prepare P4
  send Prepare to f again

== Accept phase / Accept handler
on Accept(n, entries,                        @ accept.on
    idx, decIdx, synced):
if n ≠ promisedRnd: return                   @ accept.ballot
# The log must be a prefix of the leader's
if phase ≠ accept:                           @ accept.phase P6.phase "would have ignored the message"
  return                                     @ then
if idx > |log| + 1:                          @ accept.gap P6
  report the gap in Accepted and return      @ then
if entries end after |log|:                  @ accept.new
  append the new entries to log              @ accept.append P6
  persist(log)                               @ accept.persist
Learn(decIdx, synced)                        @ accept.learn
# durableIdx: the log length that is on disk
when accepted entries are on disk:           @ accept.reply P7
  send Accepted(promisedRnd, durableIdx)

== Accept phase / Accepted handler
on Accepted(n, logIdx,                       @ accepted.on
    gap) from f:
if state ≠ (leader, accept) or               @ accepted.stale
    n ≠ currentRnd: return
accepted[f] ← max(accepted[f], logIdx)       @ accepted.keep P7
if gap: resend from accepted[f] + 1          @ accepted.gap P8
# Count acceptances in this ballot
when accepted[] or the own disk advances:    @ count.on
count the own log only if it is on disk,     @ count.own P7.own "would not have counted its own entry yet"
  and was accepted in currentRnd             @ count.own-ballot P7.own-ballot "would not have counted its own log yet"
if no write quorum has accepted the          @ count.quorum P7
    adopted log: return
chosenIdx ← highest index that a write       @ count.chosen P7
    quorum has accepted
if not syncDecided:                          @ count.first F5
  even if chosenIdx ≤ decidedIdx:            @ count.announce P7.first "would have announced the synchronized log"
    syncDecided ← true                       @ count.synced F5
    CancelMissing(currentRnd)

== Accept phase / Decide handler
on Decide(n, decIdx,                         @ decide.on
    synced):
if n ≠ promisedRnd: return                   @ decide.ballot
if phase ≠ accept:                           @ decide.phase P7.phase "would have ignored the message"
  return                                     @ then
Learn(decIdx, synced)                        @ decide.learn
# Only entries in the own log count
procedure Learn(decIdx, synced):             @ learn.on
chosenIdx ← max(chosenIdx,                   @ learn.chosen P7
    min(decIdx, |log|))
if synced and not syncDecided:               @ learn.synced F5
  syncDecided ← true                         @ then
  CancelMissing(promisedRnd)                 @ then

== Accept phase / Deciding entries
when chosenIdx > decidedIdx:                 @ deliver.on
idx ← chosenIdx                              @ deliver.chosen
# durableIdx: the log length that is on disk
idx ← min(idx, durableIdx)                   @ deliver.clip P7.clip "would have waited for the disk"
if idx ≤ decidedIdx: return                  @ deliver.nothing
decidedIdx ← idx                             @ deliver.decided P7
# Settle this server's futures
for each own shadow entry e just decided:    @ settle.on
  resolve e's future with its index          @ settle.resolve F3
  for each unsettled p before e:             @ settle.earlier F4
    if p.ballot = none or                    @ settle.newer F4.tag "would have kept the future pending"
        p.ballot > e.ballot: continue
    Cancel(p)                                @ settle.cancel F4

== Accept phase / State machine
# appliedIdx: the last entry executed
while appliedIdx < decidedIdx:               @ apply.next
  appliedIdx ← appliedIdx + 1
  # Client sessions filter out retries
  if log[appliedIdx] is a duplicate:         @ apply.duplicate
    repeat its first result                  @ then
  else: apply it to the state machine        @ else

== Recovery / Rejecting a lower ballot
on a message with n < promisedRnd:           @ reject.on P9 ?explicit_rejection
on a message with n < promisedRnd, if        @ reject.on P9 ?!explicit_rejection
    promisedRnd's owner is unreachable:
heard ← promisedRnd's owner was reachable    @ reject.heard
    in the last heartbeat round
reply NotAccepted(promisedRnd, heard)        @ reject.reply P9

== Recovery / NotAccepted handler
on NotAccepted(n, heard):                    @ not-accepted.on
if n ≤ promisedRnd: return                   @ not-accepted.stale
# Compete only with an unreachable leader:
# the election must exceed refusedRnd
if heard:                                    @ not-accepted.heard
  leave refusedRnd unchanged                 @ not-accepted.leave P9.heard "would not have challenged the other leader"
else:                                        @ else
  refusedRnd ← max(refusedRnd, n)            @ not-accepted.raise P9.refusal "would have notified the leader election"
if role = leader:                            @ not-accepted.leader P9
  state ← (follower, recover)                @ then

== Recovery / Resend timeout
on resend timeout:                           @ resend.on P8
if role = leader:                            @ resend.leader
  send Prepare to each peer that has         @ resend.prepare P8
      not promised
  repeat each unanswered AcceptSync          @ resend.sync P8
  resend each follower's overdue entries     @ resend.accept P8
  send an empty Accept to each follower      @ resend.probe P8
      whose decidedIdx lags
  if relay ≠ null:                           @ resend.relay F9 ?relays
    forward all pending entries again        @ then
else:                                        @ else
  if phase = recover:                        @ resend.recover P10 ?early_prepare_request
  if phase = recover, and this server has    @ resend.recover P10 ?!early_prepare_request
      restarted or promised before:
    send PrepareRequest to all peers         @ then
  else if waiting for an AcceptSync:         @ resend.promise P8
    repeat the Promise                       @ then
  forward all pending entries again          @ resend.forward P8

== Recovery / Restart and reconnection
on restart:                                  @ restart.on
# Futures are volatile, so they are lost
incarnation ← incarnation + 1                @ restart.incarnation F7
session ← (incarnation, 0)                   @ restart.session P2.incarnation "would have started a new range of sessions"
state ← (follower, recover)                  @ restart.state P10
send PrepareRequest(promisedRnd) to all      @ restart.request P10
ballot.n ← 0; bleLeader ← promisedRnd        @ restart.ballot P10
never reuse a designated leader's ballot     @ restart.designated C6.once "would have stayed a follower"
# Messages on the link may have been lost
on reconnection to peer p:                   @ reconnect.on P10
if role = leader:                            @ reconnect.leader
  send Prepare to p                          @ then
else: send PrepareRequest to p               @ else

== Recovery / PrepareRequest handler
on PrepareRequest(n):                        @ request.on
if role ≠ leader or n > currentRnd: return   @ request.follower
send Prepare to the sender                   @ request.prepare P10

== Shadow log / Sending pending proposals
when pending entries must be forwarded:      @ pending.on P11
n ← promisedRnd, or the relay's ballot       @ pending.ballot
when a Report has named a higher ballot:     @ pending.newest F9.newest "would have used the reported ballot" ?relays
  n ← that ballot
e.ballot ← n for each e without a ballot     @ pending.tag F1
mark ← a counter below which all own         @ pending.mark F8.mark "would not have advanced the low-water mark"
    shadow entries are settled
m ← Forward(n, self, counter, mark,          @ pending.message F2
    the pending entries of ballot n)
# relay: a peer that can reach the leader
if relay ≠ null:                             @ pending.relayed F9
  send Relay(m) to relay                     @ then
else: send m to n.server                     @ else
# A leader needs no Forward
when a leader has pending entries:           @ pending.own F1
  append them to log in ballot currentRnd

== Shadow log / Forward handler
on Forward(n, proposer, counter, entries):   @ forward.on
if role ≠ leader or n > currentRnd: return   @ forward.follower
# A shadow entry belongs to one ballot
if n < currentRnd:                           @ forward.old F1.tag "would have rejected the entry"
  reply Rejected and return                  @ then
if phase ≠ accept: buffer it and return      @ forward.buffer P11
# Append each proposer's entries in order
# last[p]: the counter of p's latest entry
if proposer has restarted since:             @ forward.incarnation F2.incarnation "would have dropped the entry"
  return                                     @ then
for each shadow entry e in entries:          @ forward.each
  if e.counter ≤ last[proposer]:             @ forward.repeat F2.repeat "would have skipped the duplicate"
    continue                                 @ then
  if e.previous > last[proposer]:            @ forward.gap F2.gap "would have waited for the missing entry"
    break                                    @ then
  if log ends with a stop-sign: break        @ forward.stopped C1
  append e to log                            @ forward.append F2
  last[proposer] ← e.counter
persist(log)                                 @ forward.persist

== Shadow log / Cancellation procedures
# A quorum has accepted the log of ballot n
procedure CancelMissing(n):                  @ missing.on F5
for each unsettled shadow entry p:           @ missing.each
  if p.ballot < n and p is not in log:       @ missing.absent F5
    Cancel(p)                                @ then
# p can never be decided, so a retry is safe
procedure Cancel(p):                         @ cancel.on
if automatic retry is on:                    @ cancel.resubmit
  propose p's entry under a new counter      @ then
else: cancel p's future                      @ else

== Shadow log / Rejected handler
on Rejected(n, promised, counter):           @ rejected.on
when it refuses a relayed stop-sign:         @ rejected.relay F9 ?relays
  pass it on towards the proposer
if n = promised:                             @ rejected.trimmed C10
  RefuseStopSign(n) and return               @ then
stop sending entries of ballot n             @ rejected.stop F1
if no future waits in ballot n: return       @ rejected.stale
# An earlier copy may be in some log
keep the entry's future pending              @ rejected.pending F1.only-tells "would have kept the future pending"

== Relays / Choosing a relay ?relays
after each heartbeat round:                  @ route.on
if role = leader and not qc:                 @ route.cut-off P9 ?explicit_rejection
if role = leader, or it has stepped down:    @ route.cut-off P9 ?!explicit_rejection
  treat a peer's path to a higher            @ then
      ballot as NotAccepted
relay ← null if the leader is reachable,     @ route.choose F9
    else the peer with the best path to it

== Relays / Relay handler ?relays
on Relay(m):                                 @ relay.on
remember to report to m.proposer             @ relay.remember F9
if leader and relay = null: handle m, return @ relay.leader
if relay ≠ null: pass it on and return       @ relay.further F9
if m is empty or no leader is known: return  @ relay.empty
leave m's ballot as the proposer set it      @ relay.ballot F9.tag "would have kept the entry's ballot"
if m.n ≠ promisedRnd: return                 @ relay.other
send m to the leader                         @ relay.send F9
# Report only what is certain
when m.proposer's entries may be settled:    @ report.when F9
report decidedIdx and syncDecided, not       @ report.certain F9.certain "would have reported only known outcomes"
    what is only accepted
send Report(its entries, decidedIdx, n)      @ report.send F9

== Relays / Report handler ?relays
on Report(proposer, entries, decIdx, n):     @ report.on
if proposer ≠ self: pass it on and return    @ report.further
if it is for an earlier incarnation, or      @ report.stale
    an earlier Report is missing: return
settle the entries up to decIdx              @ report.settle F3
for each unsettled p with p.ballot < n:      @ report.each F5
  if p is not in entries: Cancel(p)          @ report.absent F5
# A result depends on all earlier entries
when a result needs entries that log lacks:  @ report.needs F9
  fetch them from the relay, and apply them  @ report.fetch F9.fetch "would have fetched the decided entries"

== Compaction / Compacting the log
procedure Compact(idx):                      @ compact.on
snapshot ← the state after log[1..idx],      @ compact.state
    or no state if the log is only trimmed
# Keep what proposers may still ask about
record each shadow entry at or above         @ compact.records F8.records "would have recorded a shadow entry"
    its proposer's mark
record each proposer's last counter in       @ compact.last F8.last "would have recorded a lower counter"
    its highest ballot
drop log[1..idx]; persist(snapshot, log)     @ compact.drop
# Every member has decided up to idx
on Compact(idx) or Trim(idx):                @ compact-request.on
if phase = prepare:                          @ compact-request.phase
  if entries this log lacks were trimmed:    @ compact-request.lost C8
    stop waiting for an AcceptSync           @ then
  return                                     @ compact-request.return
if a stop-sign that adds members may be      @ compact-request.needed C10.keep "would have kept the log"
    chosen: ignore a Trim
Compact(min(idx, decidedIdx))                @ compact-request.compact
# Shadow entries go sooner than the log
when enough entries have been decided:       @ cleanup.release F8
  release shadow entries below the marks

== Compaction / Installing a snapshot
procedure Install(snapshot):                 @ install.on
if snapshot is a delta:                      @ install.delta
  merge it into the own decided state        @ then
  replace the records with the delta's       @ install.records F8.merge "would have replaced the records"
drop the whole log                           @ install.drop
decidedIdx ← max(decidedIdx, snapshot.idx)   @ install.decided
# The records stand in for the shadow log
resolve each own future that it records      @ install.resolve F3
Cancel(p) for each unsettled p before        @ install.cancel F4
    this server's last recorded counter

== Reconfiguration / Reconfiguration
on Reconfigure(members):                     @ reconfigure.on
# c: the number of this configuration
propose StopSign(c + 1, members)             @ reconfigure.propose C1
# A decided stop-sign seals the log
when log ends with a stop-sign:              @ seal.on
if decidedIdx < |log|:                       @ seal.undecided C1.decided "would have waited for the decision"
  return                                     @ then
seal configuration c at index |log|          @ seal.seal C1
Cancel(p) for each sent p that log lacks     @ seal.cancel F5
if self is in members:                       @ seal.member
  Start(c + 1)                               @ then
else: cancel all futures and retire          @ else
send NewConfiguration to the new members     @ seal.announce C3
# Tell servers that were left behind
on a message of a sealed configuration:      @ seal.late C2
  reply NewConfiguration

== Reconfiguration / New members after a trim
# Before a leader appends such a stop-sign
if the log has been trimmed:                 @ refused.trimmed C10.refuse "would have refused the stop-sign"
  send Rejected to the proposer instead      @ then
procedure RefuseStopSign(n):                 @ refused.cancel C10
    cancel its future, without a retry
# A removed donor may have the last copy
if the log has been trimmed and a new        @ confirm.trimmed C10.confirm "would have withheld Complete"
    member has not caught up:
  send no Complete to a removed server       @ then

== Reconfiguration / Starting a configuration
procedure Start(c):                          @ start.on C7
promisedRnd ← acceptedRnd ← none             @ start.reset C7
state ← (follower, recover)
reset ballot, bleLeader and qc
if the stop-sign designates a ballot n:      @ start.designated C6
  promisedRnd ← acceptedRnd ← n              @ start.promise C6.all "would have promised the designated ballot"
  phase ← accept
persist(log, c, promisedRnd, acceptedRnd)    @ start.persist C7
# The designated leader skips the prepare
when that is on disk and n.server = self:    @ start.lead C6
  state ← (leader, accept); currentRnd ← n;
  promises ← members; clear accepted[]

== Reconfiguration / NewConfiguration handler
on NewConfiguration(c, members,              @ announce.on
    sealedIdx, donors):
if the sealed log is here:                   @ announce.held C3
  reply Complete(c) and return               @ then
if already fetching: add donors and return   @ announce.fetching
# Undecided entries may be wrong
first ← |log| + 1                            @ fetch.first
first ← min(first, decidedIdx + 1)           @ fetch.decided C4.pull "would have fetched the undecided entries too"
if first ≤ sealedIdx:                        @ fetch.missing C7.whole "would have fetched the sealed log first"
  fetch first..sealedIdx before Join(c)      @ then
# Fetch from all donors in parallel
when a segment has no donor working on it:   @ fetch.request C4
  donor ← one that is free;
  send SegmentRequest(c, from, to) to it
on resend timeout during a migration:        @ fetch.resend C3
  repeat unanswered requests and
      NewConfiguration messages

== Reconfiguration / Log migration
on SegmentRequest(c, from, to):              @ donate.on
to ← min(to, decidedIdx)                     @ donate.decided C4.donate "would have sent only decided entries"
if log[from] has been trimmed and the        @ donate.trimmed C9.records "would have sent the records"
    sender has been removed:
  reply with the records and return          @ then
if log[from] has been compacted:             @ donate.compacted C4
  reply with the snapshot and return         @ then
if from > to: return                         @ donate.nothing
reply Segment(c, from, log[from..to])        @ donate.reply C4
# At the new member
on Segment(c, from, entries or snapshot):    @ segment.on
if not fetching for c: return                @ segment.stale
if it holds only records, and a donor may    @ segment.trimmed C9
    yet send the entries: ask it and return
add the segment to segments                  @ segment.keep C4
if no segment is missing: Join(c)            @ segment.complete C7
procedure Join(c):                           @ join.on
log ← log[1..decidedIdx] + the segments      @ join.log C4
decidedIdx ← sealedIdx                       @ join.decided C4
if self is in members: Start(c)              @ join.member C7
send Complete(c) to the donors               @ join.complete C3

== Reconfiguration / Complete handler
on Complete(c):                              @ complete.on
# complete: the members that have the log
add the sender to complete                   @ complete.keep C3
# The next configuration may need a donor
if self has been removed:                    @ complete.removed
  wait until complete holds a quorum         @ complete.quorum C5.quorum "would have kept running"
  shut down                                  @ complete.stop C5
)code";
}

}  // namespace paxoscope::omnipaxos
