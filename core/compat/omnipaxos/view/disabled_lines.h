// Forwards a header path of release 0.1.0.
#pragma once

#include "omnipaxos/disabled_lines.h"
