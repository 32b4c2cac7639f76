// Forwards an earlier header path, with what that header included.
#pragma once

#include "base/result.h"
#include "node/io/join.h"
#include "node/peers.h"
