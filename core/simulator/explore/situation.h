#pragma once

#include "check/checker.h"
#include "check/chosen.h"
#include "world/world.h"

namespace paxoscope {

/// A world with what its watchers know of its past.
struct Situation {
  World world;
  Checker checker;
  ChosenLog chosen;
};

}  // namespace paxoscope
