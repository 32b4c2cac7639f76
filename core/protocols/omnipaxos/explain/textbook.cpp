// How this OmniPaxos differs from the Omni-Paxos paper, and the paper's algorithm as short pseudo-code.
#include "replica/textbook.h"

#include <iterator>

#include "omnipaxos/config/rules.h"

namespace paxoscope::omnipaxos {

namespace {

// The simulator itself acts on staggered_rounds, and in part on leader_priority (world/hosts.cpp).
constexpr OptimizationInfo kOptimizations[] = {
    {"immediate_takeover", "Immediate takeover",
     "A server that misses the leader only raises its ballot. The next heartbeat round elects the highest "
     "of the raised ballots.",
     "It elects itself at once. That saves a round, but several servers may start a prepare phase.",
     "Paxoscope"},
    {"leader_priority", "Priority for the first leader",
     "A ballot is a number and a server ID, so 1·E is higher than 1·A.",
     "The first leader's ballots have a priority that is not displayed and wins every tie, so 1·A can be "
     "higher than 1·E.",
     "The OmniPaxos library's ballot priorities"},
    {"staggered_rounds", "Staggered heartbeat rounds",
     "The election proceeds in heartbeat rounds, which textbook mode starts together on all servers.",
     "Each server's rounds start at a random offset. The paper allows that, but a server whose round ends "
     "early may elect itself before a higher ballot exists.",
     "Paxoscope's simulator"},
    {"explicit_rejection", "Explicit rejection",
     "A message from a lower ballot is ignored. A leader steps down when it promises or elects a higher "
     "ballot, or a relay offers one.",
     "The receiver answers with NotAccepted, and that makes the old leader step down.",
     "Later versions of the OmniPaxos library"},
    {"piggybacked_decide", "Piggybacked decided index", "A follower learns of decisions only from Decide.",
     "Accept and AcceptSync carry the leader's decided index too.", "The OmniPaxos library"},
    {"resumed_sync", "Resumed synchronization",
     "A follower that is prepared again in the same ballot is sent everything after its decided index.",
     "It is sent only the entries after the end of its log.", "The OmniPaxos library"},
    {"sync_announcement", "Announcing a synchronized quorum",
     "The leader sends Decide only when there is a new decided index.",
     "It also sends Decide as soon as a quorum has accepted its log, so that futures are cancelled sooner.",
     "Paxoscope"},
    {"relays", "Relays",
     "A server that cannot reach the leader cannot get proposals decided, and a heartbeat reply carries "
     "only the sender's own ballot and flag.",
     "A neighbour passes the proposals on. To offer that, its heartbeat replies also carry the ballot that "
     "it has promised.",
     "Paxoscope"},
    {"early_prepare_request", "PrepareRequest from a new server",
     "A new server waits for the first Prepare. PrepareRequest follows only a restart or a dropped session.",
     "A new server also sends PrepareRequest at each resend timeout, until it has promised a ballot.",
     "Paxoscope"},
    {"orphan_reports", "Reporting orphaned promises",
     "An idle leader does not learn that its followers have promised a higher ballot whose owner has since "
     "lost its "
     "quorum. If no other server reaches a quorum, their proposals wait for ever.",
     "A heartbeat reply carries the sender's promise if it cannot reach that ballot's owner, and the leader "
     "takes over with a higher ballot.",
     "Paxoscope"},
};
static_assert(std::size(kOptimizations) == static_cast<size_t>(Optimization::count));

constexpr DifferenceInfo kDifferences[] = {
    {"Links are FIFO sessions that lose nothing until the session drops.",
     "Promise and AcceptSync carry a session number, Accept carries an index, and a follower reports a gap "
     "in Accepted (P2, P5, P6).",
     "The simulator can lose, duplicate and reorder any message."},
    {"Nothing is retransmitted, and an Accept carries one command.",
     "A resend timer repeats whatever is unanswered, with all missing entries in one Accept. An empty Accept "
     "repeats the latest Decide until the follower confirms it (P8).",
     "Otherwise one lost message could stall a follower for ever."},
    {"Clients propose at the leader, and the paper does not say how they learn the outcome.",
     "Any server takes a proposal and forwards it. Each proposal has a shadow entry and a future, which is "
     "resolved or cancelled (P11, F1–F8).",
     "The shadow log comes from a design proposal for the OmniPaxos library. It stays on because it answers "
     "clients and filters duplicated messages, and it never changes which log a leader adopts."},
    {"The election sees only heartbeats.",
     "It also treats the server's own promise as an elected ballot. A server that cannot reach the owner of "
     "its promise answers a lower ballot with NotAccepted, and the sender's election does the same (P9).",
     "If a server fails after its Prepare has reached some others, no heartbeat carries its ballot any more, "
     "and a leader with a lower ballot would be ignored for ever."},
    {"A link works in both directions or in neither.",
     "A server ignores new ballots from a peer whose heartbeat requests keep arriving without any reply "
     "(P9).",
     "Otherwise it would promise each of that peer's ballots, miss its owner and outbid it, for ever."},
    {"Every ballot starts with number 0, and the highest is elected.",
     "Number 0 is never a candidate. The first leader starts with number 1, and so does every server if the "
     "scenario names none (B2).",
     "A scenario can then choose its first leader, and a restarted server cannot be elected in a ballot "
     "that it has already used."},
    {"The elected ballot, l, is persistent.", "After a restart, it is set to the promised ballot (P10).",
     "That saves a disk write. The two differ only until the elected leader's Prepare arrives."},
    {"In Figure 4, qc is true at every start, and once false, it becomes true again only when the server "
     "raises its ballot.",
     "qc says whether the last round reached a majority, and it is false after a restart (B1).",
     "The flag then always means what its name says. The authors' own code also sets it in every round."},
    {"A heartbeat round has a fixed length.", "Rounds grow longer while replies keep arriving late (B1).",
     "The paper assumes that the length eventually suffices, but a scenario can choose any latency."},
    {"A late Promise with the adopted log's ballot is synchronized from the adopted log's length.",
     "The sync index is the shorter of the two logs' lengths (P4).",
     "The follower's log may be the shorter one, and would be left with a gap."},
    {"After a dropped session, both ends are told, and a follower of that peer enters the recover phase.",
     "Only the reconnect action tells a server. A leader then sends Prepare, and any other server sends "
     "PrepareRequest (P10).",
     "The simulator has no sessions, and retransmission repairs a link that has healed."},
    {"Writes to persistent state take no time.",
     "Promise and Accepted wait for their writes, and a server whose disk has stalled withdraws from the "
     "election (P1, P7, B2).",
     "This shows only if the scenario gives the disks a latency or stalls one."},
    {"Quorums are majorities, and Figure 3 neither batches nor compacts the log.",
     "Flexible quorums, ballot priorities, calm takeover, batching, snapshots and a designated leader after "
     "a stop-sign are available.",
     "Each is used only if the scenario asks for it."},
    {"Reconfiguration migrates the whole log.",
     "A log can be trimmed. Its server then refuses new members, and a removed server may learn only "
     "the outcomes of its own proposals (C9, C10).",
     "This shows only if the scenario trims the log."},
    {"The messages are called HBRequest, HBReply and PrepareReq.",
     "They are displayed as Heartbeat request, Heartbeat reply and PrepareRequest.",
     "The textbook pseudo-code uses the paper's names."},
};

// Hooks that the implementation's listing lacks, such as "promise.quorum", exist for this one.
constexpr const char* kTextbookCode = R"code(
== Leader election / State of the election
# Persistent
l: the ballot elected last               @ state.l
# Volatile
b: the own ballot, (number, server)      @ state.b
qc: this server is quorum-connected      @ state.qc
r: the current heartbeat round           @ state.r
ballots: the replies of round r          @ state.ballots

== Leader election / Heartbeat timeout
on heartbeat timeout:                    @ round.on
  if |ballots| + 1 < majority:           @ round.quorum
    qc ← false                           @ then
  else: qc ← true; checkLeader()         @ else
  clear ballots; r ← r + 1               @ round.next
  send HBRequest(r) to all peers         @ round.request
checkLeader():                           @ round.check B2
  # Number 0 is not a candidate here
  max ← the highest ballot with qc,      @ round.top
      among ballots and (b, qc)
  if there is none, or max < l:          @ round.lost
    b ← (l.number + 1, self)             @ round.raise
    l ← b; trigger Leader(l)             @ round.take-over ?immediate_takeover
  else if max > l:                       @ round.higher
    l ← max; trigger Leader(l)           @ round.elect

== Leader election / Heartbeats
on HBRequest(rnd) from s:                @ heartbeat.on
  send HBReply(rnd, b, qc) to s          @ heartbeat.reply
on HBReply(rnd, ballot, flag):           @ heartbeat-reply.on
  if rnd ≠ r: return                     @ heartbeat-reply.late
  add (ballot, flag) to ballots          @ heartbeat-reply.keep

== Prepare phase / State of Sequence Paxos
# Persistent
log: the accepted commands               @ state.log
promisedRnd: highest ballot promised     @ state.promised
acceptedRnd: the ballot of the log       @ state.accepted
decidedIdx: the decided log's length     @ state.decided
# Volatile
state: (role, phase)                     @ state.state
# Volatile, at a leader
currentRnd: the ballot that it leads     @ state.current
promises: one per server that promised   @ state.promises
maxProm: the one with the newest log     @ state.max
accepted[f]: f's log length              @ state.lengths
buffer: commands that have to wait       @ state.buffer
# Functions
prefix(i), suffix(i): the log up to,     @ state.functions
    and after, index i

== Prepare phase / Leader event
on Leader(n) from the election:          @ lead.on
  if n is another server's ballot, or    @ lead.other
      n ≤ promisedRnd:
    role ← follower; return              @ then ?!explicit_rejection
    return                               @ then ?explicit_rejection
  state ← (leader, prepare)              @ lead.state
  reset accepted[], maxProm and buffer
  promises ← {its own, with sfx = []}
  currentRnd ← promisedRnd ← n           @ lead.promise
  send Prepare(n, acceptedRnd,           @ lead.prepare
      |log|, decidedIdx) to all peers

== Prepare phase / Prepare
on Prepare(n, accRnd, logIdx, decIdx):   @ prepare.on
  if n < promisedRnd:                    @ prepare.lower
    return                               @ then ?!explicit_rejection
    reply NotAccepted; return            @ then ?explicit_rejection
  state ← (follower, prepare)            @ prepare.state
  promisedRnd ← n                        @ prepare.promise
  if acceptedRnd > accRnd:               @ prepare.newer
    sfx ← suffix(decIdx)                 @ then
  else if acceptedRnd = accRnd:          @ prepare.same
    sfx ← suffix(logIdx)                 @ then
  else: sfx ← []                         @ else
  reply Promise(n, acceptedRnd,          @ prepare.reply
      |log|, decidedIdx, sfx)

== Prepare phase / Promise
on Promise(n, accRnd,                    @ promise.on
    logIdx, decIdx, sfx) from f:
  if not leading n: return               @ promise.stale
  add it to promises                     @ promise.keep
  if phase = accept:                     @ promise.late
    synchronize(f)                       @ then
  else if |promises| ≥ majority:         @ promise.quorum P3
    adopt()                              @ then

== Prepare phase / Adopting a log
adopt():                                 @ adopt.start P3
  maxProm ← the promise with the         @ adopt.rank
      highest (accRnd, logIdx)
  if maxProm.accRnd ≠ acceptedRnd:       @ adopt.newer P3
    log ← prefix(decidedIdx)             @ then
  append maxProm.sfx to log              @ adopt.suffix P3
  append buffer to log, unless           @ adopt.append
      log ends with a stop-sign
  acceptedRnd ← currentRnd               @ adopt.accepted
  state ← (leader, accept)               @ adopt.phase
  accepted[self] ← |log|
  synchronize each f in promises         @ adopt.sync

== Prepare phase / Synchronizing a follower
synchronize(f):                          @ sync.on
  p ← f's promise                        @ sync.promise
  if p.accRnd = currentRnd:              @ sync.current ?resumed_sync
    syncIdx ← p.logIdx                   @ then ?resumed_sync
  else if p.accRnd = maxProm.accRnd:     @ sync.adopted ?resumed_sync
  if p.accRnd = maxProm.accRnd:          @ sync.adopted ?!resumed_sync
    syncIdx ← min(p.logIdx,              @ sync.clip
        maxProm.logIdx)
  else: syncIdx ← p.decIdx               @ else
  send AcceptSync(currentRnd,            @ sync.send
      suffix(syncIdx), syncIdx) to f
  if f is late and lacks a decision:     @ send.decide ?!piggybacked_decide
    send Decide(currentRnd, decidedIdx)

== Prepare phase / AcceptSync
on AcceptSync(n, sfx, syncIdx):          @ accept-sync.on
  if n ≠ promisedRnd: return             @ accept-sync.ballot
  if phase ≠ prepare: return             @ accept-sync.phase
  log ← prefix(syncIdx) + sfx            @ accept-sync.log
  acceptedRnd ← n                        @ accept-sync.accepted
  state ← (follower, accept)
  reply to the leader with               @ accept.reply
      Accepted(n, |log|)
  decidedIdx ← the leader's              @ deliver.decided ?piggybacked_decide

== Accept phase / Proposal
on Proposal(C):                          @ propose.on|forward.each
  if state ≠ (leader, accept), or        @ propose.pending
      log ends with a stop-sign:
    buffer or forward C; return          @ then
  append C to log                        @ propose.append|forward.append
  accepted[self] ← |log|
  for each follower f in promises:       @ send.accept
    send Accept(currentRnd, C) to f

== Accept phase / Accept
on Accept(n, C):                         @ accept.on
  if n ≠ promisedRnd: return             @ accept.ballot
  if phase ≠ accept: return              @ accept.phase
  append C to log                        @ accept.append
  reply to the leader with               @ accept.reply
      Accepted(n, |log|)
  decidedIdx ← the leader's              @ deliver.decided ?piggybacked_decide

== Accept phase / Accepted
on Accepted(n, logIdx) from f:           @ accepted.on
  if state ≠ (leader, accept), or        @ accepted.stale
      n ≠ currentRnd: return
  accepted[f] ← logIdx                   @ accepted.keep
  # Chosen once a majority has it, decided once known
  if logIdx > decidedIdx, and            @ accepted.majority P7
      a majority has accepted logIdx:
    decidedIdx ← logIdx                  @ deliver.decided
    for each f in promises, send         @ send.decide
        Decide(currentRnd, decidedIdx)

== Accept phase / Decide
on Decide(n, decIdx):                    @ decide.on
  if n ≠ promisedRnd: return             @ decide.ballot
  if phase ≠ accept: return              @ decide.phase
  decidedIdx ← decIdx                    @ deliver.decided

== Recovery / Restart and reconnection
on restart:                              @ restart.on
  state ← (follower, recover)            @ restart.state
  send PrepareReq to all peers           @ restart.request
on reconnection to s:                    @ reconnect.on
  if role = leader: send Prepare to s    @ reconnect.leader
  else: send PrepareReq to s             @ else
on PrepareReq from f:                    @ request.on
  if role ≠ leader: return               @ request.follower
  send Prepare to f                      @ request.prepare
)code";

}  // namespace

const TextbookInfo& textbook() {
  static constexpr TextbookInfo kTextbook{"Figures 3 and 4 of the Omni-Paxos paper", kOptimizations,
                                          kDifferences, kTextbookCode};
  return kTextbook;
}

}  // namespace paxoscope::omnipaxos
