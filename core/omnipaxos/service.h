// Forwards a header path that releases have offered.
#pragma once

#include "omnipaxos/reconfiguration/service.h"
