// Forwards an earlier header path, with what that header included.
#pragma once

#include "node/live/event_merger.h"
#include "node/live/server_link.h"
#include "node/watcher/watcher.h"
