// How two-phase commit relates to chapter 7 of Bernstein, Hadzilacos and Goodman's textbook.
#include "replica/textbook.h"

#include "two_phase_commit/rules.h"

namespace paxoscope::two_phase_commit {

namespace {

constexpr DifferenceInfo kTwoPhaseCommitDifferences[] = {
    {"The messages are VOTE-REQ and DECISION-REQ, and a participant that has voted Yes is uncertain.",
     "They are called Prepare and Ask, and such a participant is in doubt.",
     "Prepare and in doubt are the names that databases use."},
    {"The coordinator writes an abort record, and no decision is acknowledged.",
     "A transaction without a commit record has aborted, so Commit is repeated until every participant has "
     "replied Done.",
     "This is presumed abort, which lets the coordinator forget transactions (T3)."},
    {"Abort goes only to the participants that voted Yes.", "It goes to all of them.",
     "A Yes may still be on its way."},
    {"Any process may vote No, and a participant aborts if it waits too long for VOTE-REQ.",
     "A participant votes No only if it timed out waiting for the lock, or was asked for the outcome first.",
     "A transaction is one command that always succeeds, and a participant first hears of it in Prepare."},
    {"Transactions run concurrently, each on its own set of sites.",
     "Every transaction involves all servers and locks the whole store, so they run one at a time.",
     "Concurrency control is a separate topic."},
    {"The site at which a transaction begins is its coordinator.",
     "The first server always coordinates, and the others forward requests to it.",
     "One coordinator can number all transactions."},
    {"The coordinator writes a start record, before or after it sends VOTE-REQ.",
     "It persists the transaction before it sends Prepare.",
     "It holds a copy of the store too, and must not reuse a transaction's number."},
    {"An uncertain participant does not answer DECISION-REQ.", "It answers InDoubt.",
     "This makes blocking visible."},
    {"A site may discard the records of a finished transaction.",
     "Every server lists all outcomes, including aborts.",
     "The list lets you compare servers. The coordinator's answers depend only on its commit record."},
};

constexpr const char* kTwoPhaseCommitTextbookCode = R"code(
== State
t: a transaction                         @ state.transaction
each server's log on disk holds:         @ state.log
  a yes record: it has voted Yes on t
  a commit record: t has committed
in doubt, or uncertain: it has voted     @ state.doubt
    Yes and lacks the decision
Prepare is also called VOTE-REQ, and     @ state.names
    Ask is also called DECISION-REQ

== Commit protocol / Coordinator
to commit transaction t:                 @ begin.next
  send Prepare(t) to the participants    @ begin.prepare
on Yes(t):                               @ yes.on
  if t is decided: return                @ yes.stale
  if all have voted Yes:                 @ !yes.all
    decide to commit                     @ commit.record
    write the commit record              @ commit.persist
    send Commit(t)                       @ commit.send
on No(t), or a timeout for a vote:       @ abort.no|abort.timeout
  decide to abort; send Abort(t)         @ abort.send

== Commit protocol / Participant
on Prepare(t):                           @ prepare.on
  if it has aborted t:                   @ prepare.aborted
    reply No(t) and return               @ then
  take t's locks                         @ prepare.lock
  write the yes record                   @ prepare.persist
  reply Yes(t); it is now in doubt       @ prepare.yes
on Commit(t):                            @ outcome.commit
  write the commit record
  commit t and release its locks
on Abort(t):                             @ outcome.abort
  abort t and release its locks

== Failures / Cooperative termination
on a timeout while in doubt about t:     @ doubt.timeout
  keep waiting; never decide alone       @ doubt.wait
  send Ask(t) to the other servers       @ doubt.ask
on Ask(t):                               @ ask.on|presume.on
  if it is in doubt too:                 @ ask.prepared
    it cannot help; return               @ then
  if it has not voted on t:              @ ask.unvoted
    abort t                              @ then
  reply with the decision, if any        @ ask.reply|presume.commit

== Failures / Recovery
on the coordinator's restart:            @ restart.coordinator
  if it had not decided t:               @ restart.running
    abort t                              @ then
  if t has a commit record:              @ restart.record
    send Commit(t) again                 @ then
on a participant's restart:              @ restart.participant
  if it is in doubt about t:             @ restart.prepared
    send Ask(t) to the other servers     @ then
)code";

}  // namespace

const TextbookInfo& textbook() {
  static constexpr TextbookInfo kInfo{"chapter 7 of Bernstein, Hadzilacos and Goodman",
                                      {},
                                      kTwoPhaseCommitDifferences,
                                      kTwoPhaseCommitTextbookCode};
  return kInfo;
}

}  // namespace paxoscope::two_phase_commit
