// Forwards an earlier header path, with what that header included.
#pragma once

#include "node/clients/commands.h"
#include "node/clients/request.h"
#include "node/node.h"
#include "node/store/key_values.h"
