#include "engine/answers/holdings.h"

#include <algorithm>
#include <optional>

#include "base/text.h"
#include "kinds/kinds.h"

namespace paxoscope {
namespace {

/// Of a long run's committed entries, only the last ones are examined.
constexpr LogIndex kMaxExaminedCommitted = 200;

/// Returns the voters of the newest configuration, or nothing unless it is committed and they all use it.
std::optional<ServerSet> settled_voters(const World& world) {
  if (!world.traits().reconfigures) return set_of(world.config().servers);
  std::vector<Configuration> newest(kMaxServers + 1);  // By server.
  Configuration current{};
  for (const World::Host& host : world.hosts()) {
    std::vector<Configuration> known;
    host.storage().configurations(known);
    if (known.empty()) continue;
    const Configuration& last = newest[host.id] = known.back();
    if (last.id > current.id || (last.id == current.id && last.committed)) current = last;
  }
  if (!current.committed || current.outgoing != 0 || current.members == 0) return std::nullopt;
  for (const ServerId id : servers_in(current.members)) {
    const World::Host* host = world.host(id);
    if (host == nullptr || host->storage().facts().next != 0) return std::nullopt;
    // A server that has lost its disk starts again in the first configuration.
    if (std::max<ConfigurationId>(newest[id].id, 1) != current.id) return std::nullopt;
  }
  return current.members;
}

}  // namespace

QuorumSizes quorums_of(const World& world, const Durable<Command>& log, ConfigurationId id,
                       ServerSet voters) {
  ReplicaOptions options;
  if (world.traits().flexible_quorums) {
    const QuorumSizes first{world.config().read_quorum, world.config().write_quorum};
    const QuorumSizes sizes = id <= 1 ? first : log.chosen_quorums(id);
    options.read_quorum = sizes.read;
    options.write_quorum = sizes.write;
  }
  return quorum_sizes(options, count_of(voters), true);
}

Result<RecoveryRule> recovery_rule(const ProtocolInfo& protocol) {
  const ProtocolTraits& traits = protocol.traits;
  if (traits.decides_one_value) return RecoveryRule::single_value;
  if (!traits.has_log || !kind_of(protocol).elects_leaders)
    return fail(concat(protocol.name, " elects no leader and chooses no value"));
  if (leaders_may_lack_entries(protocol))
    return fail(concat("in ", protocol.name, ", a new primary relies on certificates and not on logs"));
  if (!traits.keeps_disks) return fail(concat("in ", protocol.name, ", a crash erases a server's log"));
  if (traits.leader_per_number) return RecoveryRule::by_votes;
  return traits.has_gaps ? RecoveryRule::per_slot : RecoveryRule::whole_log;
}

const HeldEntry& ServerLog::at(LogIndex index) const {
  static const HeldEntry kGap;
  return index > base && index - base <= entries.size() ? entries[index - base - 1] : kGap;
}

ServerLog Holdings::read(const World& world, ServerId id) const {
  const Durable<Command>& storage = world.host(id)->storage();
  const DiskFacts facts = storage.facts();
  ServerLog log{.id = id, .promised = facts.promised, .rank = {{}, facts.length}, .base = base};
  if (!ranks_slots())
    log.rank.epoch = rule == RecoveryRule::by_votes ? facts.last : storage.accepted().ballot;
  if (facts.length <= base) return log;
  log.entries.resize(facts.length - base);
  if (rule == RecoveryRule::single_value) {
    const Epoch ballot = storage.accepted_in(1);
    const std::string value(storage.at(1)->label());
    Hasher hasher;
    hasher.add(std::string_view(value));
    if (ballot) log.entries[0] = {hasher.value() | 1, ballot.number, ballot, value};
    return log;
  }
  ServerView view;
  storage.describe({base + 1, static_cast<uint32_t>(log.entries.size())}, view);
  for (const LogCell& cell : view.cells) {
    if (cell.index <= base || cell.index > facts.length) continue;
    log.entries[cell.index - base - 1] = {storage.identity(cell.index), cell.epoch.number,
                                          ranks_slots() ? storage.accepted_in(cell.index) : Epoch{},
                                          cell.content == CellContent::placeholder ? "" : cell.label,
                                          cell.content == CellContent::no_op};
  }
  return log;
}

Result<Holdings> read_holdings(const World& world) {
  const Result<RecoveryRule> rule = recovery_rule(world.protocol().info());
  if (!rule) return tl::unexpected<Error>(rule.error());
  if (world.marked() != 0) return fail("a server is Byzantine, so its log does not determine how it votes");
  const std::optional<ServerSet> voters = settled_voters(world);
  if (!voters) return fail("a reconfiguration is under way, so the servers do not agree on who votes");
  Holdings holdings{.rule = *rule, .voters = *voters};
  if (*rule == RecoveryRule::single_value) holdings.voters &= world.config().roles.acceptors;
  const Durable<Command>& log = world.host(first_of(holdings.voters))->storage();
  holdings.quorums = quorums_of(world, log, log.facts().runs, holdings.voters);
  for (const ServerId id : servers_in(holdings.voters)) {
    const DiskFacts facts = world.host(id)->storage().facts();
    holdings.base =
        std::max({holdings.base, facts.gone, facts.decided - std::min(facts.decided, kMaxExaminedCommitted)});
  }
  for (const ServerId id : servers_in(holdings.voters)) holdings.logs.push_back(holdings.read(world, id));
  return holdings;
}

}  // namespace paxoscope
