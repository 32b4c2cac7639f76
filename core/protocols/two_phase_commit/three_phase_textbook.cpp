// How three-phase commit relates to Skeen's protocol, as Bernstein, Hadzilacos and Goodman present it.
#include "replica/textbook.h"
#include "two_phase_commit/three_phase_rules.h"

namespace paxoscope::two_phase_commit::three_phase {
namespace {

constexpr DifferenceInfo kThreePhaseCommitDifferences[] = {
    {"The messages are VOTE-REQ and STATE-REQ, and the states are uncertain and committable.",
     "They are called Prepare and StateRequest, and in doubt and pre-committed.",
     "The names match those of two-phase commit."},
    {"In Skeen's paper, the backup coordinator moves all sites to its own state and decides from that.",
     "It collects the states, and commits if any server is pre-committed.",
     "This is the termination rule of Bernstein, Hadzilacos and Goodman."},
    {"Each site tracks which sites are up, and sends UR-ELECTED to the lowest.",
     "A participant sends Ask to all, and takes over if no lower operational server answers within a "
     "timeout.",
     "The same round finds a server that already knows the outcome, as in two-phase commit."},
    {"A backup coordinator sends PRE-COMMIT only to the sites that are uncertain.",
     "It sends PreCommit to every operational server.",
     "It then runs the same code as the first coordinator."},
    {"After a total failure, the sites can decide once the last one to fail has recovered.",
     "They wait for a server that knows the outcome, or abort once all have restarted.",
     "Finding the last server to fail would need a list of operational servers on every disk."},
    {"Any process may vote No.",
     "A participant votes No only if an earlier transaction holds its lock, or it has already aborted.",
     "A transaction is one command that always succeeds."},
    {"Transactions run concurrently, and any site may start one.",
     "The first server starts them all, one at a time. While it is down, no new transaction starts.",
     "Non-blocking means that a transaction that has begun can finish."},
};

constexpr const char* kThreePhaseCommitTextbookCode = R"code(
== State
t: a transaction                         @ state.transaction
in doubt, or uncertain: it has voted     @ state.doubt
    Yes and has heard nothing more
pre-committed, or committable: it        @ state.precommitted
    knows that all have voted Yes
operational: it has not crashed          @ state.operational
    since it voted
an outcome is on disk before it is sent  @ state.log

== Commit protocol / Coordinator
to commit transaction t:                 @ begin.next
  send Prepare(t) to the participants    @ begin.prepare
on a vote:                               @ vote.on
  if the voting is over: return          @ vote.stale
  if it is No:                           @ vote.no
    abort; send Abort(t)                 @ then
  if all have voted Yes:                 @ !vote.all
    send PreCommit(t)                    @ vote.done
on a timeout for a vote:                 @ vote.timeout
  abort; send Abort(t)
on Ack(t):                               @ ack.on
  if all have replied Ack:               @ !ack.all
    commit; send Commit(t)               @ ack.commit
on a timeout for an Ack:                 @ ack.timeout
  commit; send Commit(t)                 @ ack.crashed

== Commit protocol / Participant
on Prepare(t):                           @ prepare.on
  if it cannot commit t:                 @ prepare.refuse
    abort; reply No(t) and return        @ then
  write the yes record                   @ prepare.persist
  reply Yes(t); it is now in doubt       @ prepare.yes
on PreCommit(t):                         @ precommit.on
  become pre-committed; reply Ack(t)     @ precommit.ack
on Commit(t) or Abort(t):                @ outcome.on
  do so, and release t's locks

== Failures / Termination protocol
on a timeout for the coordinator:        @ elect.start
  send Ask(t) to the other servers
on a timeout for their answers:          @ elect.end
  if no lower server is operational:     @ !elect.lower
    take over; send StateRequest(t)      @ elect.win
on Ask(t) or StateRequest(t):            @ report.on
  abort t if it has not voted
  reply with its state or outcome
on a state: note it                      @ state.on
on having the operational states,        @ rule.on
    if t is still undecided:
  if any is pre-committed:               @ rule.any
    if others are operational:           @ rule.others
      send PreCommit(t); await Acks      @ then
    else: commit; send Commit(t)         @ rule.commit
  else: abort; send Abort(t)             @ rule.abort

== Failures / Recovery
on a restart:                            @ restart.on
  if t is prepared but undecided:        @ restart.prepared
    only ask for the outcome             @ restart.passive
on Recovering(t):                        @ recover.on
  if all have restarted undecided:       @ !recover.all
    abort; send Abort(t)                 @ recover.abort
)code";

}  // namespace

const TextbookInfo& textbook() {
  static constexpr TextbookInfo kInfo{"chapter 7 of Bernstein, Hadzilacos and Goodman",
                                      {},
                                      kThreePhaseCommitDifferences,
                                      kThreePhaseCommitTextbookCode};
  return kInfo;
}

}  // namespace paxoscope::two_phase_commit::three_phase
