// The pseudo-code of PBFT, in the format of view/pseudo_code.h.
#include "pbft/rules.h"

namespace paxoscope::pbft {

const char* pseudo_code() {
  return R"code(
== Normal case / Client
on an operation m: sign it, and              @ client.send Z5
    send Request(m) to the primary
on a timeout:                                @ client.timeout
  send Request(m) to all servers             @ client.broadcast Z5.broadcast "would have asked all servers"
on Reply(r) signed as j:                     @ reply.on
  if j did not sign it: return               @ reply.forged Z1.signature "would have rejected the reply"
  if its request is not open: return         @ reply.stale
  # Among f + 1 servers, one is correct
  if fewer than f + 1 report r: return       @ reply.few Z5.one "would have waited for more replies"
  accept r                                   @ reply.accept Z5

== Normal case / Request handler
on Request(m):                               @ request.on
if its client did not sign m: return         @ request.unsigned Z2.request "would have rejected the request"
if m has executed:                           @ request.executed Z4
  repeat the saved reply; return             @ then
add m to pending                             @ request.queue Z5
if self is a backup, and m came              @ request.relay Z5
    from its client:
  relay m to the primary                     @ then
# At the primary; next is the first free index
for each pending m without an index:         @ propose.on
  if next > h + L: wait                      @ propose.full Z2
  send PrePrepare(view, next, m) to all      @ propose.send Z2
  Accept(next, m)

== Normal case / PrePrepare handler
on PrePrepare(v, i, m) signed as j:          @ proposal.on
if j did not sign it: return                 @ verify.forged Z1.signature "would have rejected the message"
if j is not the primary of v: return         @ proposal.primary Z2
if v < view: return                          @ view.left Z7.stop "would have ignored the old view"
if its client did not sign m: return         @ proposal.unsigned Z2.request "would have rejected the request"
if v > entered: hold it; return              @ proposal.early Z2
if i ≤ h, or NewView covers i: return        @ proposal.low Z2
if i > h + L:                                @ proposal.high Z2.window "would have refused the index"
  hold it if i ≤ h + 2L; return              @ then
if it has accepted m at i: return            @ proposal.repeat
if it has accepted another: return           @ proposal.conflict Z2.one "would have refused the second request"
Accept(i, m)                                 @ proposal.accept Z2

== Normal case / Prepare and Commit handler
on Prepare or Commit(v, i, digest)           @ vote.on
    signed as j:
if j did not sign it: return                 @ verify.forged Z1.signature "would have rejected the message"
if v < view: return                          @ view.left Z7.stop "would have ignored the old view"
if i ≤ h or i > h + 2L: return               @ vote.outside Z6
# The PrePrepare is the primary's vote
if it is the primary's Prepare: return       @ vote.primary Z3.backups "would have ignored the primary's Prepare"
if it has this vote of j: return             @ vote.repeat Z1.distinct "would have ignored the repeated vote"
keep the vote; Advance(i)                    @ vote.keep Z3

== Normal case / Accept and Advance
procedure Accept(i, m):                      @ accept.store Z2
  log[i] ← m, pre-prepared; persist
if self is a backup:                         @ accept.prepare Z2
  send Prepare(view, i, digest) to all       @ then
# Advance(i), also after every vote
count only votes with m's digest             @ count.digest Z3.digest "would have counted only matching votes"
if Prepares < q − 1: return                  @ prepared.short Z1.size "would have waited for another Prepare"
log[i] ← m, prepared; persist                @ prepared.store Z3
send Commit(view, i, digest) to all          @ prepared.send Z3
wait for the Commits                         @ committed.wait Z4.commit "would have waited for a quorum of Commits"
if Commits < q: return                       @ committed.short Z1.size "would have waited for another Commit"
log[i] ← m, committed                        @ committed.store Z4

== Normal case / Execution
while log[executed + 1] is committed:        @ execute.next Z4
  executed ← executed + 1
  if it is new, and not a null request:      @ execute.new Z4
    apply it; send Reply to its client       @ then
  if executed is a multiple of K:            @ execute.checkpoint Z6
    send Checkpoint(executed, digest         @ then
        of the state) to all

== Checkpoints / Checkpoint handler
on Checkpoint(i, digest) signed as j:        @ checkpoint.on
if j did not sign it: return                 @ verify.forged Z1.signature "would have rejected the message"
if i ≤ h, or it is far ahead: return         @ checkpoint.outside Z6
keep it                                      @ checkpoint.keep Z6
if executed < i: return                      @ checkpoint.behind Z6
if fewer than q digests equal its own:       @ checkpoint.short Z1.size "would have waited for another Checkpoint"
  return                                     @ then
# Stable: the window moves on
h ← i                                        @ stable.move Z6
log ← its entries after h

== View change / Timeout
# A timer that is not running cannot expire
if it waits for q ViewChanges: return        @ timeout.waiting Z9
on a timeout: Ask(view + 1)                  @ timeout.ask Z9
procedure Ask(w):                            @ ask.view Z7
  view ← w; persist
P ← its newest prepared certificate          @ ask.collect Z7
    for each index after h
include those of executed requests           @ ask.executed Z7.executed "would have included the executed requests"
send ViewChange(w, the proof of h, P)        @ ask.send Z7
    to all

== View change / Timer
whenever view rises: double the timeout      @ timer.double Z9.double "would have doubled the timeout"
    until a new request executes
# During a view change
if fewer than q ask for view or later:       @ timer.wait Z9.wait "would have kept its timer stopped"
  keep the timer stopped                     @ then
else: start the timer                        @ else
# At a backup, within a view
time the oldest pending request              @ timer.start Z9
if others execute, let the timer run         @ timer.keep Z9.oldest "would have let its timer run"

== View change / ViewChange handler
on ViewChange(w, C, P) signed as j:          @ change.on
if j did not sign it: return                 @ verify.forged Z1.signature "would have rejected the message"
if w ≤ entered, or j has asked for w         @ change.stale Z7
    or later: return
if a proof in C or P fails: return           @ change.invalid Z7.proof "would have rejected the false proof"
keep it                                      @ change.keep Z7
# If w > view; f servers alone may be liars
if at most f ask for higher views: return    @ change.few Z9.alone "would have waited for f + 1 servers"
Ask(the lowest of the f + 1 highest)         @ change.join Z9.join "would have joined the view change"
# If it has asked for w itself
at the primary of w:                         @ start.on
  V ← the ViewChanges for w                  @ start.short Z8.quorum "would have waited for a quorum"
  if V has fewer than q: return
  send NewView(w, V, Plan(V)) to all         @ start.send Z8
  Enter(w)

== View change / NewView handler
on NewView(w, V, O) signed as j:             @ new-view.on
if j did not sign it: return                 @ verify.forged Z1.signature "would have rejected the message"
if w < view or w = entered: return           @ new-view.stale Z8
if j is not the primary of w: return         @ new-view.primary Z8
if fewer than q signed V for w: return       @ new-view.short Z8.quorum "would have rejected the NewView"
if a proof in V fails: return                @ new-view.invalid Z7.proof "would have rejected the false proof"
if O ≠ Plan(V): return                       @ new-view.differs Z8.check "would have rejected the proposals"
else: Enter(w)                               @ else

== View change / Plan and Enter
Plan(V): after V's newest checkpoint,        @ plan.range Z8
    up to its last certificate:
  propose the request prepared               @ plan.highest Z8.highest "would have chosen the highest view's request"
      in the highest view
  or a null request if there is none         @ plan.null Z8.null "would have filled the gap"
Enter(w): view ← entered ← w; persist        @ enter.view Z8
  log ← its certificates only                @ enter.log Z8
  Accept each proposal of the NewView
  relay other pending requests               @ enter.relay Z5

== State transfer / Status
every resend interval:                       @ resend.status Z10
  send Status(view, h, executed) to all
on Status signed as j:                       @ status.on
if j did not sign it: return                 @ verify.forged Z1.signature "would have rejected the message"
# Only what j already lacked last time
if j lacks the NewView: forward it           @ status.new-view Z10
if j lacks its ViewChange: repeat it         @ status.view-change Z10
if j's checkpoint is older: transfer         @ status.checkpoint Z10
    the proof, and the snapshot if needed
transfer the executed requests that j        @ status.forward Z10.forward "would have forwarded the committed requests"
    lacks, each with its q Commits
repeat its unstable Checkpoints              @ status.digest Z10
repeat its votes for later indexes           @ status.votes Z10

== State transfer / Transfer handler
on Transfer signed as j:                     @ transfer.on
if j did not sign it: return                 @ verify.forged Z1.signature "would have rejected the message"
if it has a checkpoint i > h:                @ transfer.newer Z10
  if fewer than q signed it: return          @ transfer.unproven Z6.quorum "would have rejected the checkpoint"
  if i ≤ executed: make i stable             @ transfer.reached Z6
  else if the snapshot does not match        @ transfer.corrupt Z10.verify "would have rejected the snapshot"
      the signed digest: return
  else: install it; executed ← i             @ transfer.install Z10
# For each request m, at index i
if q Commits do not prove it: return         @ transfer.invalid Z10
log[i] ← m, committed                        @ transfer.commit Z10

== State transfer / Restart
on a restart: load view, h, executed,        @ restart.on
    the snapshot and committed requests
load accepted requests and certificates      @ restart.votes Z3.durable "would have remembered its votes"
replay the log after the snapshot            @ restart.replay Z10
)code";
}

}  // namespace paxoscope::pbft
