// Forwards an earlier header path, with what that header included.
#pragma once

#include "base/result.h"
#include "node/http/live_site.h"
#include "node/live/watcher.h"
