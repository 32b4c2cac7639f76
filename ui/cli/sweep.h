// paxoscope table SCENARIO
#pragma once

#include "analysis/sweep/sweep_row.h"
#include "ui/cli/command.h"

namespace paxoscope::command {

/// Plays `seeds` seeds, from --first-seed on, on --jobs threads. With --vary, each has its own phase.
SweepRow play_sweep_row(const Protocol<Command>& protocol, const Scenario& scenario, uint64_t seeds,
                        const TableArguments& arguments);

/// Returns the exit status, which is kNotHeld if a run violated an invariant.
int sweep_scenario(const TableArguments& arguments);
/// The same for each value of --vary.
int vary_scenario(const TableArguments& arguments);

}  // namespace paxoscope::command
