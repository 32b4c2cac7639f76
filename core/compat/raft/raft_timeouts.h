// Forwards a header path of release 0.4.0.
#pragma once

#include "raft/raft.h"
