// A scenario that demonstrates a violation is played up to that one, although a lemma such as Log
// Matching usually fails first.
#pragma once

#include <vector>

#include "engine/file/scenario.h"

namespace paxoscope {

/// Returns whether a run of `scenario` continues at the violation of an invariant for which
/// is_early_warning() holds. It is reported all the same.
bool passes_early_warnings(const Scenario& scenario);
/// Returns the one of `violations`, which must not be empty, that the scenario is about.
const Violation& main_violation(const Scenario& scenario, const std::vector<Violation>& violations);

}  // namespace paxoscope
