// What could still come of a moment, whatever will: found by trying, in copies of the world.
#pragma once

#include <set>
#include <string>

#include "check/chosen.h"
#include "world/world.h"

namespace paxoscope {

/// Of the servers that run, those that would win an election if all links worked.
ServerSet electable(const World& world);

/// Where one value is chosen for good: the values that can be, or the one that is. Tried are all ways in which some of the
/// messages under way arrive first, and then one server that runs, with something to propose, reaches just a majority.
std::set<std::string> choosable(const World& world, const ChosenLog& chosen);

}  // namespace paxoscope
