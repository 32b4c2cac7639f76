// Forwards a header path of release 0.0.1.
#pragma once

#include "node/configuration/hocon.h"
