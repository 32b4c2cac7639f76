// One Raft server, for programs that use the library. The class is in server/.
#pragma once

#include "raft/server/raft.h"
