// Forwards a header path of release 0.1.0.
#pragma once

#include "base/variant_index.h"
