// The sentences for the steps of two-phase commit, in the format of world/narration.h. The line ids are those
// of pseudo_code.cpp. Blocks with weightier outcomes come first, because one step can run several handlers.
#include "two_phase_commit/rules.h"

namespace paxoscope::two_phase_commit {

const char* narration() {
  return R"text(
when restart.coordinator
= [restart.running+] The coordinator, {s}, restarts and aborts transaction {length}.
= The coordinator, {s}, restarts.
- [restart.running+] It finds no commit record for that transaction, so it presumes an abort.
- [restart.record+ commit.persist(transaction)] It finds the commit record of transaction {transaction}, and sends Commit
  again.
| [restart.record+] It finds a commit record, and sends Commit again.
| [restart.running-] No transaction was running, and it has no commit record.

when restart.participant
= [doubt.ask(transaction)] Server {s} restarts, in doubt about transaction {transaction}.
= Server {s} restarts.
- [restart.prepared+] Its disk says that it voted Yes, so it keeps the lock and asks the others for the outcome.
| Its disk has no prepared transaction, so it holds no lock.

# The coordinator

when commit.record(transaction) yes.add(votes)
= {s} decides to commit transaction {transaction}.
- [yes.all!(missing votes)] {missing votes} {missing votes|has|have} not voted Yes.
| Every participant has voted Yes: {votes}.
- The commit record is the moment of decision.
- [!{sent} {writing}] Commit leaves once that record is on disk.

when abort.send(transaction)
= {s} aborts transaction {transaction}.
- [abort.no] {from} has voted No, and a commit needs a Yes from every participant.
| [abort.timeout(votes)] The vote timeout expired when only {votes} had voted Yes.
| The vote timeout expired before any participant had voted Yes.

when begin.next(transaction, _, command)
= [begin.alone+] {s} commits {command} as transaction {transaction}.
= {s} starts transaction {transaction} for {command}.
- [begin.prepare(participants)] It asks {participants} to vote.
| There are no participants, so it needs no votes.
~ [begin.prepare(participants)] It will commit only if {participants|that vote is|all votes are} Yes.
- [begin.prepare !{sent} {writing}] Prepare leaves once the transaction is on disk.

when yes.stale+ yes.on(transaction)
= {s} ignores {from}'s Yes for transaction {transaction}.
- That transaction has already ended.

when yes.add(votes) yes.all(missing votes) yes.on(transaction)
= {s} counts {from}'s Yes, and waits for {missing votes}.
- A majority is not enough: transaction {transaction} commits only if every participant votes Yes.

when yes.on(transaction)
= {s} counts {from}'s Yes, but needs more.
- Too few participants have voted on transaction {transaction}.

when abort.no(transaction)
= {s} ignores {from}'s No for transaction {transaction}.
- That transaction has already ended.

when done.forget(transaction)
= {s} discards the commit record of transaction {transaction}.
- [done.all!(missing)] {missing} {missing|has|have} not replied Done, and may still ask for the outcome.
| Every participant has replied Done, so nobody needs to ask for the outcome.

when done.on(transaction)
= [done.stale+] {s} ignores {from}'s Done for transaction {transaction}.
= {s} notes that {from} has committed transaction {transaction}.
- [done.all+(missing)] It keeps the commit record until {missing} {missing|has|have} replied Done too.
| It no longer has that transaction's commit record.

when done.resend commit.send(missing)
= {s} sends Commit to {missing} again.
- {missing} {missing|has|have} not replied Done, and a participant keeps its lock until it learns the outcome.

when presume.on(transaction)
= [presume.commit+] {s} tells {from} that transaction {transaction} has committed.
= [presume.abort+] {s} answers {from} with Abort for transaction {transaction}.
= {s} cannot tell {from} the outcome of transaction {transaction} yet.
- [presume.commit+] It still has the commit record.
| [presume.abort+] It has no commit record for that transaction, which means abort (presumed abort).
| It is still collecting the votes.

when request.forwarded(command)
= {s} does not start a transaction for {command} now.
- The coordinator runs one transaction at a time, and takes each forwarded request only once.

when request.on(command)
= [request.role+] {s} forwards {command} to the coordinator.
= {s} queues {command}.
- [request.role+] Only the coordinator starts transactions.
| The coordinator runs one transaction at a time, and transaction {length} is still running.

# Participants

when outcome.commit-prepared+ outcome.commit(transaction)
= {s} commits transaction {transaction} and releases its lock.
- It had voted Yes, and {from} reports that the outcome is Commit.

when outcome.abort-prepared+ outcome.abort(transaction)
= {s} aborts transaction {transaction} and releases its lock.
- It had voted Yes, but {from} reports that the outcome is Abort.

when blocked.wait! blocked.on(transaction)
= {s} guesses, and commits transaction {transaction}.
- Every participant has voted Yes, but the coordinator may still have aborted.

when doubt.wait! doubt.timeout(transaction)
= {s} times out and aborts transaction {transaction} on its own.
- It has voted Yes, so the coordinator may have committed.

when ^prepare.on(transaction, command)
= [prepare.lock] {s} prepares {command} and votes Yes on transaction {transaction}.
= [prepare.yes] {s} repeats its Yes for transaction {transaction}.
= [prepare.aborted+] {s} votes No on transaction {transaction}.
= [prepare.locked+] {s} makes transaction {transaction} wait for the lock.
= {s} ignores a late Prepare for transaction {transaction}.
- [prepare.lock {unsafe}] It takes the lock, and is in doubt until it hears the outcome.
| [prepare.lock] It takes the lock and gives up its right to abort: only the coordinator can decide now.
| [prepare.yes] The Prepare is a duplicate, and {s} has already prepared the transaction.
| [prepare.aborted+] It has already aborted that transaction.
| [prepare.locked+] Transaction {length} holds the lock, and {s} does not know its outcome yet.
| That transaction has already committed.
- [prepare.yes !{sent} {writing}] The vote leaves once it is on disk.

when outcome.commit(transaction)
= [outcome.done] {s} hears again that transaction {transaction} has committed.
= {s} has no prepared transaction {transaction} to commit.
- [outcome.done] It has already committed that transaction, so the Commit is a duplicate.
| It never prepared that transaction, or has already aborted it.

when outcome.abort(transaction)
= {s} hears Abort for transaction {transaction}, and has no lock to release.
- It has not prepared that transaction, or already knows its outcome.

when doubt.ask(transaction)
= {s} times out, and asks the others about transaction {transaction}.
- It has voted Yes, so it may neither commit nor abort on its own, and keeps the lock.
- [doubt.waiting(_waiting)] It votes No on transaction {_waiting}, which was waiting for that lock.

when ask.on(transaction)
= [ask.prepared+] {s} cannot help {from}: it is in doubt too.
= [ask.reply(outcome)] {s} answers {from} with {outcome} for transaction {transaction}.
- [ask.prepared+] It has also voted Yes on transaction {transaction}, and has not heard the outcome.
| [ask.unvoted+] It knows of no Yes vote of its own, so it may still abort, and then the transaction cannot commit.
| [ask.unvoted!] It has not voted yet, and remains free to vote Yes later.
| It already knows the outcome.

when blocked.on(transaction)
= [blocked.all+] {s} is blocked until the coordinator answers.
= {s} hears that {from} is in doubt about transaction {transaction}.
- [blocked.all+] Every participant has voted Yes on transaction {transaction}, and none knows the outcome. The
  coordinator may have decided either way.
| [blocked.all-] Another participant may still know the outcome.
| {s} already knows the outcome itself.

when {cancelled}
= {s} cancels {cancelled}.
- The abort of {cancelled|its transaction|their transactions} is now on disk, so the client can be told.

also {cancelled} !{quoted(cancelled)}
> Its {cancelled|request|requests} {cancelled} {cancelled|is|are} cancelled.

also prepare.lock(_transaction) !^prepare.on
- Transaction {_transaction} was waiting for the lock, and {s} now votes Yes on it.
)text";
}

}  // namespace paxoscope::two_phase_commit
