// Forwards an earlier header path, with what that header included.
#pragma once

#include "node/live/watch_protocol.h"
#include "node/watcher/event_merger.h"
