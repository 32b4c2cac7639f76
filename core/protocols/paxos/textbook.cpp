// How single-decree Paxos relates to Lamport's Paxos Made Simple.
#include "replica/textbook.h"

#include <iterator>

#include "paxos/rules.h"

namespace paxoscope::paxos {

namespace {

constexpr OptimizationInfo kPaxosOptimizations[] = {
    {"refusal_replies", "Refusals", "An acceptor ignores a Prepare or Accept that is below its promise.",
     "It replies Refused with its promise, so the proposer abandons its ballot without waiting for a "
     "timeout.",
     "Paxos Made Simple §2.2, which recommends it"},
    {"ballot_retransmission", "Retransmission",
     "An acceptor answers only a Prepare that is strictly higher than its promise, so a proposer that times "
     "out tries a higher ballot.",
     "The proposer repeats its unanswered Prepare or Accept, and an acceptor promises an equal ballot again.",
     "Paxos Made Simple §3 for Accept, and Paxoscope for Prepare"},
    {"accept_promises", "Accepting also promises",
     "Only a Prepare raises an acceptor's promise, so it can accept a lower ballot after a higher one.",
     "Accepting a ballot raises the promise to that ballot.", "common in courses, such as MIT's 6.824"},
};
static_assert(std::size(kPaxosOptimizations) == static_cast<size_t>(Optimization::count));

constexpr DifferenceInfo kPaxosDifferences[] = {
    {"An acceptor accepts any proposal that its promise allows, and remembers the highest-numbered one.",
     "If it accepts a lower ballot after a higher one, it replies Accepted, but keeps and reports the higher "
     "one.",
     "Storing the latest proposal instead, as phase 2b is often read, lets two values be chosen (S4.raise)."},
    {"Proposers draw their proposal numbers from disjoint sets.",
     "A ballot is a round number and the proposer's ID, such as 2·A, and a new round is above all that the "
     "proposer has seen.",
     "The ID makes the sets disjoint. The action 'prepare A 5 x' chooses the round."},
    {"Prepare goes to a majority, and Accept to the acceptors that promised, although any set will do.",
     "Both go to all acceptors, and the proposer continues as soon as a majority has answered.",
     "A proposer cannot know which acceptors are reachable. Drop messages to get a smaller set."},
    {"One distinguished proposer is elected to guarantee progress.",
     "There is no election. A proposer waits for a random time before it retries, and longer on a slow "
     "network.",
     "The paper leaves the election open, and randomness also ends a duel."},
    {"An acceptor may tell a proposer that its ballot is too low, and progress relies on the proposer "
     "finding out.",
     "Even without refusals, an acceptor refuses the third outdated request in a row from one proposer.",
     "A proposer that is far behind would otherwise need one timeout for every round that it has missed."},
    {"Acceptors report to all learners, or to distinguished learners that tell the others.",
     "Accepted goes to all learners and to the proposer, which stores the chosen value and starts no more "
     "ballots.",
     "The proposer has to answer its client."},
    {"A learner that has missed the outcome can ask the acceptors, or have a proposer issue a proposal.",
     "After a timeout it sends Query, and each server replies Decided if it knows the value, or else repeats "
     "its Accepted.",
     "The paper names no messages for this."},
    {"There are no clients or reads.",
     "A read runs phase 1, and also phase 2 if an acceptor reports a value.",
     "A reported value is not necessarily chosen."},
    {"Every quorum is a majority of the acceptors.",
     "A scenario can give the two phases different quorum sizes, as long as they intersect.",
     "This is Flexible Paxos. The default is a majority."},
};

constexpr const char* kPaxosTextbookCode = R"code(
== State
acceptor, on stable storage:             @ state.acceptor
  promised: the number of the highest
      Prepare that it has answered
  na, va: the number and value of the
      highest proposal it has accepted
proposer:                                @ state.proposer
  n: its proposal number (ballot)
  v: the value that it proposes
learner:                                 @ state.learner
  chosen: the value, once it knows it

== Phase 1 / 1a: Proposer sends Prepare
to propose a value, or on a timeout:     @ request.on|timer.on
  n ← a proposal number of its own,      @ ballot.unique
      above all that it has used
  write n to stable storage              @ ballot.persist
  send Prepare(n) to the acceptors       @ ballot.prepare

== Phase 1 / 1b: Acceptor promises
on Prepare(n):                           @ prepare.on
  if n < promised:                       @ prepare.lower
    ignore it and return                 @ then ?!refusal_replies
    reply Refused and return             @ then ?refusal_replies
  if n = promised or n = na:             @ prepare.equal ?!ballot_retransmission
    ignore it and return                 @ then ?!ballot_retransmission
  promised ← n                           @ prepare.promise
  write it to stable storage             @ prepare.persist
  reply Promise(n, na, va)               @ prepare.reply

== Phase 2 / 2a: Proposer sends Accept
on Promise(m, na, va):                   @ promise.on
  if it is not preparing m: return       @ promise.stale
  if na is the highest so far:           @ promise.higher
    remember va                          @ promise.adopt
  if no majority has promised: return    @ promise.quorum
  if any Promise reports a proposal:     @ value.reported
    v ← the remembered va                @ then
  else: v ← its own value                @ value.own
  send Accept(n, v) to the acceptors     @ value.accept

== Phase 2 / 2b: Acceptor accepts
on Accept(n, v):                         @ accept.on
  if n < promised:                       @ accept.lower
    ignore it and return                 @ then ?!refusal_replies
    reply Refused and return             @ then ?refusal_replies
  if n < na:                             @ accept.older ?!accept_promises
    keep na and va                       @ then ?!accept_promises
  else: na ← n                           @ accept.store ?!accept_promises
    va ← v
  na ← n                                 @ accept.store ?accept_promises
  va ← v
  promised ← n                           @ accept.raise ?accept_promises
  write them to stable storage           @ accept.persist
  send Accepted(n, v)                    @ accept.reply
      to the learners

== Learning / Learner counts
on Accepted(n, v) from acceptor a:       @ learn.on
  if chosen is known: return             @ learn.known
  record that a has accepted n           @ learn.add
  if a majority has accepted n:          @ !learn.quorum
    chosen ← v                           @ learn.decide
)code";

}  // namespace

const TextbookInfo& textbook() {
  static constexpr TextbookInfo kInfo{"Paxos Made Simple", kPaxosOptimizations, kPaxosDifferences,
                                      kPaxosTextbookCode};
  return kInfo;
}

}  // namespace paxoscope::paxos
