// Reads breakpoints, and says why an event meets one. A breakpoint is a Stop.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "engine/run/run_types.h"
#include "view/pseudo_code.h"

namespace paxoscope {

class Recording;  // engine/recording/recording.h

/// Parses a stop that has an argument or a server, and checks that `run` has the things that it names.
/// An error lists the valid choices.
Result<Stop> parse_breakpoint(std::string_view text, const Run& run);

/// Returns a sentence that says how the present event of `run` met `breakpoint`. The sentence is empty for
/// a stop with neither an argument nor a server. It numbers a line as `listing` does.
std::string breakpoint_reason(const Stop& breakpoint, const Run& run,
                              Listing listing = Listing::implementation);

/// The same for a recording. It refuses what a trace does not report, such as a line of pseudo-code.
Result<Stop> parse_breakpoint(std::string_view text, const Recording& recording);
std::string breakpoint_reason(const Stop& breakpoint, const Recording& recording);
/// Returns the types of the protocol's messages, or else of those that were sent.
std::vector<std::string> message_types(const Recording& recording);

}  // namespace paxoscope
