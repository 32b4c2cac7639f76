// Forwards an earlier header path, with what that header included.
#pragma once

#include "base/hash.h"
#include "node/storage_file/storage_recovery.h"
