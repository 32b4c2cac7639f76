// Forwards an earlier header path, with what that header included.
#pragma once

#include "base/result.h"
#include "node/http/live_page.h"
#include "node/site/static_site.h"
