// Forwards a header path of release 0.0.1.
#pragma once

#include "world/world.h"
