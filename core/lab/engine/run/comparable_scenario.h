// Prepares a scenario for a new comparison, in which both sides get the same faults and the same commands.
#pragma once

#include <optional>
#include <string>

#include "engine/run/run.h"

namespace paxoscope {

/// Returns whether the scenario lists the protocol, or has it on its right side.
bool is_written_for(const Scenario& scenario, const std::string& protocol);

/// Returns the scenario in which to compare `run` with `right_protocol`, or nothing if its own will do.
///
/// The user's actions become steps of the script, so that each side performs them at the same places of its
/// own story. So do the script's, if it was not written for that protocol. The result then has steps with an
/// author, and takes the place of the journal. If there are clients, or `expects_clients` is set, they get
/// WorldConfig::same_commands.
Result<std::optional<Scenario>> comparable_scenario(const Run& run, const std::string& right_protocol,
                                                    bool expects_clients = false);

}  // namespace paxoscope
