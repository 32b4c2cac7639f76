// Finds what would make the answers about a typed cluster wrong, although each of its lines could be read.
#pragma once

#include "solve/typed_servers.h"

namespace paxoscope::solve::servers {

/// Appends to the doubts of `typed.reading`, or for a weaker sign to `typed.warning`. `lines` has the
/// position in `text` of each log's line.
void review_cluster(TypedServers& typed, std::string_view text, std::span<const size_t> lines);

}  // namespace paxoscope::solve::servers
