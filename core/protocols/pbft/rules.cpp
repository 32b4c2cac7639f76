#include "pbft/rules.h"

#include <iterator>

namespace paxoscope::pbft {
namespace {

constexpr RuleInfo kRules[] = {
    {"Z1",
     "A quorum is q = ⌈(n + f + 1)/2⌉ different servers with valid signatures, which is 2f + 1 when n = 3f + "
     "1. Any two quorums share a correct server.",
     "PBFT §3 and §4, generalized to any n"},
    {"Z2",
     "The primary gives each request the next index. A backup accepts it only from the primary of its view, "
     "with the client's signature, between the watermarks, and if it has accepted no other request for that "
     "view and index.",
     "PBFT §4.2"},
    {"Z3",
     "A request is prepared at a server that holds its PrePrepare and matching Prepares from q − 1 backups. "
     "The server writes this certificate to disk, and then sends Commit.",
     "PBFT §4.2; the disk is Paxoscope's addition"},
    {"Z4",
     "A prepared request commits with q matching Commits. Servers execute requests in index order, each "
     "once, and every server replies to the client.",
     "PBFT §4.2"},
    {"Z5",
     "A client accepts a result that f + 1 different servers report. After a timeout it sends its request to "
     "all servers, and the backups relay it to the primary.",
     "PBFT §4.1"},
    {"Z6",
     "A checkpoint is stable once q servers have signed the same digest of the state. Its index becomes the "
     "low watermark, and the log up to it is dropped.",
     "PBFT §4.3"},
    {"Z7",
     "A server that asks for a new view stops voting in earlier views. Its ViewChange proves its stable "
     "checkpoint and every request that it has prepared since, and receivers verify each proof.",
     "PBFT §4.4"},
    {"Z8",
     "The new primary needs q ViewChanges. At each index it proposes the request that was prepared in the "
     "highest view, or a null request if there is none. Backups repeat this computation.",
     "PBFT §4.4"},
    {"Z9",
     "A backup times its oldest unexecuted request. During a view change, the timer starts only when q "
     "servers have asked, and the timeout doubles with each view. A server joins a view change that f + 1 "
     "others ask for.",
     "PBFT §4.4 and §4.5.2"},
    {"Z10",
     "Servers exchange Status messages, and send each other what is missing. A lagging server accepts a "
     "request with q Commits, and a snapshot that matches the digest of a stable checkpoint.",
     "PBFT §4.3 and §4.4; retransmission is Paxoscope's addition"},
};
static_assert(std::size(kRules) == static_cast<size_t>(Rule::count));

constexpr auto kSafety = SwitchKind::safety;
constexpr auto kLiveness = SwitchKind::liveness;

constexpr SwitchInfo kSwitches[] = {
    {"Z1.size", kSafety, "A quorum is one server smaller, so two quorums may share only a Byzantine server."},
    {"Z1.distinct", kSafety, "A repeated Prepare or Commit from the same server counts again."},
    {"Z1.signature", kSafety, "Nobody verifies a server's signature, so forged messages count."},
    {"Z2.request", kSafety, "A backup accepts a request that no client has signed."},
    {"Z2.window", kLiveness, "A backup accepts an index above its high watermark."},
    {"Z2.one", kSafety, "A backup accepts a second request for the same view and index."},
    {"Z3.backups", kSafety, "The primary also sends Prepare, and it counts like a backup's."},
    {"Z3.digest", kSafety, "A vote counts even if it names another request."},
    {"Z3.durable", kSafety, "A crash makes a server forget what it has accepted and prepared."},
    {"Z4.commit", kSafety, "A request commits as soon as it is prepared."},
    {"Z5.one", kSafety, "A client accepts the first reply."},
    {"Z5.broadcast", kLiveness, "After a timeout, a client sends its request to the same server again."},
    {"Z6.quorum", kSafety, "One server's signature is accepted as the proof of a checkpoint."},
    {"Z7.stop", kSafety, "A server keeps voting in its old view after it has sent ViewChange."},
    {"Z7.executed", kSafety, "A ViewChange leaves out the certificates of executed requests."},
    {"Z7.proof", kSafety, "The certificates in a ViewChange are not verified."},
    {"Z8.quorum", kSafety, "A new view starts with only f + 1 ViewChanges."},
    {"Z8.highest", kSafety, "The new primary picks the certificate from the lowest view."},
    {"Z8.null", kLiveness, "The new primary leaves a gap at an index where nothing was prepared."},
    {"Z8.check", kSafety, "Backups accept the proposals in a NewView without recomputing them."},
    {"Z9.oldest", kLiveness, "A backup restarts its timer whenever any request executes."},
    {"Z9.wait", kLiveness, "A server starts its next timer as soon as it has sent ViewChange."},
    {"Z9.double", kLiveness, "The view-change timeout never grows."},
    {"Z9.join", kLiveness, "A server joins a view change only when its own timer expires."},
    {"Z9.alone", kLiveness, "A single ViewChange makes a server join the view change."},
    {"Z10.forward", kLiveness, "Servers do not forward committed requests to a lagging server."},
    {"Z10.verify", kSafety,
     "A server installs a snapshot without comparing it with the checkpoint's digest."},
};
static_assert(std::size(kSwitches) == static_cast<size_t>(Switch::count));

}  // namespace

std::span<const RuleInfo> rules() {
  return kRules;
}

std::span<const SwitchInfo> switches() {
  return kSwitches;
}

}  // namespace paxoscope::pbft
