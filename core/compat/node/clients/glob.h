// Forwards an earlier header path, with what that header included.
#pragma once

#include "node/store/glob.h"
