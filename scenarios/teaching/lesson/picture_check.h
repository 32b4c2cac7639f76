// Compares the text of a lesson step with its picture.
#pragma once

#include <string>
#include <vector>

#include "scenarios/engine/file/scenario.h"

namespace paxoscope {

/// Plays the lesson with its own seed. Returns a sentence for each entry, ballot or message that a step names
/// but does not show, and for each subject that it emphasizes in vain. Steps that are never reached are left
/// to check_lesson().
std::vector<std::string> check_pictures(const Scenario& scenario);

}  // namespace paxoscope
