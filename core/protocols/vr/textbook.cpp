// How Viewstamped Replication relates to Liskov and Cowling's Viewstamped Replication Revisited.
#include "replica/textbook.h"

#include <iterator>

#include "vr/rules.h"

namespace paxoscope::vr {

namespace {

constexpr OptimizationInfo kVrOptimizations[] = {
    {"commit_notice", "Immediate Commit",
     "Backups learn of a commit from the next Prepare, or from a Commit if the primary is idle.",
     "The primary sends Commit as soon as an operation commits.", "Paxoscope"},
    {"heartbeat_message", "Heartbeat message",
     "An idle primary sends Commit to show that it is alive, and a busy one sends only Prepare.",
     "The primary sends a separate Heartbeat message at a fixed interval.", "Paxoscope"},
    {"do_view_change_vote", "DoViewChange as a vote",
     "Only StartViewChange messages count towards the f that a replica needs to send its DoViewChange.",
     "A DoViewChange also counts as its sender's StartViewChange.", "Paxoscope"},
    {"eager_prepare_ok", "PrepareOk for every new log",
     "A backup that installs a log sends PrepareOk only if the log has uncommitted operations.",
     "It always sends PrepareOk.", "Paxoscope"},
};
static_assert(std::size(kVrOptimizations) == static_cast<size_t>(Optimization::count));

/// The variant with disks has all but the last kDisklessOnly, and the other all but the first kDisksOnly.
constexpr size_t kDisksOnly = 2;
constexpr size_t kDisklessOnly = 2;
constexpr DifferenceInfo kVrDifferences[] = {
    {"Nothing is written to disk, and a restarted replica runs the recovery protocol.",
     "A replica persists its view, log and commit-number before it sends messages that depend on them, and "
     "restarts from its disk.",
     "The paper mentions this alternative in §4.3. The variant without disks follows the paper."},
    {"A primary shows that it is alive for as long as it runs.",
     "A primary whose disk has stalled falls silent, so that the backups replace it.",
     "It could commit nothing (V3.disk)."},

    {"A client's proxy sends Request to the primary, which answers with Reply; backups ignore requests.",
     "The replica that a client contacts acts as its proxy: it sends Request, and answers the client when it "
     "learns of the commit.",
     "Simulated clients are outside the network, so there is no Reply message."},
    {"A client has one request at a time, and the client-table filters out duplicates.",
     "A replica may have many, which the primary takes in order. It finds duplicates in its log.",
     "The log and the snapshot already hold each sender's latest request."},
    {"Views are numbered from 0.", "They are numbered from 1, and server A is the primary of view 1.",
     "Zero stands for no view, as it does for Raft's terms."},
    {"The primary commits after PrepareOk from f of its 2f backups.",
     "It counts f + 1 replicas, including itself. In a cluster of even size, it needs a majority.",
     "Its own copy is complete before Prepare leaves, so it commits on the same message."},
    {"A backup holds a Prepare that arrives early until it has all earlier operations.",
     "It drops that Prepare, and gets its operation by state transfer along with the missing ones.",
     "The result is the same, without a buffer."},
    {"A replica that hears of a newer view cuts its log back to its commit-number, and then sends GetState.",
     "It keeps its log and its view until NewState arrives, and then replaces both at once.",
     "A view change in between could otherwise lose a committed operation (V8.together)."},
    {"State transfer and recovery end without a reply.",
     "The backup then acknowledges the uncommitted operations that it has received with PrepareOk.",
     "This stands in for the Prepare messages that it has missed."},
    {"DoViewChange, StartView, NewState and RecoveryResponse carry the sender's op-number n.",
     "The receiver takes n from the end of the log in the message, and RecoveryResponse is called Recovery "
     "reply.",
     "The two numbers are always equal."},
    {"Retransmission and the filtering of duplicates are left out of the description.",
     "Unanswered messages are repeated, a duplicate Prepare is acknowledged again, and a second StartView "
     "for a view is ignored.",
     "Installing a view's log twice could erase newer operations (V5.late)."},
    {"The protocol does not prescribe the length of the view-change timeout.",
     "It doubles while messages keep arriving too late, and a replica then repeats a late StartViewChange "
     "to warn the others.",
     "On a slow network, no view change would complete (V3.backoff)."},
    {"Later sections add checkpoints, log suffixes in DoViewChange, witnesses, batching, fast reads and "
     "reconfiguration.",
     "A replica takes a snapshot on request, and the rest is not implemented.",
     "The protocol of §4 needs none of them."},

    {"A message still counts after its sender has crashed and recovered.",
     "Every message carries the incarnation numbers that its sender knows, and messages from an earlier "
     "incarnation are void.",
     "The published recovery protocol can otherwise lose a committed operation (V7.starts)."},
    {"The recovery nonce comes from a clock, or from a counter on disk.",
     "It is the incarnation number, which is all that survives a crash apart from the configuration.",
     "One counter serves both purposes."},
};

constexpr const char* kVrTextbookCode = R"code(
== State
f: failures tolerated, of 2f + 1         @ state.f
view-number: decides who is primary      @ state.view
status: normal, view-change or           @ state.status
    recovering
log: the requests, in order              @ state.log
op-number: index of the last request     @ state.op
commit-number: last committed index      @ state.commit
last-normal: the latest view in which    @ state.normal
    status was normal
client-table: each client's latest       @ state.clients
    request and its result
all of this is kept on disk              @ state.disk ?disks

== Normal operation / Primary
on Request(m):                           @ request.on
  if not primary, or not normal: return  @ request.backup
  if the client-table has m, or a        @ request.committed|request.prepared
      later one of its client: return
  op-number ← op-number + 1              @ request.append
  add m to log and client-table
  send Prepare(view-number, m,           @ request.prepare
      op-number, commit-number)
on PrepareOk(v, n):                      @ ok.on
  if it is not normal in v: return       @ ok.stale
  once f backups have prepared n:        @ ok.commit
    commit-number ← n
    execute, and reply to the client
when it has been idle for a while:       @ beat.commit|beat.heartbeat
  send Commit(view-number,
      commit-number)

== Normal operation / Backup
on Prepare(v, m, n, k):                  @ prepare.on
  if it is not normal in view v:         @ prepare.other
    go to Commit(v, k)                   @ then
  if n > op-number + 1:                  @ prepare.gap
    do a state transfer and return       @ then
  if n = op-number + 1:                  @ prepare.next
    op-number ← n; add m to log          @ then
        and client-table
  reply PrepareOk(v, op-number)          @ prepare.reply
on Commit(v, k), also after Prepare:     @ hear.on
  if v < view-number: return             @ hear.old
  if view v has started without it:      @ hear.newer
    do a state transfer and return       @ then
  raise commit-number to k, but not      @ hear.commit
      past op-number; execute up to it
  if k > op-number: do a state transfer  @ hear.missing

== View change / StartViewChange
on a timeout, with no word from the      @ timeout.on
    primary: change(view-number + 1)
on StartViewChange(v):                   @ vote.on
  if v > view-number: change(v)          @ vote.newer
  if it is not changing                  @ vote.stale
      to view v: return
  if f others have now sent one for v:   @ vote.quorum
    send DoViewChange(v, log,            @ vote.send
        last-normal, op-number,
        commit-number) to v's primary
change(v):                               @ change.on
  view-number ← v                        @ change.view
  status ← view-change
  send StartViewChange(v) to all         @ change.send

== View change / DoViewChange
on DoViewChange(v, l, v', n, k):         @ collect.on
  if v > view-number: change(v)          @ collect.newer ?!do_view_change_vote
  count it as StartViewChange(v)         @ collect.vote ?do_view_change_vote
  if it is not changing to v: return     @ collect.stale
  if it lacks f + 1 of these messages,   @ collect.quorum
      including its own: return
  rank them by v', and then by n         @ collect.rank
  log ← the l that ranks highest         @ collect.best
  op-number ← its n; update client-table
  commit-number ← the largest k          @ collect.commit
  execute up to it, and reply
  status ← normal; last-normal ← v       @ collect.enter
  send StartView(v, log,                 @ collect.start
      op-number, commit-number)

== View change / StartView
on StartView(v, l, n, k):                @ start.on
  if v < view-number: return             @ start.old
  if it is already normal in v:          @ start.late
    return                               @ then
  install(v, l, k)                       @ start.enter
install(v, l, k):                        @ enter.on
  log ← l; op-number ← length of l       @ enter.log
  view-number ← last-normal ← v          @ enter.view
  status ← normal; update client-table   @ enter.status
  commit-number ← k; execute up to k     @ enter.commit
  if k < op-number:                      @ enter.uncommitted ?!eager_prepare_ok
    send PrepareOk(v, op-number)         @ enter.reply ?!eager_prepare_ok
  send PrepareOk(v, op-number)           @ enter.reply ?eager_prepare_ok

== Catching up / State transfer
to catch up with view v:                 @ transfer.on
  n' ← op-number                         @ transfer.after
  if v > last-normal:                    @ transfer.newer
    n' ← commit-number                   @ transfer.cut
  send GetState(v, n')                   @ transfer.send
on GetState(v, n'):                      @ get-state.on
  if it is not normal in v: return       @ get-state.stale
  reply NewState(v, log after n',        @ get-state.reply
      op-number, commit-number)
on NewState(v, l, n, k):                 @ new-state.on
  if it has left view v: return          @ new-state.stale
  if v > last-normal:                    @ new-state.newer
    install(v, log up to n' + l, k)      @ then
  else: append l's new operations        @ new-state.append
    update op-number and client-table
    raise commit-number to k             @ new-state.commit

== Catching up / Recovery ?!disks
on restart: status ← recovering          @ recover.status
  ignore all but RecoveryResponse
  send Recovery(x), for a new nonce x    @ beat.recovering
on Recovery(x):                          @ recovery.on
  if status ≠ normal: return             @ recovery.abnormal
  if it is a backup:                     @ recovery.backup
    send RecoveryResponse(view-number,   @ then
        x) and return
  send RecoveryResponse(view-number,     @ recovery.reply
      x, log, op-number, commit-number)
on RecoveryResponse(v, x, l, n, k):      @ response.on
  if status ≠ recovering: return         @ response.done
  if x is not its nonce: return          @ response.nonce
  if it has fewer than f + 1: return     @ response.quorum
  if the primary of the highest v has    @ response.log
      answered: install(v, l, k)
)code";

}  // namespace

const TextbookInfo& textbook(bool disks) {
  constexpr const char* kSource = "Viewstamped Replication Revisited";
  static constexpr std::span<const DifferenceInfo> kAll = kVrDifferences;
  static constexpr TextbookInfo kWithDisks{kSource, kVrOptimizations, kAll.first(kAll.size() - kDisklessOnly),
                                           kVrTextbookCode};
  static constexpr TextbookInfo kDiskless{kSource, kVrOptimizations, kAll.subspan(kDisksOnly),
                                          kVrTextbookCode};
  return disks ? kWithDisks : kDiskless;
}

}  // namespace paxoscope::vr
