#include "omnipaxos/config/config.h"

#include <algorithm>

#include "base/text.h"
#include "omnipaxos/config/rules.h"

namespace paxoscope::omnipaxos {

namespace {

std::string name(uint32_t number) { return std::to_string(number); }

Result<void> validate_members(const Config& config) {
  const auto outside = [](ServerId id) { return id == 0 || id > kMaxServerId; };
  const std::string range = "between 1 and " + name(kMaxServerId);
  if (outside(config.pid)) return fail(concat("pid must be ", range, ", not ", name(config.pid)));
  for (size_t i = 0; i < config.peers.size(); ++i) {
    const ServerId peer = config.peers[i];
    if (outside(peer)) return fail(concat("peers must be ", range, ", not ", name(peer)));
    if (peer == config.pid) return fail(concat("peers must not list the server itself (", name(peer), ")"));
    if (i == 0 || config.peers[i - 1] < peer) continue;
    if (config.peers[i - 1] == peer) return fail(concat("peers lists server ", name(peer), " twice"));
    return fail(concat("peers must be in ascending order, but ", name(peer), " comes after ", name(config.peers[i - 1])));
  }
  if (config.members() > kMaxServers) return fail(concat("a configuration has at most ", kMaxServers, " members, not ", config.members()));
  return {};
}

/// A size of 0 is a majority.
Result<void> validate_quorums(uint32_t read_quorum, uint32_t write_quorum, uint32_t members, const SwitchSet& switches) {
  const uint32_t read = read_quorum != 0 ? read_quorum : members / 2 + 1;
  const uint32_t write = write_quorum != 0 ? write_quorum : members / 2 + 1;
  if (read > members || write > members)
    return fail(concat("read_quorum and write_quorum cannot exceed the number of members (", name(members), ")"));
  if (read + write <= members && on(switches, Switch::P3_intersect))
    return fail(concat("read_quorum + write_quorum must exceed the number of members (", name(members),
                        "), or the quorums would not intersect"));
  return {};
}

Result<void> validate_named_leader(const Config& config) {
  const Ballot& named = config.skip_prepare_use_leader;
  if (!named) return {};
  if (named.n == 0) return fail("skip_prepare_use_leader needs a ballot with n of at least 1");
  const bool member = named.server == config.pid ||
                      std::find(config.peers.begin(), config.peers.end(), named.server) != config.peers.end();
  if (!member) return fail(concat("skip_prepare_use_leader names server ", name(named.server),
                                   ", which is not a member"));
  return {};
}

}  // namespace

Result<void> require_peers(const Config& config) {
  if (config.peers.is_set()) return {};
  return fail(concat("the Config of server ", config.pid, " has no peers; list the other members, or set `peers = {}` (in a file, "
                     "`peers = []`) for a single-server cluster. Start a server that waits to be added with Paxos::spare or Driver::start_spare"));
}

Result<void> validate_first_start(const Config& config) {
  if (config.configuration == 1) return require_peers(config);
  return fail(concat("server ", config.pid, " cannot start in configuration ", config.configuration, " with an empty storage, "
                     "because it lacks the log of the earlier configurations; start it with Paxos::spare or Driver::start_spare, "
                     "which fetch that log. A new cluster starts in configuration 1"));
}

Result<void> validate_stop_sign(const StopSign& stop, const SwitchSet& switches) {
  const uint32_t members = count_of(stop.members);
  if (members == 0 || members > kMaxServers) return fail("a configuration must have 1 to 16 members");
  if (stop.named && (stop.named.server > kMaxServerId || !contains(stop.members, stop.named.server)))
    return fail("the named leader must be a member");
  if (std::max(stop.metadata.size(), stop.options.metadata.size()) > 256) return fail("metadata is limited to 256 bytes");
  return validate_quorums(stop.options.read_quorum, stop.options.write_quorum, members, switches);
}

Result<Config> Config::with(ConfigurationId configuration, ServerId pid, std::vector<ServerId> peers,
                            const Ballot& skip_prepare_use_leader, Logger* logger, std::string log_file_path) {
  Config config;
  config.configuration = configuration;
  config.pid = pid;
  config.peers = std::move(peers);
  std::sort(config.peers.begin(), config.peers.end());
  config.skip_prepare_use_leader = skip_prepare_use_leader;
  config.logger = logger;
  config.log_file_path = std::move(log_file_path);
  if (Result<void> valid = validate(config); !valid) return tl::unexpected<Error>(valid.error());
  return config;
}

Result<void> validate(const Config& config) {
  if (config.configuration == 0) return fail("configuration IDs start at 1");
  if (Result<void> valid = validate_members(config); !valid) return valid;
  if (config.election_ticks == 0 || config.resend_ticks == 0 || config.batch_ticks == 0) return fail("every timeout must be at least one tick");
  if (config.max_waiting == 0) return fail("max_waiting must be at least 1");
  if (config.mark_step == 0) return fail("mark_step must be at least 1");
  if (config.relay_hops > 7) return fail("relay_hops must be at most 7");
  if (Result<void> valid = validate_quorums(config.read_quorum, config.write_quorum, config.members(), config.switches); !valid)
    return valid;
  return validate_named_leader(config);
}

}  // namespace paxoscope::omnipaxos
