// The cluster sizes that the lab offers for a protocol.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <string>

#include "base/address.h"
#include "kinds/kinds.h"
#include "protocols.h"
#include "view/observation.h"

namespace paxoscope::ui {

/// Returns the number of servers, in which a server and its twin count as one.
inline uint32_t server_count(const Observation& seen) {
  return static_cast<uint32_t>(std::count_if(seen.servers.begin(), seen.servers.end(),
                                             [](const ServerView& server) { return !is_twin(server.id); }));
}

/// Returns the smallest clusters that tolerate one, two and three faults.
inline std::array<uint32_t, 3> usual_sizes(const std::string& protocol_id) {
  const auto* protocol = find_protocol(protocol_id);
  const uint32_t step = protocol != nullptr ? servers_per_fault(protocol->info()) : kServersPerCrash;
  return {step + 1, 2 * step + 1, 3 * step + 1};
}

}  // namespace paxoscope::ui
