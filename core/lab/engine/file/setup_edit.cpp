#include "engine/file/setup_edit.h"

#include <algorithm>

#include "base/address.h"
#include "engine/file/compound_condition.h"
#include "engine/file/writer.h"
#include "kinds/kinds.h"
#include "protocols.h"
#include "world/initial_logs.h"
#include "world/placement.h"

namespace paxoscope {
namespace {

void place_in_three_regions(WorldConfig& world) {
  const std::vector<ServerId>& members = world.members.empty() ? world.servers : world.members;
  const size_t in_asia = members.size() / 3, in_america = (members.size() - in_asia + 1) / 2;
  Region america{"US East"}, europe{"Europe", 0, {40'000}}, asia{"Asia", 0, {90'000, 110'000}};
  for (size_t i = 0; i < members.size(); ++i)
    (i < in_america ? america : i < in_america + in_asia ? asia : europe).servers |= server_bit(members[i]);
  asia.servers |= set_of(world.servers) & ~set_of(members);
  world.regions = {america, europe, asia};
  world.latency = {1'000, 1'000};
  world.election_timeout_us = std::max<TimeUs>(world.election_timeout_us, 500'000);
}

/// Returns the timing and the faults of `step`, as far as they apply to `world`.
ScenarioStep faults_of(const ScenarioStep& step, const WorldConfig& world) {
  ScenarioStep kept;
  kept.at_us = step.at_us;
  kept.after_us = step.after_us;
  kept.side = step.side;
  kept.author = step.author;
  kept.after_events = step.after_events;
  kept.is_off = step.is_off;
  const ServerSet servers = set_of(world.servers);
  ServerSet named = 0;
  for (const Condition* simple : simple_conditions(step.when))
    named |= named_servers(*simple) | simple->state.twins;
  if ((named & ~servers) == 0) {
    kept.when = step.when;
    kept.then_us = step.then_us;
  } else if (kept.at_us < 0 && kept.after_us < 0) {
    kept.after_us = world.election_timeout_us;
  }
  for (Action action : step.actions)
    if (restrict_action(action, servers)) kept.actions.push_back(std::move(action));
  if (!kept.actions.empty() && kept.actions == step.actions) kept.title = step.title;
  if (kept.actions.empty() && kept.side < Side::only_left) kept.side = Side::both;
  return kept;
}

}  // namespace

bool restrict_action(Action& action, ServerSet servers) {
  const auto gone = [&](ServerId id) { return id != 0 && id < kClientAddressBase && !contains(servers, id); };
  if (gone(action.lie.in_name_of)) return false;
  std::erase_if(action.more, [&](const LinkEnds& link) { return gone(link.a) || gone(link.b); });
  if (gone(action.a) || gone(action.b)) {
    if (action.more.empty()) return false;
    action.a = action.more.front().a;
    action.b = action.more.front().b;
    action.directed = action.more.front().directed;
    action.more.erase(action.more.begin());
  }
  if (action.groups.empty()) return true;
  const bool names_twins = !action.twin_groups.empty();
  for (size_t i = action.groups.size(); i-- > 0;) {
    action.groups[i] &= servers;
    if (names_twins) action.twin_groups[i] &= servers;
    if (action.groups[i] != 0 || (names_twins && action.twin_groups[i] != 0)) continue;
    const auto position = static_cast<std::ptrdiff_t>(i);
    action.groups.erase(action.groups.begin() + position);
    if (names_twins) action.twin_groups.erase(action.twin_groups.begin() + position);
  }
  return action.groups.size() >= (action.kind == ActionKind::partition ? 2U : 1U);
}

NetworkPreset network_preset(const WorldConfig& world) {
  if (!world.regions.empty()) return NetworkPreset::three_regions;
  if (world.topology == Topology::mesh) return NetworkPreset::lan;
  return world.topology == Topology::chain ? NetworkPreset::chain : NetworkPreset::star;
}

void apply_preset(WorldConfig& world, NetworkPreset preset) {
  if (!world.regions.empty()) world.latency = {10'000, 10'000};
  world.regions.clear();
  world.topology = preset == NetworkPreset::chain  ? Topology::chain
                   : preset == NetworkPreset::star ? Topology::star
                                                   : Topology::mesh;
  if (preset == NetworkPreset::three_regions) place_in_three_regions(world);
}

void set_cluster_size(WorldConfig& world, uint32_t members, uint32_t spares) {
  world.members.clear();
  for (ServerId id = 1; id <= members && spares > 0; ++id) world.members.push_back(id);
  resize_cluster(world, members + spares);
  world.byzantine.tolerated = std::min(world.byzantine.tolerated, members - 1);
  world.byzantine.replies = std::min(world.byzantine.replies, members);
  if (world.first_leader > members) world.first_leader = 0;
  for (ServerSettings& settings : world.server_settings) settings.learner &= settings.id <= members;
}

uint32_t size_for_protocol(const WorldConfig& world, std::string_view protocol) {
  const Protocol<Command>* found = find_protocol(protocol);
  if (found == nullptr || found->byzantine() == nullptr || world.byzantine.tolerated != 0) return 0;
  const uint32_t smallest = servers_per_fault(found->info()) + 1;
  return world.servers.size() < smallest ? smallest : 0;
}

void move_to_region(WorldConfig& world, ServerId id, size_t position) {
  for (Region& region : world.regions) region.servers &= ~server_bit(id);
  world.regions[position].servers |= server_bit(id);
}

void set_client_count(WorldConfig& world, uint32_t count) {
  ClientConfig model;
  model.server = first_of(first_members(world));
  model.timeout_us = 2 * world.election_timeout_us;
  model.tries = 0;
  world.clients.resize(count, world.clients.empty() ? model : ClientConfig(world.clients.back()));
}

bool has_new_logs(const WorldConfig& before, const WorldConfig& edited) {
  return has_initial_state(edited) && edited.initial_logs != before.initial_logs;
}

Result<std::string> rewrite_setup(const Scenario& scenario, const WorldConfig& world,
                                  const std::string& protocol) {
  Scenario edited;
  edited.title = scenario.title;
  edited.topic = scenario.topic;
  edited.duration_us = scenario.duration_us;
  edited.switches_off = scenario.switches_off;
  edited.right = scenario.right;
  edited.marks_servers = scenario.marks_servers;
  edited.shows_futures = scenario.shows_futures;
  edited.protocols = scenario.protocols;
  std::erase(edited.protocols, protocol);
  edited.protocols.insert(edited.protocols.begin(), protocol);
  edited.world = world;
  match_disks(edited.world);
  for (const ScenarioStep& step : scenario.steps)
    if (step.author != StepAuthor::user) edited.steps.push_back(faults_of(step, world));
  // A title such as "US East is partitioned" is true only of the original regions.
  const std::vector<Region>& before = scenario.world.regions;
  const auto same_servers = [](const Region& a, const Region& b) { return a.servers == b.servers; };
  if (!before.empty() &&
      !std::equal(before.begin(), before.end(), world.regions.begin(), world.regions.end(), same_servers))
    for (ScenarioStep& step : edited.steps) step.title.clear();
  while (!edited.steps.empty() && edited.steps.back().actions.empty()) edited.steps.pop_back();
  return write_loadable_scenario(edited);
}

Result<Scenario> load_edited_scenario(const std::string& source, const std::string& id) {
  Result<Scenario> scenario = load_scenario(source, id);
  if (scenario) scenario->edited_source = source;
  return scenario;
}

}  // namespace paxoscope
