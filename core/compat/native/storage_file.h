// Forwards a header path of release 0.0.1.
#pragma once

#include "node/storage_file/storage_file.h"
