// Forwards an earlier header path, with what that header included.
#pragma once

#include "base/types.h"
#include "node/host/write_order.h"
