// How Multi-Paxos relates to section 3 of Lamport's Paxos Made Simple.
#include "replica/textbook.h"

#include "multipaxos/rules.h"

namespace paxoscope::multipaxos {

namespace {

constexpr DifferenceInfo kMultiPaxosDifferences[] = {
    {"A leader is elected, but the paper does not say how.",
     "Followers time out one after another, in a fixed order, and run phase 1. Leaders send heartbeats, and "
     "by default so do candidates.",
     "This is the Multi-Paxos baseline of the Omni-Paxos paper (M5)."},
    {"An acceptor answers only a Prepare that is strictly higher than its promise.",
     "It also promises an equal ballot again, and a candidate repeats its Prepare.",
     "The first Promise may have been lost."},
    {"Only a Prepare raises an acceptor's promise.", "Accepting a ballot also promises it, for all slots.",
     "A lower ballot can then never overwrite a slot."},
    {"An acceptor may ignore a ballot below its promise.",
     "It replies Refused, and the leader or candidate steps down.",
     "The paper recommends this as an optimization."},
    {"A new leader runs phase 1 for exactly the instances whose outcome it does not know.",
     "It runs phase 1 for every slot after its decided prefix, and proposes all reported entries again.",
     "A server records what is decided as a single index."},
    {"The leader, as the distinguished learner, tells the others which values are chosen.",
     "It announces only its decided index. A follower fetches each entry that it has not accepted in the "
     "leader's ballot.",
     "Most followers already have the entries (M4)."},
    {"Clients send their commands to the leader.",
     "Any server takes a command and forwards it, and client sessions filter out duplicates.",
     "A client need not know who leads."},
    {"Every command is chosen in an instance of its own.",
     "By default a read bypasses the log: the leader confirms its leadership with a heartbeat round.",
     "The method comes from the Raft dissertation (M7)."},
    {"Servers keep every instance.", "A snapshot can replace a decided prefix.",
     "This happens only on request (M6)."},
    {"The limit of α open instances binds only the leader.",
     "An acceptor also ignores an Accept that is more than α slots after its decided prefix.",
     "This bounds a Promise."},
    {"Every quorum is a majority.",
     "A scenario can give the two phases different quorum sizes, as long as they intersect.",
     "This is Flexible Paxos. The default is a majority."},
    {"A command can change the set of servers, with effect α instances later.", "Membership is fixed.",
     "Raft and OmniPaxos show reconfiguration."},
};

constexpr const char* kMultiPaxosTextbookCode = R"code(
== State
each slot is one instance of Paxos       @ state.slot
on stable storage:                       @ state.stable
  promised: the highest ballot that
      it has promised, for all slots
  slots[i]: the ballot and value that
      it last accepted in slot i
  decided: slots 1 to this are known
      to be chosen
as a candidate or leader:                @ state.leader
  ballot: its own proposal number

== Phase 1 / Candidate
when it suspects the leader:             @ campaign.on
  ballot ← a new, higher number          @ campaign.ballot
  send Prepare(ballot, decided + 1)      @ campaign.prepare
on Promise(n, proposals):                @ promise.on
  if it is not preparing n: return       @ promise.stale
  if a majority has promised:            @ !promise.quorum
    become leader                        @ lead.role
    for each undecided slot i, up to     @ lead.each
        the last one reported:
      if a proposal is reported for i:   @ lead.found
        propose(i, the value with the    @ then
            highest ballot)
      else: propose(i, no-op)            @ lead.gap

== Phase 1 / Acceptor promises
on Prepare(n, first):                    @ prepare.on
  if n < promised:                       @ prepare.lower
    refuse and return                    @ then
  promised ← n                           @ prepare.promise
  reply Promise(n, its proposals in      @ prepare.reply
      all slots from first on)

== Phase 2 / Leader
on a client's command v:                 @ forward.on
  propose(the next free slot, v)         @ forward.propose
propose(i, v):                           @ propose.on
  send Accept(ballot, i, v, decided)     @ propose.accept
on Accepted(n, i):                       @ accepted.on
  if it is not leading n: return         @ accepted.stale
  record that the sender accepted i      @ accepted.count
  while a majority has accepted          @ accepted.quorum
      slot decided + 1:
    decided ← decided + 1                @ accepted.decide
  if decided has grown:                  @ accepted.grown
    send Decide(ballot, decided)         @ then

== Phase 2 / Acceptor accepts
on Accept(n, i, v, d):                   @ accept.on
  if n < promised:                       @ accept.lower
    refuse and return                    @ then
  promised ← n                           @ accept.promise
  if i > decided: slots[i] ← (n, v)      @ accept.slot
  reply Accepted(n, i)                   @ accept.reply

== Learning / Learner
on Decide(n, d), also within Accept:     @ learn.on
  while decided < d and slot             @ learn.each
      decided + 1 has ballot n:
    decided ← decided + 1                @ learn.decide
  if decided < d:                        @ learn.missing
    fetch the missing slots              @ then
execute decided slots in order           @ apply.next
)code";

}  // namespace

const TextbookInfo& textbook() {
  static constexpr TextbookInfo kInfo{
      "section 3 of Paxos Made Simple", {}, kMultiPaxosDifferences, kMultiPaxosTextbookCode};
  return kInfo;
}

}  // namespace paxoscope::multipaxos
