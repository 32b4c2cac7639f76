#include "quorum_register/config.h"

namespace paxoscope::quorum_register {

Result<void> validate(const Config& config) {
  if (config.id == 0 || config.id > kMaxServerId)
    return fail("server IDs must be between 1 and " + std::to_string(kMaxServerId) + ", not " + std::to_string(config.id));
  if (count_of(config.members) > kMaxServers) return fail("at most " + std::to_string(kMaxServers) + " servers can be members");
  if (!contains(config.members, config.id)) return fail("server " + std::to_string(config.id) + " must be one of the members");
  const uint32_t servers = count_of(config.members);
  if (config.to_read() > servers || config.to_write() > servers)
    return fail("read_quorum and write_quorum cannot exceed the number of servers (" + std::to_string(servers) + ")");
  if (config.on(Switch::A4_intersect) && config.to_read() + config.to_write() <= servers)
    return fail("read_quorum + write_quorum must exceed the number of servers (" + std::to_string(servers) +
                "), or a read could miss a completed write");
  if (config.resend_ticks == 0) return fail("resend_ticks must be at least 1");
  if (config.max_running == 0) return fail("max_running must be at least 1");
  if (config.max_registers == 0) return fail("max_registers must be at least 1");
  if (config.drop_repeats && config.max_sessions == 0) return fail("max_sessions must be at least 1 when drop_repeats is set");
  return {};
}

}  // namespace paxoscope::quorum_register
