// Reads breakpoints, and says why an event meets one. A breakpoint is a Stop.
#pragma once

#include <string>
#include <string_view>

#include "scenarios/engine/run/run_types.h"
#include "view/pseudo_code.h"

namespace paxoscope {

/// Parses a stop that has an argument or a server, and checks that `run` has the things that it names.
/// An error lists the valid choices.
Result<Stop> parse_breakpoint(std::string_view text, const Run& run);

/// Returns a sentence that says how the present event of `run` met `breakpoint`. The sentence is empty for
/// a stop with neither an argument nor a server. It numbers a line as `listing` does.
std::string breakpoint_reason(const Stop& breakpoint, const Run& run,
                              Listing listing = Listing::implementation);

}  // namespace paxoscope
