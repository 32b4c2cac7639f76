// Forwards an earlier header path, with what that header included.
#pragma once

#include "base/types.h"
#include "node/clients/rows.h"
#include "node/store/watch_table.h"
