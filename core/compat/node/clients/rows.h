// Forwards an earlier header path, with what that header included.
#pragma once

#include "base/assert.h"
#include "base/hash.h"
#include "node/store/rows.h"
