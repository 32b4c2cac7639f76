// Forwards an earlier header path, with what that header included.
#pragma once

#include <list>
#include <unordered_map>

#include "node/host/session_table.h"
#include "node/storage.h"
