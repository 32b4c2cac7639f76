// Forwards an earlier header path, with what that header included.
#pragma once

#include "node/clients/resp.h"
#include "node/store/inline_command.h"
