// Brings a lagging server up to date from a peer that it need not trust (Z10).
#pragma once

#include "pbft/checkpoints.h"
#include "pbft/context.h"
#include "pbft/executor.h"

namespace paxoscope::pbft {

/// Verifies and installs the checkpoint, the snapshot and the committed requests of a Transfer. They are
/// accepted in any view, because their proofs stand on their own.
void handle_transfer(Context& context, const Transfer& transfer, Checkpoints& checkpoints,
                     Executor& executor);

}  // namespace paxoscope::pbft
