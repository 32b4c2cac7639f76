// Reads a copy of a snapshot file with the code that reads it for --restore.
#pragma once

#include <memory>

#include "node/storage.h"
#include "node/store/key_values.h"
#include "node_simulation/machine/launch.h"

namespace paxoscope::native::sim {

/// Fails unless the file is a whole snapshot.
Result<std::unique_ptr<Parts>> open_backup(const Backup& backup);
/// Returns the key-value store that a backup holds.
Result<KeyValues> store_in(const Backup& backup);

}  // namespace paxoscope::native::sim
