// Forwards an earlier header path, with what that header included.
#pragma once

#include "node/address.h"
#include "node/io/socket/listen.h"
