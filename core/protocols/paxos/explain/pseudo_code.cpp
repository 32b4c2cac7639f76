// Single-decree Paxos as pseudo-code, in the format of view/pseudo_code.h.
#include "paxos/rules.h"

namespace paxoscope::paxos {

const char* pseudo_code() {
  return R"code(
== Phase 1 / Proposer: new ballot
on propose(value) or read:                   @ request.on
if I have learned a value:                   @ request.learned S7
  answer with it and return                  @ then
if a ballot is under way: return             @ request.busy
# Choose a ballot that no one has used
round ← highest round seen + 1               @ ballot.round S1
n ← (round, me)                              @ ballot.unique S1.server "would have made the ballot unique"
persist(round)                               @ ballot.persist S1.restart "would have remembered the round"
send Prepare(n) to the acceptors             @ ballot.prepare S2
phase ← 1; replies ← {}; highest ← none

== Phase 1 / Acceptor: Prepare handler
on Prepare(n):                               @ prepare.on
if n < promised:                             @ prepare.lower S2.lower "would have refused"
  reply Refused(n, promised); return         @ then ?refusal_replies
  Reject(n); return                          @ then ?!refusal_replies
if n = promised or n = acceptedBallot:       @ prepare.equal S2 ?!ballot_retransmission
  return                                     @ then ?!ballot_retransmission
# Promise, and report the highest accepted proposal
promised ← n                                 @ prepare.promise S2
na ← acceptedBallot                          @ prepare.report S3.two "would have reported another ballot"
persist(promised)                            @ prepare.persist S2.durable "would have waited for the disk"
reply Promise(n, na, acceptedValue)          @ prepare.reply S2

== Phase 1 / Proposer: Promise handler
on Promise(m, na, va) from a:                @ promise.on
if I am not preparing m: return              @ promise.stale
replies ← replies + a                        @ promise.add S3
# Keep the reported value with the highest ballot
if na > highest:                             @ promise.higher S3.highest "would have switched to this value"
  highest ← na; v ← va                       @ promise.adopt S3
if replies is not a phase 1 quorum:          @ promise.quorum S3.quorum "would have waited for more promises"
  return                                     @ then
# A reported value may already be chosen
if some acceptor reported a value:           @ value.reported S3.own "would have proposed the reported value"
  keep it as v                               @ then
  run phase 2 even for a read                @ value.read S7.read "would have run phase 2 first"
else if I only have reads:                   @ value.none S7
  answer "none chosen"                       @ then
  phase ← idle; return                       @ then
else: v ← my own value                       @ value.own S3
send Accept(n, v) to the acceptors           @ value.accept S4
phase ← 2; replies ← {}

== Phase 2 / Acceptor: Accept handler
on Accept(n, v):                             @ accept.on
if n < promised:                             @ accept.lower S4.lower "would have refused"
  reply Refused(n, promised); return         @ then ?refusal_replies
  Reject(n); return                          @ then ?!refusal_replies
continue even if n = promised                @ accept.equal S4.equal "would have accepted"
if n < acceptedBallot:                       @ accept.older S4.raise "would have kept the higher ballot" ?!accept_promises
  skip the next two lines                    @ then ?!accept_promises
acceptedBallot ← n                           @ accept.store S4
acceptedValue ← v
promised ← max(promised, n)                  @ accept.raise S4.raise "would have raised the promise" ?accept_promises
persist the changes                          @ accept.persist S4.durable "would have waited for the disk"
send Accepted(n, v) to the proposer          @ accept.reply S4
    and the learners

== Phase 2 / Learner: Accepted handler
on Accepted(n, v) from a:                    @ learn.on
if I am in phase 2 of ballot n:              @ learn.own S5
  replies ← replies + a                      @ then
if I have learned a value: return            @ learn.known
acceptances[n] ← acceptances[n] + a          @ learn.add S5
# A value is chosen by a quorum in one ballot
Q ← acceptances[n], of no other ballot       @ learn.ballot S5.across "would not have counted this as a quorum"
if Q is not a phase 2 quorum:                @ learn.quorum S5.one "would have waited for more acceptances"
  return                                     @ then
# Any phase 1 quorum must be able to find the value
require that quorums intersect               @ learn.intersect S5.intersect "would have needed larger quorums"
learnedValue ← v                             @ learn.decide S5
answer the waiting clients; phase ← idle

== Failures / Acceptor: outdated requests ?!refusal_replies
procedure Reject(n):                         @ reject.on S6
if it has had fewer than 3 in a row from     @ reject.silent S6
    this proposer: return
reply Refused(n, promised)                   @ else

== Failures / Proposer: retries
on Refused(m, promised):                     @ refused.on
if I am not running m: return                @ refused.stale
# Without a pause, two proposers can duel forever
wait for a random time                       @ refused.backoff S6.backoff "would have waited before retrying"
when a duel of slow ballots drags on:        @ refused.adapt S6.adapt "would have allowed a longer wait"
  wait up to 8 times as long as a ballot
after sending Prepare or Accept:             @ timer.start S6.resend "would have started the timer"
  start the proposer's timer
  add a random time to it                    @ timer.random S6.backoff "would have added a random time" ?!ballot_retransmission
on the proposer's timer:                     @ timer.on
if I was refused:                            @ timer.retry S6
  start phase 1 with a new ballot            @ then
send the phase's message again to            @ timer.resend S6.resend "would have retransmitted" ?ballot_retransmission
    the acceptors not in replies
start phase 1 with a new ballot              @ timer.abandon S6.resend "would have tried again" ?!ballot_retransmission
when promises have arrived too late:         @ timer.adapt S6.adapt "would have doubled its timeout" ?!ballot_retransmission
  double the timer's length

== Failures / Learner: catching up
when I have waited long for a value:         @ query.send S6.resend "would have asked the other servers"
  send Query to the other servers
on Query:                                    @ query.on S6
if I have learned a value:                   @ query.learned S6
  reply Decided(learnedValue)                @ then
else if I have accepted a value:             @ query.accepted S6
  reply Accepted(acceptedBallot,             @ then
      acceptedValue)
on Decided(v):                               @ query.decided S7
learnedValue ← v; phase ← idle

== Failures / Disk and restart
on disk write completed:                     @ disk.on
send the messages that waited for it
on start or restart:                         @ start.on
load promised
load acceptedBallot, acceptedValue
continue from the persisted round            @ start.round S1.restart "would have avoided old ballots"
)code";
}

}  // namespace paxoscope::paxos
