// Forwards an earlier header path, with what that header included.
#pragma once

#include "node/live/trace.h"
#include "node/live/watch_protocol.h"
#include "replica/payload.h"
#include "replica/replica.h"
#include "trace/limits.h"
