// Forwards a header path of release 0.0.1.
#pragma once

#include "node/files/storage_file.h"
