// Forwards an earlier header path, with what that header included.
#pragma once

#include "node/platform/clock.h"
#include "node/platform/system_calls.h"
