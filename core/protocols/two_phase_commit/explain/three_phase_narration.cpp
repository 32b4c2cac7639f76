// The sentences for the steps of three-phase commit, in the format of world/narration.h. The line ids are
// those of three_phase_pseudo_code.cpp. Outcomes come first, because one step can run several handlers.
#include "two_phase_commit/three_phase_rules.h"

namespace paxoscope::two_phase_commit::three_phase {

const char* narration() {
  return R"text(
when restart.on
= [ask.send(transaction)] Server {s} restarts, and asks about transaction {transaction}.
= Server {s} restarts.
- [restart.prepared+] Its disk has the transaction but no outcome. The others may have decided either way without it.
| Its disk has no prepared transaction, so it holds no lock.

# Outcomes

when finish.commit(transaction)
= [decide.send] {s} decides to commit transaction {transaction}.
= {s} commits transaction {transaction} and releases its lock.
- [outcome.on] {from} reports that the outcome is Commit.
| [begin.alone+] There are no participants, so it needs no votes.
| [ack.timeout(silent)] No Ack came from {silent}, and three-phase commit takes silence to mean a crash.
| [ack.all!(missing)] {missing} {missing|has|have} not replied Ack, and may still be in doubt.
| [ack.commit] Every Ack has arrived, so none of those servers is in doubt.
| [rule.others!] A server is pre-committed, but others may still be in doubt.
| It is pre-committed, and no operational server has answered, so it assumes that the others have crashed.

when finish.abort(transaction)
= [decide.send] {s} decides to abort transaction {transaction}.
= {s} aborts transaction {transaction} and releases its lock.
- [outcome.on] {from} reports that the outcome is Abort.
| [vote.no+] {from} has voted No, and a commit needs a Yes from every participant.
| [vote.timeout(missing votes)] The timeout expired without a vote from {missing votes}.
| [ack.timeout(silent)] No Ack came from {silent}, but a pre-committed server may go on to commit.
| [rule.any!] A server is pre-committed, so an earlier coordinator may have committed.
| [rule.abort {unsafe}] It has found no pre-committed server.
| [rule.abort] It has found no pre-committed server. That is safe after a crash, but not under a partition: the
  protocol's known limit.
| [recover.all!(missing)] {missing} may have committed.
| Every server has restarted without an outcome, so none has committed.

when outcome.on(transaction)
= {s} hears the outcome of transaction {transaction}, and has no lock to release.
- It has not prepared that transaction, or already has an outcome, which is final.

# Voting and pre-commit

when round.send(receivers)
= {s} sends PreCommit to {receivers}.
- [vote.all!(missing votes)] {missing votes} {missing votes|has|have} not voted Yes.
| [vote.done] Every participant has voted Yes.
| A server is pre-committed, so the termination rule says to commit.
~ It may not commit while an operational server is still in doubt.

when begin.next(transaction, _, command) begin.prepare(participants)
= {s} starts transaction {transaction} for {command}.
- It asks {participants} to vote.
~ It will commit only if {participants|that vote is|all votes are} Yes.
- [!{sent} {writing}] Prepare leaves once the transaction is on disk.

when request.forwarded(command)
= {s} does not start a transaction for {command} now.
- The coordinator runs one transaction at a time, and takes each forwarded request only once.

when request.on(command)
= [request.role+] {s} forwards {command} to the coordinator.
= {s} queues {command}.
- [request.role+] Only the coordinator starts transactions.
| The coordinator runs one transaction at a time, and transaction {length} is still running.

when prepare.on(transaction, command)
= [prepare.lock] {s} prepares {command} and votes Yes on transaction {transaction}.
= [prepare.refuse+] {s} votes No on transaction {transaction}.
= {s} ignores a repeated Prepare for transaction {transaction}.
- [prepare.lock] It takes the lock, and is in doubt until it learns how the others have voted.
| [prepare.refuse+] It has already aborted that transaction, or another one still holds the lock.
| It has already voted Yes.
- [prepare.yes !{sent} {writing}] The vote leaves once it is on disk.

when vote.on(transaction)
= [vote.stale+] {s} ignores {from}'s vote on transaction {transaction}.
= [vote.all+(missing votes)] {s} counts {from}'s Yes, and waits for {missing votes}.
= {s} counts {from}'s Yes, but needs more.
- [vote.stale+] It is no longer collecting votes on that transaction.
| Too few participants have voted on transaction {transaction}.

when precommit.on(transaction)
= [precommit.ack] {s} is pre-committed in transaction {transaction}, and replies Ack.
= {s} ignores PreCommit for transaction {transaction}.
- [precommit.ack] PreCommit says that all have voted Yes. It is not yet the decision, so {s} keeps its lock.
| It has restarted since it voted, or that transaction does not hold its lock.

when ack.on(transaction)
= [ack.all+(missing)] {s} counts {from}'s Ack, and waits for {missing}.
= {s} ignores {from}'s Ack for transaction {transaction}.
- [ack.all+] It may not commit while an operational server is still in doubt.
| It is no longer collecting Acks for that transaction.

# Termination and recovery

when ask.send(transaction)
= [elect.start] {s} times out, and asks the others about transaction {transaction}.
= {s} asks the others about transaction {transaction} again.
- [elect.start] It suspects that the coordinator has crashed. The answers will show who is operational.
| [elect.lower+(lower)] {lower} {lower|has a lower ID|have lower IDs} and answered, so {s} does not take over.
| [recover.timeout] It has restarted, so it must be told the outcome.
| Nobody has reported the outcome.

when elect.win
= {s} takes over as the backup coordinator.
- [elect.lower!(lower)] {lower} answered, and may be coordinating too.
| No operational server with a lower ID has answered, so it assumes that those have crashed.
- It sends StateRequest to the servers that did answer.

when report.on(transaction)
= [report.outcome+] {s} tells {from} the outcome of transaction {transaction}.
= [report.recovering+] {s} tells {from} that it has restarted without an outcome.
= [report.state+] {s} tells {from} that it is pre-committed.
= {s} tells {from} that it is in doubt.
- [report.unvoted+] It knows of no Yes vote of its own, so it aborts, and then the transaction cannot commit.
| [report.outcome+] It has already finished that transaction.
| [report.recovering+] It may have missed messages while it was down, so its state does not count.
| The answer also shows that {s} is operational.

when state.on(transaction)
= [state.electing+] {s} notes that {from} is operational.
= [state.count(missing)] {s} notes {from}'s state, and waits for {missing}.
= {s} ignores {from}'s state in transaction {transaction}.
- [state.electing+] When the timeout expires, the operational server with the lowest ID coordinates.
| [state.count] The termination rule looks at every operational server.
| It is not collecting states for that transaction.

when recover.on(transaction)
= {s} hears that {from} has restarted without an outcome.
- [recover.all+(missing)] It keeps waiting, because {missing} may have decided transaction {transaction}.
| A restarted server takes no part in the termination protocol.

when {cancelled}
= {s} cancels {cancelled}.
- The abort of {cancelled|its transaction|their transactions} is now on disk, so the client can be told.

also {cancelled} !{quoted(cancelled)}
> Its {cancelled|request|requests} {cancelled} {cancelled|is|are} cancelled.

also finish.release begin.prepare begin.next(_transaction)
- It then starts transaction {_transaction}.
)text";
}

}  // namespace paxoscope::two_phase_commit::three_phase
