// Forwards an earlier header path, with what that header included.
#pragma once

#include "base/text.h"
#include "base/types.h"
#include "node/host/quorum_probe.h"
