// A backup's side of normal operation (§4.1). It needs no state beyond the paper's variables.
#pragma once

#include "vr/server_state.h"
#include "vr/state_transfer.h"

namespace paxoscope::vr::detail {

void handle_prepare(ServerState& server, StateTransfer& transfer, ServerId from, const Prepare& prepare);
/// Handles a Commit or a Heartbeat.
void handle_commit(ServerState& server, StateTransfer& transfer, ServerId from, View view, LogIndex commit);

}  // namespace paxoscope::vr::detail
