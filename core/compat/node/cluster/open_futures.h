// Forwards an earlier header path, with what that header included.
#pragma once

#include "node/host/open_futures.h"
#include "node/node.h"
