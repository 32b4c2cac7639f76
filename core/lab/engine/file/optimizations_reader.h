// Reads the choices of single optimizations, from a scenario's [optimizations] table or from the command
// line.
#pragma once

#include <string_view>

#include "world/toml_reader.h"
#include "world/world_config.h"

namespace paxoscope {

/// Fails, and lists the valid IDs, unless some protocol has an optimization with this ID.
Result<void> check_optimization_id(std::string_view id);
/// Reads "no_op=on" or "no_op=off".
Result<OptimizationChoice> parse_optimization_choice(std::string_view text);
void read_optimizations(TomlReader& reader, const TomlNode& root, WorldConfig& world);

}  // namespace paxoscope
