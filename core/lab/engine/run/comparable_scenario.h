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
/// If the script was not written for that protocol, each step gets the time at which `run` reaches it in
/// place of its condition, and steps that it never reaches are left out. If there are clients, or
/// `expects_clients` is set, they get WorldConfig::same_commands.
Result<std::optional<Scenario>> comparable_scenario(const Run& run, const std::string& right_protocol,
                                                    bool expects_clients = false);

}  // namespace paxoscope
