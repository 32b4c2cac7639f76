// Forwards an earlier header path, with what that header included.
#pragma once

#include "base/result.h"
#include "node/tls/tls_checks.h"
