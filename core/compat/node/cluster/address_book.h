// Forwards an earlier header path, with what that header included.
#pragma once

#include "node/address.h"
#include "node/host/address_book.h"
#include "raft/gossip.h"
