// The words for an action of an experiment, and for its place.
#pragma once

#include <string>
#include <vector>

#include "engine/run/placed_actions.h"

namespace paxoscope {

/// Returns "9 ms", "0.25 ms" or "1.2 s".
std::string delay_text(TimeUs delay_us);
/// Returns "9 ms after a candidate has sent Prepare" or "at rest". Without `protocol`, it fits all of them.
std::string place_text(const ScenarioStep& step, const ProtocolInfo* protocol);
/// Returns "Propose z=3 at A" or "Server A crashes".
std::string action_label(const Action& action, const std::vector<std::string>& names);
/// Returns a sentence that says that `action` was not performed, and why.
std::string failure_sentence(const Action& action, const std::string& reason,
                             const std::vector<std::string>& names);
/// Says which of the actions was the first that was not performed, and why. It is empty if all were.
std::string failure_text(const PlacedActions& actions, const std::vector<std::string>& names);

}  // namespace paxoscope
