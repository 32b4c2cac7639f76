// The pseudo-code of Multi-Paxos, in the format of view/pseudo_code.h. As in Paxos Made Simple, n is a ballot
// and v a value. Each id is reported by a hook in the protocol's code.
#include "multipaxos/rules.h"

namespace paxoscope::multipaxos {

const char* pseudo_code() {
  return R"code(
== Phase 1 / Election timeout
on election timeout:                         @ campaign.on M5
round ← highest round seen + 1               @ campaign.ballot S1
ballot ← (round, self)
persist(ballot)                              @ campaign.persist S1
role ← candidate; promises ← found ← {}      @ campaign.role M5
leader ← ballot ?candidates-beat
# Phase 1a, repeated until a quorum answers
send Prepare(ballot, decidedIdx + 1) to      @ campaign.prepare
    each acceptor not in promises
when messages keep missing their ballot:     @ campaign.backoff M5.backoff "would have lengthened its election timeout"
  lengthen the election timeout

== Phase 1 / Prepare handler
on Prepare(n, first):                        @ prepare.on
if n < promised:                             @ prepare.lower S2
  reply Refused(n, promised) and return      @ then
# Phase 1b: one promise covers all slots
promised ← n; persist(promised)              @ prepare.promise S2
reply Promise(n, Report(first))              @ prepare.reply M1
# Used by Promise and by Learnt
procedure Report(first):                     @ report.on
if slot first has been compacted:            @ report.compacted M1.dropped "would have attached the snapshot"
  attach the snapshot                        @ then
return decidedIdx and each (n, v) that       @ report.slots M1
    was accepted from slot first on

== Phase 1 / Promise handler
on Promise(n, report):                       @ promise.on
if role ≠ candidate or n ≠ ballot: return    @ promise.stale
Adopt(report)                                @ promise.adopt
for each (n, v) of a slot i in report:       @ promise.each
  if n > found[i].n: found[i] ← (n, v)       @ promise.highest S3
add the sender to promises                   @ promise.count M1
if promises lacks a quorum: return           @ promise.quorum
# Finish what earlier leaders began
role ← leader                                @ lead.role M2
inherited ← the last slot in found           @ lead.inherited
for each undecided slot i ≤ inherited:       @ lead.each
  if found[i] exists:                        @ lead.found S3
    Propose(i, found[i].v)                   @ then
  else:                                      @ else
    Propose(i, no-op)                        @ lead.gap M2.gaps "would have filled the gap"

== Phase 2 / Client request
on a client's request:                       @ request.on
keep it until it is answered                 @ request.keep M5
# Also after a timeout or a leader change
if no leader is known: return                @ offer.leaderless
if it is a read that bypasses the log:       @ offer.read M7
  send Read(id) to the leader                @ then
else: send Forward(id, v) to the leader      @ else

== Phase 2 / Forward handler
on Forward(id, v):                           @ forward.on
if role = follower: return                   @ forward.follower
if id is queued or in an open slot: return   @ forward.repeat
if role = candidate or too many slots are    @ forward.wait
    undecided:
  queue it and return                        @ then
Propose(the next free slot, v)               @ forward.propose
# Phase 2a
procedure Propose(i, v):                     @ propose.on
acceptances[i] ← {}                          @ propose.reset
send Accept(ballot, i, v, decidedIdx)        @ propose.accept
    to all acceptors

== Phase 2 / Accept handler
on Accept(n, i, v, decIdx):                  @ accept.on
if n < promised:                             @ accept.lower S4
  reply Refused(n, promised) and return      @ then
Hear(n); Learn(n, decIdx)                    @ accept.learn
# Phase 2b
promised ← n                                 @ accept.promise S4
if i > decidedIdx: slots[i] ← (n, v)         @ accept.slot S4
persist(promised, slots)                     @ accept.persist S4
reply Accepted(n, i)                         @ accept.reply

== Phase 2 / Accepted handler
on Accepted(n, i):                           @ accepted.on
if role ≠ leader or n ≠ ballot or            @ accepted.stale
    i ≤ decidedIdx: return
add the sender to acceptances[i]             @ accepted.count S5
# Chosen in any order, applied in order
while acceptances[decidedIdx + 1]            @ accepted.quorum S5
    is a phase 2 quorum:
  decidedIdx ← decidedIdx + 1                @ accepted.decide M3
if decidedIdx has grown:                     @ accepted.grown
  send Decide(ballot, decidedIdx) to all     @ then

== Learning / Decide handler
on Decide(n, decIdx):                        @ decide.on
Hear(n); Learn(n, decIdx)                    @ decide.learn
procedure Learn(n, decIdx):                  @ learn.on
for each accepted slot i from                @ learn.each
    decidedIdx + 1 to decIdx:
  # An older ballot's value may have lost
  if slots[i].n ≠ n:                         @ learn.ballot M4.ballot "would have fetched the slot"
    break                                    @ then
  decidedIdx ← i                             @ learn.decide M3
if decidedIdx < decIdx, and no request       @ learn.missing M4
    was sent recently:
  send Learn(decidedIdx + 1) to the sender   @ then

== Learning / State machine
while appliedIdx < decidedIdx:               @ apply.next
  appliedIdx ← appliedIdx + 1
  # Client sessions filter out retries
  if slots[appliedIdx] is a duplicate:       @ apply.duplicate
    repeat its first result                  @ then
  else: apply it to the state machine        @ else

== Learning / Catching up
on Learn(first):                             @ fetch.on
if first ≤ decidedIdx:                       @ fetch.known M4
  reply Learnt(Report(first))                @ then
on Learnt(report): Adopt(report)             @ fetched.on
# Take what another server knows is decided
procedure Adopt(report):                     @ adopt.on
if its snapshot ends after decidedIdx:       @ adopt.snapshot M6
  replace the slots that it covers           @ then
  decidedIdx ← its last slot                 @ then
  apply it; appliedIdx ← decidedIdx          @ then
copy each decided slot after decidedIdx      @ adopt.slots M4
    to slots
decidedIdx ← the last slot copied

== Leadership / Heartbeats
send Heartbeat(ballot, decidedIdx, round)    @ beat.send M5
    to all, periodically while leading
    or campaigning ?candidates-beat
on Heartbeat(n, decIdx, round):              @ beat.on
Hear(n); Learn(n, decIdx)                    @ beat.learn
if round ≠ 0 and n ≥ promised:               @ beat.confirm M7
  reply HeartbeatReply(n, round)             @ then
when the leader's ballot has been below      @ beat.overtaken M5.overtaken "would have abandoned that ballot" ?!candidates-beat
    promised for three timeouts:
  role ← follower; leader ← promised
# Follow the highest ballot that is alive
procedure Hear(n):                           @ hear.on
if n < leader: return                        @ hear.lower
if role = follower or n > ballot:            @ hear.follow M5
  role ← follower                            @ then
  restart the election timer                 @ then
leader ← n                                   @ hear.leader M5

== Leadership / Refused handler
on Refused(n, higher):                       @ refused.on
if role = follower or n ≠ ballot: return     @ refused.stale
role ← follower                              @ refused.follow M5
leader ← max(leader, higher)
restart the election timer

== Leadership / Linearizable reads
on Read(id):                                 @ read.on
if role ≠ leader or id is known: return      @ read.follower
idx ← decidedIdx                             @ read.index
idx ← max(idx, inherited)                    @ read.inherited M7.read "would have waited for the inherited slots"
round ← round + 1; send heartbeats           @ read.round M7
on HeartbeatReply(n, r):                     @ confirm.on M7
  note that the sender confirmed round r
# No newer leader has decided anything
when a quorum has confirmed the round        @ read.reply M7
    and idx ≤ decidedIdx:
  reply ReadReply(id, idx)
on ReadReply(id, idx):                       @ readable.on M7
  serve the read once idx ≤ decidedIdx

== Housekeeping / Resend timeout
on resend timeout:                           @ resend.on
send each overdue Accept again, to the       @ resend.accept
    acceptors that have not answered
offer each overdue request again             @ resend.request M5

== Housekeeping / Taking a snapshot
on Snapshot(idx), with idx ≤ decidedIdx:     @ compact.on
snapshot ← the state after slot idx          @ compact.state M6
drop slots[1..idx]; persist(snapshot)        @ compact.drop M6
)code";
}

}  // namespace paxoscope::multipaxos
