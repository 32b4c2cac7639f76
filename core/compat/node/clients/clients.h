// Forwards an earlier header path, with what that header included.
#pragma once

#include "node/address.h"
#include "node/channel.h"
#include "node/clients/requests.h"
#include "node/io/clients.h"
