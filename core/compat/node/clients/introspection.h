// Forwards an earlier header path, with what that header included.
#pragma once

#include "node/clients/requests.h"
#include "node/store/introspection.h"
