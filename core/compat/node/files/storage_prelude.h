// Forwards an earlier header path, with what that header included.
#pragma once

#include "base/result.h"
#include "node/files/storage_format.h"
#include "node/storage_file/storage_prelude.h"
#include "omnipaxos/storage_changes.h"
