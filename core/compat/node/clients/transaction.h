// Forwards an earlier header path, with what that header included.
#pragma once

#include "node/clients/commands.h"
#include "node/store/transaction.h"
