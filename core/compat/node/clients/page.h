// Forwards an earlier header path, with what that header included.
#pragma once

#include "node/address.h"
#include "node/clients/register_page.h"
#include "node/http/page.h"
#include "node/monitoring/monitor.h"
