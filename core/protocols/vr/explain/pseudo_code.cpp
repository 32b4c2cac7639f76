// The pseudo-code of Viewstamped Replication, in the format of view/pseudo_code.h. The variable names are
// those of Viewstamped Replication Revisited. The feature "disks" selects the variant that persists its
// state.
#include "vr/rules.h"

namespace paxoscope::vr {

const char* pseudo_code() {
  return R"code(
== Normal operation / Client request
on a client's operation op:                  @ client.on
keep op until it commits                     @ client.keep V9
# Also after a timeout or a view change
if status = normal:                          @ client.send
  send Request(op) to the primary            @ then

== Normal operation / Request handler
on Request(op):                              @ request.on
if self is not the primary: return           @ request.backup
# Each request once, in its sender's order
if op is committed: return                   @ request.committed V9
if op is in log:                             @ request.prepared V9.prepared "would have ignored the duplicate"
  return                                     @ then
if its sender's previous op is missing:      @ request.early V9
  hold op until that arrives; return         @ then
op-number ← op-number + 1                    @ request.append V1
append op to log
persist(log)                                 @ request.persist ?disks
send Prepare(view-number, op, op-number,     @ request.prepare V1
    commit-number) to the backups
send PrepareOk to self                       @ request.own V2

== Normal operation / Prepare handler
on Prepare(v, op, n, k):                     @ prepare.on
# The log is frozen during a view change
if status = view-change and                  @ prepare.leaving V1.status "would have refused the operation"
    v = last-normal-view:
  Hear(v, k) and return                      @ then
if it is for any other view than the         @ prepare.other V1
    current, normal one:
  Hear(v, k) and return                      @ then
if n = op-number + 1:                        @ prepare.next V1
  op-number ← n; append op to log            @ then
if n > op-number:                            @ prepare.gap V8
  RequestState(v) and return                 @ then
persist(log)                                 @ prepare.persist ?disks
reply PrepareOk(v, op-number)                @ prepare.reply
Hear(v, k)                                   @ prepare.hear

== Normal operation / PrepareOk handler
on PrepareOk(v, n) from replica i:           @ ok.on
if self is not the primary or                @ ok.stale
    v ≠ view-number: return
prepared[i] ← max(prepared[i], n)            @ ok.keep V2
# f + 1 replicas are a majority
k ← highest op-number that f + 1             @ ok.quorum V2
    replicas have prepared
if k ≤ commit-number: return                 @ ok.old
commit-number ← k                            @ ok.commit V2
send Commit(v, k) to the backups             @ ok.announce ?commit_notice

== Normal operation / Commit and Heartbeat handler
on Commit(v, k) or Heartbeat(v, k):          @ commit.on
  Hear(v, k)
procedure Hear(v, k):                        @ hear.on
if v < view-number: return                   @ hear.old V3
restart the view-change timer                @ hear.timer
if v > view-number or status ≠ normal:       @ hear.newer V8
  RequestState(v) and return                 @ then
commit-number ← max(commit-number,           @ hear.commit V2
    min(k, op-number))
if k > op-number: RequestState(v)            @ hear.missing V8

== Normal operation / State machine
while executed < commit-number:              @ apply.next
  executed ← executed + 1
  # Client sessions filter out retries
  if log[executed] is a duplicate:           @ apply.duplicate
    repeat its first result                  @ then
  else: apply it to the state machine        @ else

== Normal operation / Heartbeat and resend timeouts
# A backup in normal status sends nothing
periodically, and on a change of status:     @ beat.on
if self is the primary:                      @ beat.primary
  if a disk write has stalled:               @ beat.disk V3.disk "would have withheld the heartbeat" ?disks
    return                                   @ then ?disks
  send Heartbeat(view-number,                @ beat.heartbeat ?heartbeat_message
      commit-number) to the backups
  # Each Prepare restarts this timer ?!heartbeat_message
  send Commit(view-number,                   @ beat.commit ?!heartbeat_message
      commit-number) to the backups
else if status = recovering:                 @ beat.recovering V7 ?!disks
  send Recovery(nonce) to all                @ then ?!disks
else:                                        @ beat.changing
  send StartViewChange(view-number) to all   @ beat.change V3
  repeat DoViewChange if it was sent         @ beat.repeat
on resend timeout:                           @ resend.on
send overdue requests again                  @ resend.request
send the last Prepare again to each          @ resend.prepare
    backup that has not answered

== View change / Starting a view change
on view-change timeout:                      @ timeout.on V3
  ChangeView(view-number + 1)
procedure ChangeView(v):                     @ change.on
when messages keep missing their view:       @ change.backoff V3.backoff "would have doubled its view-change timeout"
  double the view-change timeout
view-number ← v; status ← view-change        @ change.view V3
leave last-normal-view unchanged             @ change.normal V3.normal "would have kept last-normal-view"
persist(view-number)                         @ change.persist ?disks
votes ← {self}                               @ change.votes
send StartViewChange(v) to all               @ change.send
if |votes| < f + 1:                          @ change.wait V3.wait "would have waited for a majority"
  return                                     @ then
send DoViewChange to v's primary             @ else

== View change / StartViewChange handler
on StartViewChange(v):                       @ vote.on
if v > view-number: ChangeView(v)            @ vote.newer V3
if v ≠ view-number or                        @ vote.stale
    status ≠ view-change: return
add the sender to votes                      @ vote.count V3
if |votes| ≥ f + 1 for the first time:       @ vote.quorum V3
  send DoViewChange(v, log,                  @ vote.send V3
      last-normal-view, op-number,
      commit-number) to v's primary
# Let the others lengthen their timeouts too
when a vote misses view v, although the      @ vote.late V3
    timeout has already been lengthened:
  send StartViewChange(v) to all again

== View change / DoViewChange handler
on DoViewChange(v, l, normal, n, k):         @ collect.on
count it as StartViewChange(v)               @ collect.vote ?do_view_change_vote
if v > view-number: ChangeView(v)            @ collect.newer V3 ?!do_view_change_vote
if self is not changing to view v as         @ collect.stale
    its primary: return
logs[sender] ← (l, normal, n, k)             @ collect.keep V4
if |logs| < f + 1 or self not in logs:       @ collect.quorum V4
  return                                     @ then
# Adopt the most recent log
rank logs by normal, and only then by n      @ collect.rank V4.order "would have picked another log"
l ← the log that ranks highest               @ collect.best V4
k ← the highest k in logs                    @ collect.commit
EnterView(v, l, k)                           @ collect.enter
send StartView(v, log,                       @ collect.start
    op-number, commit-number) to the backups

== View change / StartView handler
on StartView(v, l, n, k):                    @ start.on
if v < view-number: return                   @ start.old
# Install each view's log only once
if v = view-number and status = normal:      @ start.late V5.late "would have ignored the duplicate"
  return                                     @ then
EnterView(v, l, k)                           @ start.enter
procedure EnterView(v, l, k):                @ enter.on
log ← l; op-number ← |l|                     @ enter.log V5
view-number ← last-normal-view ← v           @ enter.view V5
status ← normal                              @ enter.status V5
commit-number ← max(commit-number, k)        @ enter.commit V5
persist all of this in one write             @ enter.persist V5 ?disks
send PrepareOk(v, op-number) to the primary  @ enter.reply ?eager_prepare_ok
if k < op-number:                            @ enter.uncommitted V5 ?!eager_prepare_ok
  send the primary PrepareOk(v, op-number)   @ enter.reply ?!eager_prepare_ok

== Catching up / State transfer
procedure RequestState(v):                   @ transfer.on
after ← op-number                            @ transfer.after
if v > last-normal-view:                     @ transfer.newer V8
  stay out of v until its log arrives        @ transfer.together V8.together "would have waited for the view's log"
  # Uncommitted operations may be replaced
  after ← commit-number                      @ transfer.cut V8.cut "would have discarded uncommitted operations"
if no request was sent recently:             @ transfer.send
  send GetState(v, after) to the sender      @ then
on GetState(v, after):                       @ get-state.on
if status ≠ normal or v ≠ view-number or     @ get-state.stale
    after > op-number: return
# A snapshot replaces compacted operations
reply NewState(v, log[after + 1..],          @ get-state.reply V8
    op-number, commit-number)

== Catching up / NewState handler
# l ends at n, the sender's op-number
on NewState(v, l, n, k):                     @ new-state.on
if self has left view v: return              @ new-state.stale
if it has a newer snapshot: install it       @ new-state.snapshot
if l does not continue the log: return       @ new-state.gap
if v > last-normal-view:                     @ new-state.newer V8
  EnterView(v, log[1..n - |l|] + l, k)       @ then
  return                                     @ then
append l's new operations to log             @ new-state.append V8
op-number ← |log|
send PrepareOk(v, op-number) to the primary  @ new-state.reply ?eager_prepare_ok
if k < op-number:                            @ new-state.uncommitted ?!eager_prepare_ok
  send the primary PrepareOk(v, op-number)   @ new-state.reply ?!eager_prepare_ok
commit-number ← max(commit-number, k)        @ new-state.commit V8

== Catching up / Restart ?disks
on restart:                                  @ restart.on V6
load last-normal-view from disk              @ restart.normal V5.write "would have restored last-normal-view"
load view-number from disk                   @ restart.view V6.view "would have restored view-number"
load the uncommitted operations from disk    @ restart.log V6.log "would have restored the operations"
if view-number > last-normal-view:           @ restart.changing V6
  status ← view-change                       @ then
else:                                        @ else
  status ← normal                            @ else
  send PrepareOk to the primary              @ else

== Catching up / Recovery ?!disks
on restart:                                  @ recover.on V7
nonce ← incarnation ← incarnation + 1        @ recover.nonce
status ← recovering                          @ recover.status
# It has forgotten its earlier votes
on any message but a reply, if recovering:   @ recover.message
  drop it                                    @ recover.silent V7.silent "would have stayed out of the view change"
on a message from an earlier incarnation:    @ recover.outdated
  drop it                                    @ recover.drop V7.starts "would have dropped the message"
on learning that replica i has restarted:    @ recover.restarted
  forget i's vote, log and reply             @ recover.forget V7.starts "would have forgotten what it sent"

== Catching up / Recovery handlers ?!disks
on Recovery(x):                              @ recovery.on
if status ≠ normal: return                   @ recovery.abnormal V7
if self is not the primary:                  @ recovery.backup V7.primary "would have sent no log"
  reply (view-number, x) and return          @ then
reply (view-number,                          @ recovery.reply
    x, log, op-number, commit-number)
# At the recovering replica
on RecoveryReply(v, x, l, n, k):             @ response.on
if status ≠ recovering: return               @ response.done
if x ≠ nonce:                                @ response.nonce V7.nonce "would have ignored the reply"
  return                                     @ then
replies[sender] ← (v, l, k)                  @ response.keep
if |replies| < f + 1:                        @ response.quorum V7.quorum "would have waited for more replies"
  return                                     @ then
consider only replies with the highest v     @ response.highest V7.highest "would have waited for the newer primary"
if one of them has a log:                    @ response.log V7
  EnterView(v, l, k) with that reply         @ then

== Catching up / Taking a snapshot
on Snapshot(n), with n ≤ commit-number:      @ compact.on
snapshot ← the state after op n, and         @ compact.state V9
    each sender's latest request
drop log[1..n]                               @ compact.drop V9
)code";
}

}  // namespace paxoscope::vr
