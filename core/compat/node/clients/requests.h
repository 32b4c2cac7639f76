// Forwards an earlier header path, with what that header included.
#pragma once

#include "node/clients/commands.h"
#include "node/clients/key_values.h"
#include "node/clients/request.h"
#include "node/clients/transaction.h"
#include "node/node.h"
#include "node/store/requests.h"
