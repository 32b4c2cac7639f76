// The cluster sizes that the lab offers for a protocol.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <string>

#include "base/address.h"
#include "protocols.h"
#include "view/observation.h"

namespace paxoscope::ui {

/// Returns the number of servers, in which a server and its twin count as one.
inline uint32_t server_count(const Observation& seen) {
  return static_cast<uint32_t>(std::count_if(seen.servers.begin(), seen.servers.end(),
                                             [](const ServerView& server) { return !is_twin(server.id); }));
}

/// Returns the smallest clusters that tolerate one, two and three faults: 3f + 1 servers if these may be
/// Byzantine, and otherwise 2f + 1.
inline std::array<uint32_t, 3> usual_sizes(const std::string& protocol_id) {
  const auto* protocol = find_protocol(protocol_id);
  if (protocol != nullptr && protocol->info().traits.signs_messages) return {4, 7, 10};
  return {3, 5, 7};
}

}  // namespace paxoscope::ui
