#include "engine/file/ignored_settings.h"

#include <algorithm>
#include <utility>

#include "kinds/kinds.h"
#include "world/optimizations.h"
#include "world/placement.h"

namespace paxoscope {

bool first_leader_is_outranked(const WorldConfig& world) {
  if (world.first_leader == 0 || world.priorities.size() != world.servers.size()) return false;
  if (!is_enabled(world, optimization_id::kLeaderPriority)) return false;  // It is then the only candidate.
  std::pair<uint32_t, ServerId> best;
  for (size_t i = 0; i < world.servers.size(); ++i) {
    const ServerId id = world.servers[i];
    const uint32_t priority = world.priorities[i] + (id == world.first_leader ? 1 : 0);
    if (contains(first_members(world), id)) best = std::max(best, std::pair(priority, id));
  }
  return best.second != world.first_leader;
}

bool has_optimization(const ProtocolInfo& protocol, std::string_view id) {
  return protocol.textbook != nullptr && protocol.textbook->find(id) != nullptr;
}

WorldConfig without_ignored_settings(WorldConfig world, const ProtocolInfo& protocol) {
  const WorldConfig defaults;
  const SupportedOptions& supports = protocol.supports;
  const ProtocolTraits& traits = protocol.traits;
  const auto keep_if = [&](bool used, auto WorldConfig::*setting) {
    if (!used) world.*setting = defaults.*setting;
  };
  keep_if(supports.first_leader, &WorldConfig::first_leader);
  keep_if(supports.election_timeout, &WorldConfig::election_timeout_us);
  keep_if(supports.heartbeat, &WorldConfig::heartbeat_us);
  keep_if(supports.resend, &WorldConfig::resend_us);
  keep_if(supports.priorities, &WorldConfig::priorities);
  keep_if(!first_leader_is_outranked(world), &WorldConfig::first_leader);
  keep_if(supports.calm_takeover, &WorldConfig::calm_takeover);
  keep_if(supports.delta_after, &WorldConfig::delta_after);
  keep_if(supports.batching, &WorldConfig::batch_entries);
  keep_if(world.batch_entries > 1, &WorldConfig::batch_wait_us);
  keep_if(supports.message_entries, &WorldConfig::message_entries);
  keep_if(supports.empty_probes, &WorldConfig::empty_probes);
  keep_if(supports.relay, &WorldConfig::relay);
  keep_if(supports.resubmit, &WorldConfig::resubmit);
  keep_if(supports.one_at_a_time, &WorldConfig::buffer);
  keep_if(world.reads == ReadPath::lease ? supports.lease_reads : supports.log_reads, &WorldConfig::reads);
  keep_if(world.reads == ReadPath::lease, &WorldConfig::clock_drift_permille);
  keep_if(!kind_of(protocol).clients.always_has_sessions, &WorldConfig::sessions);
  keep_if(supports.byzantine, &WorldConfig::byzantine);
  if (!kind_of(protocol).has_checkpoints)
    world.byzantine = {.tolerated = world.byzantine.tolerated, .replies = world.byzantine.replies};
  keep_if(traits.keeps_disks, &WorldConfig::disk);
  keep_if(has_textbook_mode(protocol), &WorldConfig::textbook);
  std::erase_if(world.optimizations,
                [&](const OptimizationChoice& choice) { return !has_optimization(protocol, choice.id); });
  if (!kind_of(protocol).elects_leaders) world.disk.values_first = false;
  return world;
}

}  // namespace paxoscope
