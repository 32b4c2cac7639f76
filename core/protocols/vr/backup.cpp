#include "vr/backup.h"

namespace paxoscope::vr::detail {

namespace {

/// Prepare, Commit and Heartbeat all show that the primary of `view` is alive, and carry its commit-number.
void hear_from_primary(ServerState& server, StateTransfer& transfer, ServerId from, View view,
                       LogIndex commit) {
  const CommitOutcome outcome = check_commit(view, commit, server);
  server.observer.report(CommitChecked{server, view, commit, outcome});
  if (outcome == CommitOutcome::ignore_old_view) return;
  server.restart_view_change_timer();
  if (outcome != CommitOutcome::fetch_view) server.commit_up_to(commit);
  if (outcome != CommitOutcome::learn) transfer.request(server, from, view);
}

}  // namespace

void handle_prepare(ServerState& server, StateTransfer& transfer, ServerId from, const Prepare& prepare) {
  const PrepareOutcome outcome = check_prepare(prepare, server, server.rules);
  server.observer.report(PrepareChecked{server, prepare, outcome});
  if (outcome == PrepareOutcome::other_view)
    return hear_from_primary(server, transfer, from, prepare.view, prepare.commit);

  const bool is_normal = server.status == Status::normal;  // False only if V1 is disabled.
  if (outcome == PrepareOutcome::gap) {
    // Without heartbeats, a busy primary's Prepares are the only sign that it is alive.
    if (is_normal && !server.rules.has(Optimization::heartbeat_message)) server.restart_view_change_timer();
    return transfer.request(server, from, prepare.view);
  }
  if (outcome == PrepareOutcome::append) server.edit_log().operations.append(prepare.operation);
  // A duplicate is acknowledged too, because the first PrepareOk may have been lost.
  server.send(from, PrepareOk{prepare.view, server.op_number()}, server.latest_write());
  if (is_normal) hear_from_primary(server, transfer, from, prepare.view, prepare.commit);
}

void handle_commit(ServerState& server, StateTransfer& transfer, ServerId from, View view, LogIndex commit) {
  server.observer.report(CommitReceived{view, commit});
  hear_from_primary(server, transfer, from, view, commit);
}

}  // namespace paxoscope::vr::detail
