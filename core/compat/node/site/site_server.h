// Forwards an earlier header path, with what that header included.
#pragma once

#include "base/result.h"
#include "node/http/site_server.h"
#include "node/site/static_site.h"
