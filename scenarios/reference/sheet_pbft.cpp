// The hand-written part of the reference sheet for PBFT.
#include "scenarios/reference/protocol_sheets.h"

namespace paxoscope::reference {
namespace {

constexpr SheetEntry kPbftState[] = {
    {"view", kPersistent,
     "The current view, or the one that this server has asked for. It determines the primary."},
    {"accepted requests", kPersistent,
     "For each index, the request that this server accepted from the primary, and in which view."},
    {"prepared certificates", kPersistent,
     "For each index, the newest PrePrepare for which this server has collected 2f matching Prepares from "
     "backups."},
    {"stable checkpoint", kPersistent,
     "The latest state whose digest a quorum has signed, with those signatures. Its index is the low "
     "watermark."},
    {"votes", kVolatile, "The Prepares, Commits, Checkpoints and ViewChanges received so far, by signer."},
    {"last executed", "Derived from the log",
     "The index up to which all requests are committed and have been executed."},
    {"saved replies", "Derived from the log",
     "The result of each client's latest request, with which a repeated request is answered."},
    {"view-change timeout", kVolatile,
     "How long a backup waits for a request to execute. It doubles with each view that makes no progress."},
};

constexpr SheetEntry kPbftMessages[] = {
    {"Request", "client, number, operation",
     "A client's operation. The client sends it to the primary, and after a timeout to all servers."},
    {"PrePrepare", "view, index, request", "The primary assigns an index to a request."},
    {"Prepare", "view, index, digest", "A backup tells all servers which request it accepted at this index."},
    {"Commit", "view, index, digest", "A server tells all others that it holds a prepared certificate."},
    {"Reply", "view, number, result",
     "A server's result for the client, which waits until f + 1 servers have reported the same one."},
    {"Checkpoint", "index, digest", "Announces the digest of the sender's state after this index."},
    {"ViewChange", "view, stable checkpoint, prepared certificates",
     "Asks for a new view, and proves what the sender has prepared since its stable checkpoint."},
    {"NewView", "view, ViewChanges, PrePrepares",
     "The new primary starts its view. Backups recompute the PrePrepares from the enclosed ViewChanges."},
    {"Status", "view, low watermark, last executed",
     "Sent periodically, so that the other servers can resend what the sender lacks. The paper leaves "
     "retransmission open."},
    {"Transfer", "a request with its Commits, or a snapshot with its Checkpoints",
     "Brings a lagging server up to date. It carries a quorum's signatures, so one sender is enough."},
};

constexpr RuleTitle kPbftRuleTitles[] = {
    {"Z1", "Counting a quorum"},
    {"Z2", "Accepting a PrePrepare"},
    {"Z3", "Preparing a request"},
    {"Z4", "Committing and executing"},
    {"Z5", "Accepting a result"},
    {"Z6", "Taking checkpoints"},
    {"Z7", "Asking for a view change"},
    {"Z8", "Starting the new view"},
    {"Z9", "Timing out"},
    {"Z10", "Catching up"},
};

}  // namespace

ProtocolSheet pbft_sheet() {
  return {
      "pbft",
      "PBFT",
      "With 3f + 1 servers, up to f may be Byzantine. The primary orders each request, and the servers "
      "cross-check that order in two rounds of signed votes before they execute it.",
      "Castro and Liskov, Practical Byzantine Fault Tolerance (OSDI 1999)",
      kPbftState,
      "Every message is signed by its author. The counts are for 3f + 1 servers, where a quorum is 2f + 1.",
      kPbftMessages,
      kPbftRuleTitles};
}

}  // namespace paxoscope::reference
