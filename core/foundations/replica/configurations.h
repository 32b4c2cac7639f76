// What several logs tell of configurations, put together.
#pragma once

#include <cstddef>
#include <vector>

#include "replica/facts.h"

namespace paxoscope {

/// Adds one log's configurations to what others have told; both ascend by id, and what is committed counts more.
void merge_configurations(const std::vector<Configuration>& own, std::vector<Configuration>& known);
/// The position of the configuration that ended the one at `position`; `known.size()`: none has.
size_t successor_of(const std::vector<Configuration>& known, size_t position);

}  // namespace paxoscope
