// Forwards an earlier header path, with what that header included.
#pragma once

#include "node/clients/register_requests.h"
#include "node/http/register_page.h"
