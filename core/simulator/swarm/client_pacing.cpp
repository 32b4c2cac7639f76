#include "swarm/client_pacing.h"

#include <algorithm>

#include "swarm/server_variation.h"
#include "world/optimizations.h"

namespace paxoscope {

void pace_clients(WorldConfig& config, const ProtocolInfo& protocol) {
  if (config.message_entries == 0 || !runs_without(config, protocol, optimization_id::kPipelining)) return;
  const TimeUs round_trip_us = 2 * config.latency.max_us + longest_write_us(config);
  const TimeUs min_pause_us =
      2 * static_cast<TimeUs>(config.clients.size()) * round_trip_us / config.message_entries;
  for (ClientConfig& client : config.clients) {
    TimeUs& pause_us = client.every_us != 0 ? client.every_us : client.think_us;
    pause_us = std::max(pause_us, min_pause_us);
    // Each retry is another entry.
    const TimeUs open_operations = client.every_us != 0 ? client.most_open : 1;
    if (client.tries != 1)
      client.timeout_us = std::max(client.timeout_us, 2 * open_operations * min_pause_us);
  }
}

}  // namespace paxoscope
