// Snapshots, which take the place of the paper's checkpoints (§5.1).
#pragma once

#include "base/result.h"
#include "vr/server_state.h"

namespace paxoscope::vr::detail {

/// Replaces the committed operations up to op-number `last` with a snapshot.
Result<void> take_snapshot(ServerState& server, LogIndex last);

}  // namespace paxoscope::vr::detail
