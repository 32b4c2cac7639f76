// One Raft server, for programs that use the library. The class is in server/.
#pragma once

#include "base/fifo.h"
#include "base/rng.h"
#include "raft/server/raft.h"
