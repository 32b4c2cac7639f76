// Checks a scenario's claims about the state of the servers against a simulation.
#pragma once

#include <string>

#include "check/chosen.h"
#include "engine/file/state_claim.h"
#include "engine/run/properties/progress.h"
#include "world/world.h"

namespace paxoscope {

bool holds(const StateClaim& claim, const World& world, const ChosenLog& chosen, const Progress& progress);

/// Returns the log of `server` in the notation of `log` claims, such as "112|2".
std::string log_text(const World& world, ServerId server);

}  // namespace paxoscope
