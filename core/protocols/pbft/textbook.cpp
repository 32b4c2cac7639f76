// How this implementation relates to Castro and Liskov's Practical Byzantine Fault Tolerance (OSDI 1999).
#include "replica/textbook.h"

#include "pbft/rules.h"

namespace paxoscope::pbft {
namespace {

constexpr DifferenceInfo kDifferences[] = {
    {"There are 3f + 1 replicas, and a quorum is 2f + 1.",
     "Any number of servers is allowed, and a quorum is ⌈(n + f + 1)/2⌉.",
     "The sizes agree when n = 3f + 1. With five servers, two quorums of 2f + 1 may share only a liar."},
    {"The primary of view v is replica v mod n, and requests have sequence numbers.",
     "Views start at 1 with server A, and a sequence number is called an index.",
     "The other protocols count in the same way."},
    {"Signatures and digests are cryptographic, and §5 replaces most signatures with MACs.",
     "Every message is signed. Signatures are simulated, and cannot be forged.",
     "Batching, tentative execution and the read-only shortcut are left out too."},
    {"Certificates and NEW-VIEW hold only digests, and a replica fetches a request that it lacks.",
     "They carry the requests themselves.", "Simulated requests are tiny."},
    {"A replica that crashes and loses its state is one of the f faulty ones.",
     "A server writes its view, accepted requests and certificates to disk before it votes, and restarts "
     "from there.",
     "A restart then does not count as a fault (Z3.durable)."},
    {"A replica accepts only messages of its current view, between the watermarks.",
     "It also holds messages for a later view or the next window, and accepts them when it gets there.",
     "A PrePrepare can overtake a NewView or a Checkpoint, and dropping it would cause a view change."},
    {"A backup prepares all of a new view's proposals at once.",
     "Those above its high watermark wait until its window has moved.",
     "It may have to fetch the checkpoint first."},
    {"A checkpoint is taken every 100 requests, for example, with a window of 200.",
     "The defaults are 4 and 8.", "A short run then shows a checkpoint."},
    {"A checkpoint is stable at any replica that holds its proof.",
     "A server moves its watermarks only when it also has the checkpoint's state.",
     "It can then always send the snapshot that its proof refers to."},
    {"After VIEW-CHANGE, the timer starts at 2f + 1 such messages for the same view.",
     "Messages for later views count too.", "A server keeps only the newest ViewChange of each peer."},
    {"That timer, T, runs until a new request executes, and each further view change doubles it.",
     "The first view change already doubles the timeout, up to 64 times its length. The timer restarts with "
     "the new view, and runs only while a request is waiting.",
     "An idle cluster then stays in its view."},
    {"Only a client's retransmission brings a waiting request to the new primary.",
     "Backups also relay their waiting requests when they enter a view.",
     "They would otherwise time out on a primary that has never seen the request."},
    {"§4 does not say how lost messages are repeated, and sends only the changed parts of a state.",
     "Servers exchange Status messages. A Transfer carries a whole snapshot, and committed requests with "
     "their Commits, and is accepted even during a view change.",
     "A server that the primary ignores, or that has asked for a view alone, still executes (Z10.forward)."},
};

constexpr const char* kTextbookCode = R"code(
== State
f: liars tolerated, of 3f + 1 servers    @ state.f
q: a quorum, 2f + 1 servers              @ state.q
view: decides who is primary             @ state.view
log: requests and their signed votes     @ state.log
executed: the last index executed        @ state.executed
h: index of the stable checkpoint        @ state.h
H: the high watermark, h + window        @ state.high

== Normal case / Client
send Request(m) to the primary           @ client.send
on a timeout: send it to all servers     @ client.broadcast
on Reply(r):                             @ reply.on
  if the signature is forged: return     @ reply.forged
  if fewer than f + 1 report r: wait     @ reply.few
  accept r                               @ reply.accept

== Normal case / Pre-prepare
on Request(m):                           @ request.on
  if m has executed: repeat the reply    @ request.executed
  if it is a backup: relay m             @ request.relay
  else: give m the next index i, and     @ propose.send
      send PrePrepare(view, i, m)
on PrePrepare(v, i, m):                  @ proposal.on
  if the signature is forged: return     @ verify.forged
  if not from v's primary: return        @ proposal.primary
  if it has left view v: return          @ view.left
  if no client signed m: return          @ proposal.unsigned
  if it has not entered view v: wait     @ proposal.early
  if i ≤ h, or NewView covers i: return  @ proposal.low
  if i > H: return                       @ proposal.high
  if (v, i) has another request: return  @ proposal.conflict
  add m to log                           @ proposal.accept
  send Prepare(v, i, digest) to all

== Normal case / Prepare and commit
on Prepare or Commit(v, i, digest):      @ vote.on
  if the signature is forged: return     @ verify.forged
  if it has left view v: return          @ view.left
  if i is outside the window: return     @ vote.outside
  add the vote to log                    @ vote.keep
  once it has the PrePrepare and q − 1   @ prepared.store
      matching Prepares, one per backup:
    m is prepared
    send Commit(v, i, digest) to all     @ prepared.send
  once m is prepared, and q servers'     @ committed.store
      Commits match: m is committed
  execute committed requests in order    @ execute.next
      and reply to their clients

== Checkpoints / Checkpoint
if executed is a checkpoint's index:     @ execute.checkpoint
  send Checkpoint(executed, digest       @ then
      of the state) to all
on Checkpoint(i, digest):                @ checkpoint.on
  if the signature is forged: return     @ verify.forged
  if fewer than q match: return          @ checkpoint.short
  h ← i; drop the log up to i            @ stable.move

== View change / ViewChange
on a timeout: ask(view + 1)              @ timeout.ask
on ViewChange(w, C, P):                  @ change.on
  if the signature is forged: return     @ verify.forged
  if a proof in C or P fails: return     @ change.invalid
  if f + 1 others want higher views:     @ change.join
    ask(the lowest of them)
ask(w):                                  @ ask.view
  view ← w; stop voting
  C ← the proof of checkpoint h          @ ask.collect
  P ← a certificate for each request
      that it has prepared after h
  send ViewChange(w, C, P) to all        @ ask.send

== View change / NewView
once w's primary has q ViewChanges V:    @ start.send
  send NewView(w, V, plan(V)) to all
on NewView(w, V, O):                     @ new-view.on
  if the signature is forged: return     @ verify.forged
  if it has entered or left w: return    @ new-view.stale
  if not from w's primary: return        @ new-view.primary
  if V is not a quorum for w: return     @ new-view.short
  if a proof in V fails: return          @ new-view.invalid
  if O ≠ plan(V): return                 @ new-view.differs
  enter view w, and send Prepare         @ enter.view
      for each proposal in O
plan(V): for each index after V's        @ plan.range
    newest checkpoint, up to its
    last certificate, propose:
  the highest view's prepared request    @ plan.highest
  or else a null request                 @ plan.null
)code";

}  // namespace

const TextbookInfo& textbook() {
  static constexpr TextbookInfo kTextbook{
      "§4 of Castro and Liskov's PBFT paper", {}, kDifferences, kTextbookCode};
  return kTextbook;
}

}  // namespace paxoscope::pbft
