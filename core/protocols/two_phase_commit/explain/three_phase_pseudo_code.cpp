// Three-phase commit as pseudo-code, in the format of view/pseudo_code.h. The variable t is a transaction.
#include "two_phase_commit/three_phase_rules.h"

namespace paxoscope::two_phase_commit::three_phase {

const char* pseudo_code() {
  return R"code(
== Voting / Client request
on client request(command):                  @ request.on
if I am a participant:                       @ request.role N1
  send Forward to the coordinator            @ then
else: queue the command                      @ else
on Forward(command):                         @ request.forwarded N1
queue it, unless it is a duplicate
# The coordinator runs one transaction at a time
prepared ← t ← the next transaction          @ begin.next N1
persist(t, command)
if there are no participants:                @ begin.alone N1
  finish(commit) and return                  @ then
send Prepare(t, command) to all              @ begin.prepare N1
phase ← voting

== Voting / Participant: Prepare handler
on Prepare(t, command):                      @ prepare.on
if t is prepared or committed: return        @ prepare.repeated
if t has aborted, or the lock is taken:      @ prepare.refuse N1
  outcomes[t] ← abort                        @ then
  reply No(t) and return                     @ then
take the lock; prepared ← t                  @ prepare.lock N1
outcomes[u] ← abort for each skipped u
phase ← following
persist(t, command)                          @ prepare.persist N1.durable "would have waited for the disk"
reply Yes(t)                                 @ prepare.yes N1

== Voting / Coordinator: votes
on Yes(t) or No(t) from p:                   @ vote.on
if not voting on t: return                   @ vote.stale
if it is No:                                 @ vote.no N1
  decide(abort) and return                   @ then
votes ← votes + p                            @ vote.add N1
if a participant has not voted Yes:          @ vote.all N1.all "would have waited for every vote"
  return                                     @ then
preCommit(all participants)                  @ vote.done N2
on timeout while voting:                     @ vote.timeout N1
decide(abort)

== Pre-commit / Coordinator: PreCommit
preCommit(servers):                          @ round.send N2
preCommitted ← true; awaited ← servers
phase ← pre-committing
send PreCommit(t) to the servers
on Ack(t) from p:                            @ ack.on
if not pre-committing t: return              @ ack.stale
awaited ← awaited − p                        @ ack.count N2
if awaited is not empty:                     @ ack.all N2.acks "would have waited for every Ack"
  return                                     @ then
decide(commit)                               @ ack.commit N2
# A silent server is taken to have crashed
on timeout while pre-committing:             @ ack.timeout
decide(commit)                               @ ack.crashed N2.timeout "would have committed"

== Pre-commit / Participant: PreCommit handler
on PreCommit(t):                             @ precommit.on
if t is not prepared, or recovering:         @ precommit.stale N5
  return                                     @ then
preCommitted ← true; reply Ack(t)            @ precommit.ack N2
if following, restart the timeout

== Decision / The outcome
decide(outcome):                             @ decide.send
finish(outcome); persist; send it to all
on Commit(t) or Abort(t):                    @ outcome.on
if t is prepared:                            @ outcome.prepared
  finish(that outcome)                       @ then
else if it is Abort and t is new:            @ outcome.unvoted N1
  outcomes[t] ← abort                        @ then
finish(commit): outcomes[t] ← commit         @ finish.commit N2
finish(abort): outcomes[t] ← abort           @ finish.abort N1
release the lock; prepared ← none            @ finish.release N1
phase ← idle; preCommitted ← false
votes ← awaited ← up ← {}

== Termination / Election
on timeout while following:                  @ elect.start N3
phase ← electing; ask()
ask(): up ← {}; send Ask(t) to all           @ ask.send N3
on timeout while electing:                   @ elect.end
if a server in up has a lower ID:            @ elect.lower N3.lowest "would have left the decision to that server"
  ask() and return                           @ then
# This server is now the backup coordinator
phase ← collecting; awaited ← up             @ elect.win N3.elect "would have taken over"
send StateRequest(t) to up

== Termination / Reporting a state
on Ask(t) or StateRequest(t):                @ report.on
if I have not voted on t:                    @ report.unvoted N3
  outcomes[t] ← abort, so I never vote Yes   @ then
if t has an outcome:                         @ report.outcome N3
  persist; reply with the outcome            @ then
else if recovering:                          @ report.recovering N5
  reply Recovering(t)                        @ then
else if preCommitted:                        @ report.state N4
  reply PreCommitted(t)                      @ then
else: reply InDoubt(t)                       @ else

== Termination / Backup coordinator
on InDoubt(t) or PreCommitted(t) from p:     @ state.on
if electing for t:                           @ state.electing N3
  up ← up + p                                @ then
if not collecting for t: return              @ state.stale
if it is PreCommitted:                       @ state.adopt N4
  preCommitted ← true                        @ then
awaited ← awaited − p                        @ state.count N4
# The termination rule
once awaited is empty, or on timeout:        @ rule.on
if preCommitted:                             @ rule.any N4.commit "would have gone on to commit"
  if up is not empty:                        @ rule.others N4.precommit "would have sent PreCommit first"
    preCommit(up) and return                 @ then
  decide(commit) and return                  @ rule.commit N4
decide(abort)                                @ rule.abort N4

== Recovery / Disk and restart
on disk write completed:                     @ disk.on
send the messages that waited for it
on restart:                                  @ restart.on
if a transaction t is prepared:              @ restart.prepared N5
  phase ← recovering                         @ restart.passive N5.passive "would have waited to be told the outcome"
  awaited ← the other servers; ask()
on timeout while recovering: ask()           @ recover.timeout N5
on Recovering(t) from p:                     @ recover.on
if not recovering t: return                  @ recover.stale
awaited ← awaited − p                        @ recover.count N5
if awaited is not empty:                     @ recover.all N5.all "would have waited for every server"
  return                                     @ then
decide(abort)                                @ recover.abort N5
)code";
}

}  // namespace paxoscope::two_phase_commit::three_phase
