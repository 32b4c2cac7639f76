// Forwards an earlier header path, with what that header included.
#pragma once

#include "base/hash.h"
#include "base/result.h"
#include "node/files/storage_format.h"
#include "node/files/storage_prelude.h"
#include "node/files/storage_recovery.h"
#include "node/platform/system_calls.h"
#include "node/storage_file/storage_file.h"
#include "omnipaxos/sequence_paxos.h"
#include "omnipaxos/storage_changes.h"
