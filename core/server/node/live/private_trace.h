// A trace holds keys and values, so its files are as private as the WAL.
#pragma once

#include <string>

#include "base/result.h"

namespace paxoscope::native {

/// Creates the file at `path` with mode 0600, or makes an existing one private. Does the same for the earlier
/// traces PATH.1, PATH.2 and so on, as far as this user owns them. A pipe or a device is left alone.
Result<void> create_private_trace(const std::string& path);

}  // namespace paxoscope::native
