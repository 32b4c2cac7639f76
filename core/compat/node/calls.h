// Forwards an earlier header path, with what that header included.
#pragma once

#include "node/host/calls.h"
#include "node/node.h"
