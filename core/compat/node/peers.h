// Forwards an earlier header path, with what that header included.
#pragma once

#include "base/result.h"
#include "base/types.h"
#include "node/address.h"
#include "node/channel.h"
#include "node/files/records.h"
#include "node/io/peers.h"
#include "node/live/watch_protocol.h"
#include "node/monitoring/node_metrics.h"
