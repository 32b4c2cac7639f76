// Puts a scenario's server names into the text that its author wrote with letters.
#pragma once

#include "scenarios/file/scenario.h"

namespace paxoscope {

/// Renames the servers in the summary, the steps, the questions and the lesson. Actions and claims keep the
/// letters.
void name_authored_text(Scenario& scenario);

}  // namespace paxoscope
