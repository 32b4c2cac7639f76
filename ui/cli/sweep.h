// paxoscope table SCENARIO
#pragma once

#include "analysis/sweep/sweep_row.h"
#include "ui/cli/command.h"

namespace paxoscope::command {

/// Plays `seeds` seeds, from --first-seed on, on --jobs threads.
SweepRow play_sweep_row(const Protocol<Command>& protocol, const Scenario& scenario, uint64_t seeds,
                        const TableArguments& arguments);

/// Returns the exit status, which is kNotHeld if a run violated an invariant.
int sweep_scenario(const TableArguments& arguments);

}  // namespace paxoscope::command
