// Forwards an earlier header path, with what that header included.
#pragma once

#include "base/result.h"
#include "node/clients/resp.h"
#include "node/clients/watch_table.h"
#include "node/store/command_entry.h"
