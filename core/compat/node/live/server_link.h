// Forwards an earlier header path, with what that header included.
#pragma once

#include "node/live/clock_offset.h"
#include "node/live/record_stream.h"
#include "node/live/watch_protocol.h"
#include "node/watcher/server_link.h"
