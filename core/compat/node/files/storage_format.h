// Forwards an earlier header path, with what that header included.
#pragma once

#include "node/files/storage_recovery.h"
#include "node/storage_file/storage_format.h"
#include "omnipaxos/storage.h"
#include "replica/codec.h"
