// Forwards a header path of release 0.0.1.
#pragma once

#include "swarm/swarm_case.h"
