// The regression scenarios of scenarios/broken, which the build embeds.
#pragma once

#include <string_view>

namespace paxoscope {

/// Returns the text of the scenario that goes wrong without this switch, or an empty string if there is none.
std::string_view known_counterexample(std::string_view switch_id);

}  // namespace paxoscope
