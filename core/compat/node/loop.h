// Forwards an earlier header path, with what that header included.
#pragma once

#include "node/calls.h"
#include "node/cluster/address_book.h"
#include "node/cluster/directory_conflict.h"
#include "node/cluster/open_futures.h"
#include "node/cluster/quorum_probe.h"
#include "node/cluster/session_table.h"
#include "node/io/loop.h"
#include "node/live/reporter.h"
#include "node/node.h"
#include "node/peers.h"
#include "node/write_order.h"
