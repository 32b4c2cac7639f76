#include "raft/config.h"

namespace paxoscope::raft {

namespace {

Result<void> validate_membership(const Config& config) {
  const Membership& initial = config.initial;
  if (initial.joint() || !initial.learners_next.empty()) return fail("the initial configuration cannot be a joint configuration");
  for (ServerId id : initial.learners)
    if (initial.voters.contains(id))
      return fail("server " + std::to_string(id) + " cannot be both a voter and a learner");
  if (initial.voters.empty() && !initial.learners.empty()) return fail("a configuration with learners needs at least one voter");
  return {};
}

}  // namespace

Result<void> validate(const Config& config) {
  if (config.id == 0) return fail("server IDs start at 1");
  if (Result<void> valid = validate_membership(config); !valid) return valid;
  if (config.election_ticks == 0 || config.heartbeat_ticks == 0) return fail("every timeout must be at least one tick");
  if (config.heartbeat_ticks >= config.election_ticks && config.election_ticks > 1)
    return fail("heartbeat_ticks must be less than election_ticks, or followers time out on a healthy leader");
  if (config.window_entries == 0 || config.max_message_entries == 0) return fail("window_entries and max_message_entries must be at least 1");
  if (config.max_uncommitted == 0 || config.max_waiting == 0) return fail("max_uncommitted and max_waiting must be at least 1");
  if (config.chunk_items == 0) return fail("chunk_items must be at least 1");
  if (config.reads == ReadPath::lease && !config.check_quorum)
    return fail("leases need check_quorum: without it followers may vote for another leader at any time");
  return {};
}

}  // namespace paxoscope::raft
