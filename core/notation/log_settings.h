// Tells a setting such as "N = 3" from the log of a server with one entry.
#pragma once

#include <optional>
#include <vector>

#include "notation/log_words.h"

namespace paxoscope::log_syntax {

struct ClusterSize {
  uint32_t servers = 0;
  Place place = {};
};

/// Removes the line that gives the number of servers, and returns it. Any other setting gets an error.
std::optional<ClusterSize> take_cluster_size(std::vector<Line>& logs);

}  // namespace paxoscope::log_syntax
