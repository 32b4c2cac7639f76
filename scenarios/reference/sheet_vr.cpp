// The hand-written part of the reference sheet for Viewstamped Replication.
#include "scenarios/reference/protocol_sheets.h"

namespace paxoscope::reference {
namespace {

constexpr std::string_view kVrStored = "Persistent (volatile without disks)";

constexpr SheetEntry kVrState[] = {
    {"view-number", kVrStored, "The current view. It determines which replica is the primary."},
    {"last normal view", kVrStored, "The latest view in which this replica's status was normal."},
    {"log", kVrStored,
     "The operations, in the order that the primary assigned. A snapshot may replace a committed prefix."},
    {"op-number", kVrStored, "The number of the last operation in the log."},
    {"commit-number", kVrStored, "The number of the last operation known to be committed."},
    {"configuration", kPersistent, "The set of replicas."},
    {"incarnation", kPersistent, "Incremented at every start. It serves as the nonce in recovery."},
    {"client-table", "Derived from the log",
     "The latest request of each sender, by which the primary recognizes duplicates."},
    {"status", kVolatile, "Normal, view-change or recovering."},
};

constexpr SheetEntry kVrMessages[] = {
    {"Request", "origin, operation",
     "Carries a client's operation to the primary, from the replica that acts as the client's proxy. That "
     "replica also gives the paper's Reply (view-number, request-number, result), once it learns of the "
     "commit."},
    {"Prepare", "view-number, operation, op-number, commit-number", "The primary replicates one operation."},
    {"PrepareOk", "view-number, op-number", "Confirms that the backup has all operations up to op-number."},
    {"Commit", "view-number, commit-number",
     "Announces the primary's commit-number. In the paper, only an idle primary sends it."},
    {"Heartbeat", "view-number, commit-number",
     "Shows that the primary is alive. The paper uses Commit for this."},
    {"StartViewChange", "view-number", "Announces that the sender is changing to this view."},
    {"DoViewChange", "view-number, log, last normal view, op-number, commit-number",
     "Gives the next primary the sender's log."},
    {"StartView", "view-number, log, op-number, commit-number",
     "The new primary starts the view with the log that it adopted."},
    {"GetState", "view-number, op-number", "A lagging replica asks for the operations after op-number."},
    {"NewState", "view-number, operations, op-number, commit-number, snapshot",
     "Returns those operations and the sender's op-number, with a snapshot if some have been compacted."},
    {"Recovery", "nonce", "A restarted replica without a disk asks for the current state."},
    {"Recovery reply", "view-number, nonce, log, op-number, commit-number",
     "The paper's RecoveryResponse. Only the primary includes its log."},
};

constexpr RuleTitle kVrRuleTitles[] = {
    {"V1", "Accepting a Prepare"},
    {"V2", "Committing an operation"},
    {"V3", "Starting a view change"},
    {"V4", "Adopting the most recent log"},
    {"V5", "Starting the new view"},
    {"V6", "Restarting with a disk"},
    {"V7", "Restarting without a disk", "Recovery"},
    {"V8", "Fetching missed operations", "State transfer"},
    {"V9", "Filtering duplicate requests"},
};

}  // namespace

ProtocolSheet vr_sheet() {
  return {
      "vr",
      "Viewstamped Replication",
      "The primary of each view orders the requests. When it fails, a view change hands the most recent log "
      "to the next replica in turn.",
      "Liskov and Cowling, Viewstamped Replication Revisited (2012)",
      kVrState,
      "Every message also carries its sender and receiver.",
      kVrMessages,
      kVrRuleTitles};
}

}  // namespace paxoscope::reference
