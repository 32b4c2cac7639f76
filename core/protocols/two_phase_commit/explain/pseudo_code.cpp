// Two-phase commit as pseudo-code, in the format of view/pseudo_code.h. The variable t is a transaction.
#include "two_phase_commit/rules.h"

namespace paxoscope::two_phase_commit {

const char* pseudo_code() {
  return R"code(
== Voting / Client request
on client request(command):                  @ request.on
if I am a participant:                       @ request.role T2
  send Forward to the coordinator            @ then
else: queue the command                      @ else
on Forward(command):                         @ request.forwarded T2
queue it, unless it is a duplicate
# The coordinator runs one transaction at a time
prepared ← t ← the next transaction          @ begin.next T2
persist(t, command)
if there are no participants:                @ begin.alone T2
  outcomes[t] ← commit                       @ then
  prepared ← none; return                    @ then
send Prepare(t, command) to all              @ begin.prepare T2
start the vote timeout

== Voting / Participant: Prepare handler
on Prepare(t, command):                      @ prepare.on
if t has committed: return                   @ prepare.committed
if t has aborted:                            @ prepare.aborted T1
  reply No(t) and return                     @ then
if another transaction has the lock:         @ prepare.locked T4
  wait for the lock                          @ then
# Voting Yes gives up the right to abort
take the lock; prepared ← t                  @ prepare.lock T1
outcomes[u] ← abort for each skipped u
persist(t, command)                          @ prepare.persist T1.durable "would have waited for the disk"
reply Yes(t)                                 @ prepare.yes T1

== Voting / Coordinator: votes
on Yes(t) from p:                            @ yes.on
if t is not running: return                  @ yes.stale
votes ← votes + p                            @ yes.add T2
if a participant has not voted Yes:          @ yes.all T2.all "would have waited for every vote"
  return                                     @ then
# The commit record is the moment of decision
commitRecord ← t                             @ commit.record T2
outcomes[t] ← commit; prepared ← none
votes ← acks ← {}
persist(commitRecord)                        @ commit.persist T2.durable "would have waited for the disk"
send Commit(t) to the participants           @ commit.send T2
# One No or one missing vote aborts
on No(t):                                    @ abort.no T2
on vote timeout:                             @ abort.timeout T2
send Abort(t) to all                         @ abort.send T2
outcomes[t] ← abort; prepared ← none
votes ← {}

== Decision / Participant: outcome
on Commit(t):                                @ outcome.commit
if t is prepared:                            @ outcome.commit-prepared T1
  outcomes[t] ← commit                       @ then
  release the lock; prepared ← none          @ then
if the coordinator sent it:                  @ outcome.done T3
  persist; reply Done(t)                     @ then
on Abort(t):                                 @ outcome.abort T1
outcomes[t] ← abort, unless it is set
if t is prepared:                            @ outcome.abort-prepared T1
  release the lock; prepared ← none          @ then

== Decision / Coordinator: presumed abort
on Done(t) from p:                           @ done.on
if t ≠ commitRecord: return                  @ done.stale
acks ← acks + p                              @ done.add T3
if a participant is not in acks:             @ done.all T3.done "would have kept the commit record"
  return                                     @ then
commitRecord ← none; acks ← {}               @ done.forget T3
on resend timer:                             @ done.resend T3
send Commit to those not in acks
# Without a commit record, a transaction has aborted
on Ask(t):                                   @ presume.on
if t = commitRecord:                         @ presume.commit T3
  reply Commit(t)                            @ then
else if t has ended:                         @ presume.abort T3
  reply Abort(t)                             @ then

== Failures / Participant: in doubt
on timeout while t is prepared:              @ doubt.timeout
keep t prepared; never abort alone           @ doubt.wait T1.alone "would have kept waiting"
vote No on any waiting transaction           @ doubt.waiting T1
send Ask(t) to the other servers             @ doubt.ask T4
# Cooperative termination
on Ask(t):                                   @ ask.on
if t is prepared:                            @ ask.prepared T4
  reply InDoubt(t) and return                @ then
if I have not voted on t:                    @ ask.unvoted T4.first "would have aborted before answering"
  outcomes[t] ← abort, so I never vote Yes   @ then
persist; reply with t's outcome              @ ask.reply T4
on InDoubt(t) from p:                        @ blocked.on
if every participant is in doubt:            @ blocked.all T4
  block until the coordinator answers        @ blocked.wait T4.guess "would have blocked"

== Failures / Disk and restart
on disk write completed:                     @ disk.on
send the messages that waited for it
on restart of the coordinator:               @ restart.coordinator
if a transaction was running:                @ restart.running T3
  outcomes[t] ← abort; prepared ← none       @ then
if there is a commitRecord:                  @ restart.record T3
  send Commit again                          @ then
on restart of a participant:                 @ restart.participant
if a transaction t is prepared:              @ restart.prepared T4
  ask for its outcome                        @ then
)code";
}

}  // namespace paxoscope::two_phase_commit
