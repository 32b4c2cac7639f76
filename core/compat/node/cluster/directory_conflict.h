// Forwards an earlier header path, with what that header included.
#pragma once

#include "base/types.h"
#include "node/host/directory_conflict.h"
