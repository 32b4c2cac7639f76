#include "vr/rules.h"

namespace paxoscope::vr {

namespace {

constexpr RuleInfo kRules[] = {
    {"V1",
     "A backup accepts a Prepare only from the primary of its current view, only in op-number order, and never during a view "
     "change.",
     "VR Revisited §4.1"},
    {"V2", "An operation commits, along with all earlier ones, once a majority has prepared it in the same view.", "VR Revisited §4.1"},
    {"V3",
     "A replica joins a view change when it suspects the primary or learns of a higher view. From then on it ignores lower "
     "views. A primary whose disk has stalled stops sending heartbeats. The timeout grows if messages keep arriving late.",
     "VR Revisited §4.2; the stalled disk and the growing timeout are Paxoscope's additions"},
    {"V4",
     "The new primary collects logs from a majority and adopts the one with the highest last normal view. Among those, the longest "
     "log wins.",
     "VR Revisited §4.2"},
    {"V5", "A backup installs the log from StartView only once, in a single atomic write together with the view-number.",
     "VR Revisited §4.2, which leaves out duplicates and disks"},
    {"V6", "A replica with a disk restarts with the view-number and the log that it had before the crash.",
     "TigerBeetle; VR Revisited §4.3 mentions this alternative to recovery"},
    {"V7",
     "Recovery: a replica without a disk stays out of the protocol after a restart until f + 1 other replicas, including the "
     "latest primary, have answered it.",
     "VR Revisited §4.3, with incarnation numbers added for safety"},
    {"V8",
     "State transfer: a lagging replica fetches the operations it missed. For a newer view, it asks for everything after its "
     "commit-number, and replaces its uncommitted operations only when the answer arrives.",
     "VR Revisited §5.2, which discards them before asking"},
    {"V9", "The primary ignores a duplicate of any request that is already in its log, committed or not.", "VR Revisited §4.1"},
};
static_assert(sizeof(kRules) / sizeof(kRules[0]) == static_cast<size_t>(Rule::count));

constexpr auto kSafety = SwitchKind::safety;

constexpr SwitchInfo kSwitches[] = {
    {"V1.status", kSafety, "A backup keeps accepting Prepares from its old view during a view change."},
    {"V3.normal", kSafety, "A replica forgets its last normal view when it joins a view change."},
    {"V3.wait", kSafety, "A replica sends DoViewChange without waiting for StartViewChange from a majority."},
    {"V4.order", kSafety, "The new primary adopts the longest log, regardless of its view."},
    {"V5.late", kSafety, "A backup reinstalls the log every time a duplicate StartView arrives."},
    {"V5.write", kSafety, "The last normal view is not persisted, so a crash loses it."},
    {"V6.view", kSafety, "A crash makes a replica forget the view that it was changing to."},
    {"V6.log", kSafety, "A crash loses every operation that is not known to be committed."},
    {"V7.nonce", kSafety, "A recovering replica also counts replies to an earlier recovery."},
    {"V7.silent", kSafety, "A recovering replica takes part in view changes."},
    {"V7.quorum", kSafety, "A replica finishes recovery after a single reply."},
    {"V7.primary", kSafety, "A recovering replica adopts any replica's log, not just the primary's."},
    {"V7.highest", kSafety, "A recovering replica adopts a primary's log even though another reply named a higher view."},
    {"V7.starts", kSafety, "Messages that a replica sent before it restarted still count, as in the published protocol."},
    {"V8.cut", kSafety, "A replica keeps its uncommitted operations when it moves to a newer view."},
    {"V8.together", kSafety, "A replica enters a newer view before it has that view's log."},
    {"V9.prepared", kSafety, "The primary detects duplicates only among committed requests."},
    {"V3.disk", SwitchKind::liveness, "A primary whose disk writes do not complete keeps sending heartbeats."},
    {"V3.backoff", SwitchKind::liveness, "The view-change timeout keeps its configured length, however late messages arrive."},
};
static_assert(sizeof(kSwitches) / sizeof(kSwitches[0]) == static_cast<size_t>(Switch::count));

}  // namespace

std::span<const RuleInfo> rules() { return kRules; }
std::span<const SwitchInfo> switches() { return kSwitches; }

}  // namespace paxoscope::vr
