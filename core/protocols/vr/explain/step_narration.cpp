// The sentences for the steps of Viewstamped Replication, in the format of world/narration.h. The line ids
// are those of pseudo_code.cpp. Blocks with weightier outcomes come first, because one step can run several
// handlers.
#include "vr/rules.h"

namespace paxoscope::vr {

const char* narration() {
  return R"text(
when restart.on restart.changing(view-number, last normal view)
= [restart.changing+] Server {s} restarts in the middle of the change to view {epoch}.
= Server {s} restarts in view {epoch}.
- [{length = 0}] It loads view-number {view-number} and an empty log from its disk.
| It loads view-number {view-number} and a log that ends at op-number {length} from its disk.

when recover.on
= Server {s} restarts without any state, and begins to recover.
- It has forgotten its log and its votes.
~ It takes no part until it has learned the state from the others.

when recover.drop
= {s} drops {from}'s {message}, which is outdated.
- {from} has restarted since it sent the message, and has forgotten what it said.

when recover.silent
= {s} ignores {from}'s {message} while it recovers.
- It has lost its state, so its vote or acknowledgement could contradict one from before the crash.

# View changes

when collect.best(log from, last normal view, op-number) collect.keep(logs)
= [{log from = s} {overwritten}] {s} becomes the primary of view {epoch}, and goes back to the log that it reported.
= [{log from = s}] {s} becomes the primary of view {epoch}, and keeps its own log.
= {s} becomes the primary of view {epoch}, with {log from}'s log.
- [collect.rank!] It picks the longest log, with op-number {op-number}, although its last normal view is only
  {last normal view}.
| [{size(last(logs)) = 1}] Its own log is a majority, so there is no other to compare.
| [{unsafe}] Of the {size(last(logs))} logs that it has collected, this one ranks highest: it reports last normal view
  {last normal view} and op-number {op-number}.
| Of the {size(last(logs))} logs that it has collected, this one is the most recent: last normal view
  {last normal view}, op-number {op-number}.
~ A majority's most recent log contains every committed operation.

when response.log+ enter.on(view, op-number)
= {s} finishes its recovery and joins view {epoch}.
- [response.quorum!(replies, needed)] It has only {replies} of the {needed} replies that it needs.
| [response.quorum-(replies)] It has {replies} {replies|reply|replies}, and takes a log that ends at op-number {op-number}.

when new-state.newer+ enter.on(view, op-number)
= {s} catches up by state transfer and joins view {epoch}.
- It had missed the view change. With {from}'s operations, its log ends at op-number {op-number}.

when start.enter enter.log(previous op-number, op-number)
= [{overwritten}] {s} enters view {epoch}, whose log overwrites {old entry(overwritten)}.
= {s} enters view {epoch} and takes {from}'s log.
- [{op-number = 0}] StartView replaces its whole log with an empty one.
| StartView replaces its whole log, which now ends at op-number {op-number}.
- [{op-number > decided}] It acknowledges the uncommitted operations with PrepareOk.
| [enter.uncommitted-] No operation is waiting to commit, so it sends no PrepareOk.

when change.view(previous view, view)
= [timeout.on] {s} times out and starts a change to view {epoch}.
= {s} joins the change to view {epoch}.
- [timeout.on {was leader}] Its view-change timeout expired, so it gives up its own view, {previous view}.
| [timeout.on] Its view-change timeout expired with no word from a primary of view {previous view}.
| [recover.silent!] {s} is still recovering, and has lost its log.
| {from}'s {message} is for view {view}, and {s} was in view {previous view}.
- [vote.send {owner(epoch) = s}] A majority now wants the change, and {s} will be the new primary itself.
| [vote.send] A majority now wants the change, so it sends its log to the new primary, {owner(epoch)}.
| [{owner(epoch) = s}] It leaves the old view, and will be the new primary itself.
| It leaves the old view. The new view's primary is {owner(epoch)}.

when collect.quorum+(logs, needed, logs from)
= [^collect.on] {s} collects {from}'s log for view {epoch}, but needs more.
= {s} counts its own log for view {epoch}, but needs more.
- [^vote.on] With {from}'s StartViewChange, a majority wants the change.
- [{last(logs) < needed}] It has {last(logs)} of the {needed} logs that it needs, from {last(logs from)}.
| It has the logs of {last(logs from)}, but its own must be among them.

when vote.send(view, last normal view, op-number) vote.count(votes)
= [{owner(epoch) = s}] {s} has a majority for view {epoch}, which it will lead.
= {s} sends its log to {owner(epoch)}, the primary of view {epoch}.
- {votes} {votes|wants|want} the view change, which is a majority.
- The DoViewChange reports last normal view {last normal view} and op-number {op-number}.

when collect.stale+ ^collect.on(view)
= {s} no longer needs {from}'s DoViewChange.
- [{view < epoch}] It is for view {view}, but {s} is already in view {epoch}.
| View {view} has already started.

when vote.stale+(view, view-number)
= {s} ignores {from}'s StartViewChange.
- [{view < view-number}] It is for view {view}, but {s} is already in view {view-number}.
| View {view} has already started.

when vote.count(votes) vote.quorum(_count, needed)
= {s} counts {from}'s vote for view {epoch}.
- [{_count < needed}] So far {votes} {votes|wants|want} the view change, and a majority is {needed} replicas.
| It already had a majority, and has sent its log to the new primary.

when start.old|start.late+(view, view-number)
= {s} ignores {from}'s StartView.
- [start.old+] It is for view {view}, but {s} is already in view {view-number}.
| {s} has already entered view {view}, and taking that log again could erase newer operations.

# Normal operation

when ok.commit(previous commit-number, commit-number) ok.quorum(_, majority)
= [{request} {commit-number = length}] {s} assigns op-number {commit-number} to {request} and commits it at once.
= {s} commits {operations(previous commit-number + 1, commit-number)}.
- [{unsafe}] By {s}'s count, a majority has prepared op-number {commit-number} in view {epoch}.
| [^ok.on] With {from}'s PrepareOk, a majority has prepared op-number {commit-number} in view {epoch}.
| With its own copy, a majority has prepared op-number {commit-number} in view {epoch}.
~ Every later view will start with {commit-number - previous commit-number|it|them}.
- [!ok.announce {majority > 1}] The backups will learn this from the primary's next message.

when request.append(_, op-number, operation)
= {s} assigns op-number {op-number} to {operation}.
- [request.prepared!] The same request is already in its log.
| {s} is the primary of view {epoch}, so it decides the order of the operations.
- [{sent}] It sends Prepare, and commits once a majority has the operation.
| [{writing}] Prepare leaves once the operation is on disk.

when ^request.on(operation)
= [request.early+] {s} holds {operation}, which has arrived too early.
= {s} ignores {from}'s request {operation}.
- [request.backup+] {s} is not an active primary. {from} will send the request again.
| [request.committed+] It is a duplicate of a committed operation.
| [request.prepared+] It is a duplicate of an operation that is already in the log.
| An earlier request of {from}'s is missing, and they are taken in order.

when client.on(operation)
= [client.send+ {sent}] {s} sends {operation} to its primary, {owner(epoch)}.
= {s} receives {operation}, and holds it for now.
- [client.send-] Its status is not normal, so it has no primary to send it to.
| [{sent}] Only the primary of view {epoch} assigns op-numbers.
| It sends the request once its disk has caught up.

when prepare.next+(op-number) prepare.on(view, operation)
= {s} appends {operation} as op-number {op-number}.
- [prepare.leaving!] The Prepare is from view {view}, which {s} has already left.
| The Prepare is from view {view}, its current view, and is the next in order.
- [{sent}] It replies PrepareOk.
| [{writing}] It replies once the operation is on disk.

when transfer.on(view) transfer.after(_after)
= [transfer.send+] {s} has fallen behind, and asks {from} for a state transfer.
= {s} has fallen behind, and waits for its state transfer.
- [transfer.newer+(_, last normal view)] {from} is in view {view}, but {s}'s log is from view {last normal view}.
| [prepare.gap+(op-number)] The Prepare is for op-number {op-number}, but {s} is still missing op-number {_after + 1}.
| [hear.missing+(commit-number)] {from} has committed up to op-number {commit-number}, but {s} is still missing
  op-number {_after + 1}.
| {from} is active in view {view}, but {s}'s status is not normal.

when hear.old+(view, view-number)
= {s} ignores {from}'s {message}, which is stale.
- The message is from view {view}, but {s} is already in view {view-number}.

when hear.commit(previous commit-number, commit-number) {commit-number > previous commit-number}
= [{unsafe}] {s} marks {operations(previous commit-number + 1, commit-number)} as committed.
= {s} learns that {operations(previous commit-number + 1, commit-number)} {commit-number - previous commit-number|is|are}
  committed.
- {from}'s {message} raises {s}'s commit-number from {previous commit-number} to {commit-number}.

when prepare.reply prepare.on(view, _, op-number)
= {s} already has op-number {op-number}, and acknowledges it again.
- The Prepare is a duplicate, but the first PrepareOk may have been lost.

when commit.on(view, commit-number)
= {s} hears from its primary and restarts its view-change timer.
- {from} is alive in view {view}, and its commit-number, {commit-number}, is not new to {s}.

when ok.stale+(_, view, view-number)
= {s} ignores a PrepareOk for view {view}.
- [{view = view-number}] {s} is not an active primary of that view.
| {s} is in view {view-number}.

when ok.keep(replica, _, prepared) ok.quorum(_, majority)
= [{replica = s}] {s} counts its own copy of the log up to op-number {prepared}.
= {s} notes that {replica} has prepared up to op-number {prepared}.
- [{prepared > decided}] Fewer than {majority} replicas have confirmed op-number {decided + 1}, so nothing commits.
| Its commit-number is already {decided}.

# State transfer and recovery

when get-state.on(view, last known op-number)
= [get-state.reply] {s} sends {from} its log from op-number {last known op-number + 1} on.
= {s} cannot answer {from}'s GetState.
- [get-state.reply] {from} has fallen behind in view {view}.
| {s} is not active in view {view}, or lacks those operations too.

when new-state.append(previous op-number, op-number) {op-number > previous op-number}
= {s} catches up on {operations(previous op-number + 1, op-number)}.
- {from} has sent the operations that {s} had missed in view {epoch}.

when new-state.on(view)
= {s} gets no new operations from {from}'s NewState.
- [new-state.stale+] The state is from view {view}, which {s} has left.
| Its log already ends at op-number {length}, and the message does not continue it.

when recovery.on
= [recovery.abnormal+] {s} cannot help {from} to recover.
= [recovery.reply] {s} sends its log to {from}, which is recovering.
= {s} tells {from}, which is recovering, that it is in view {epoch}.
- [recovery.abnormal+] Only a replica whose status is normal may answer.
| [recovery.backup+] {s} is a backup, and only the primary sends its log.
| [recovery.backup!] {s} is only a backup in view {epoch}.
| {s} is the primary of view {epoch}, so it has every operation of that view.

when response.on(view)
= [response.keep] {s} counts {from}'s Recovery reply, but keeps waiting.
= {s} ignores {from}'s Recovery reply.
- [response.done+] It has already recovered.
| [response.nonce+] The nonce shows that it answers an earlier recovery.
| [response.quorum+(replies, needed)] It has {replies} of the {needed} replies that it needs.
| [response.highest(highest view)] It still needs the log of the primary of view {highest view}.
| No reply has brought a log yet.

# Timeouts

when compact.on(op-number)
= {s} compacts its log up to op-number {op-number} into a snapshot.
- Those operations are committed, so the state that they produce can replace them.

when resend.prepare(op-number) {sent}
= {s} sends Prepare for op-number {op-number} again.
- It is still uncommitted at the resend timeout, so a message may be lost.

when resend.request(requests) {sent}
= {s} sends its pending {requests|request|requests} to the primary again.
- No commit has arrived in time. The primary recognizes a duplicate by its request number.

when beat.disk+
= {s} withholds its heartbeat, because its disk has stalled.
- It cannot commit anything, so it lets the backups replace it in a view change.

when beat.heartbeat(view, commit-number)
= {s} sends heartbeats as the primary of view {view}.
- They keep the backups in that view from starting a view change, and carry commit-number {commit-number}.

when beat.commit(view, commit-number, _is new)
= {s} is idle, so it sends Commit to the backups.
- [{_is new}] No Prepare has carried commit-number {commit-number} to them yet.
| It keeps those in its view from starting a view change, and repeats commit-number {commit-number}.

when beat.recovering+
= {s} asks the others again for help to recover.
- It needs replies from enough replicas, including the current primary.

when beat.change(view)
= {s} repeats its StartViewChange for view {view}.
- The view has not started yet, so a message may be lost.

also {new epoch} !{quoted(epoch)} !recover.on
< Now in view {epoch},

also {cancelled}
> It cancels {cancelled}.

also prepare.next+ hear.commit(_before, _after) {_after > _before}
- [{unsafe}] It also raises its commit-number to {_after}.
| It also learns that op-number {_after} is committed.

also change.backoff(_factor)
- Messages keep arriving late, so {s} makes its view-change timeout {_factor} times as long as configured.
)text";
}

}  // namespace paxoscope::vr
