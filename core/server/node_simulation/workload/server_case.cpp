#include "node_simulation/workload/server_case.h"

#include <algorithm>

#include "base/rng.h"
#include "node_simulation/machine/simulation.h"

namespace paxoscope::native::sim::workload {

namespace {

/// The actions of one actor that a seed enables. Each appears as often as its weight says.
std::vector<Action> draw_enabled_actions(Rng& random, const ProtocolInfo& protocol, bool for_operator) {
  std::vector<Action> enabled;
  for (size_t i = 0; i < kActionCount; ++i) {
    const auto action = static_cast<Action>(i);
    if (is_operator_task(action) != for_operator || is_mistake(action) || !supports(protocol, action))
      continue;
    // Large values make a run several times slower.
    const uint32_t permille = action == Action::set_large ? 60 : for_operator ? 400 : 600;
    if (random.chance_permille(permille)) enabled.insert(enabled.end(), info_of(action).weight, action);
  }
  return enabled;
}

std::vector<CaseStep> draw_steps(Rng& random, const std::vector<Action>& enabled, size_t count,
                                 TimeUs until) {
  constexpr uint32_t kServerChoices = 60;  // Every likely number of servers divides it.
  constexpr uint32_t kDetails = 1'000'000;
  const uint64_t clients = 1 + random.below(kMaxCaseClients / 2);
  std::vector<CaseStep> steps(enabled.empty() ? 0 : count);
  for (CaseStep& step : steps) {
    step.at = random.between(0, until - 1);
    step.action = enabled[random.below(enabled.size())];
    step.client = is_operator_task(step.action) ? 0 : static_cast<uint32_t>(random.below(clients));
    step.server = static_cast<uint32_t>(random.below(kServerChoices));
    step.detail = static_cast<uint32_t>(random.below(kDetails));
  }
  std::ranges::stable_sort(steps, {}, &CaseStep::at);
  return steps;
}

std::vector<ServerSettings> draw_founders(Rng& random, bool leases) {
  static constexpr uint32_t kSizes[] = {1, 2, 3, 3, 3, 3, 3, 3, 3, 4, 5, 5};
  const ServerSettings common = draw_settings(random, leases);
  std::vector<ServerSettings> servers(kSizes[random.below(std::size(kSizes))], common);
  if (random.chance_permille(700))
    for (ServerSettings& settings : servers) settings = draw_settings(random, leases);
  return servers;
}

/// Slows down the disks, the links or both, and turns some requests into large writes. A disk may need
/// several election timeouts for one such value. A link carries a few in each (operating-servers.md).
void limit_bandwidth(Rng& random, ServerCase& drawn) {
  const uint64_t limited = 1 + random.below(3);
  // A register writes all its keys each time, so a slow disk would only show that known limit.
  if ((limited & 1) != 0 && drawn.protocol->info().traits.has_log)
    drawn.bandwidth.disk = one_of<uint64_t>(random, {100'000, 200'000, 1'000'000});
  const uint32_t election_ms = std::ranges::min(drawn.servers, {}, &ServerSettings::election_ms).election_ms;
  if ((limited & 2) != 0)
    drawn.bandwidth.link = one_of<uint64_t>(random, {200'000, 500'000}) * 1'000 / election_ms;
  // A restore needs each part to be written within four election timeouts (operating-servers.md).
  std::erase_if(drawn.tasks, [&](const CaseStep& task) {
    return drawn.bandwidth.disk != 0 &&
           (task.action == Action::restore || task.action == Action::late_restore);
  });
  // The slowest disk must be able to write them all several times within the limit for progress.
  for (CaseStep& step : drawn.requests)
    if (step.action == Action::set_large) step.action = Action::set;
  for (int64_t left = random.between(2, 4); left > 0; --left)
    drawn.requests[random.below(drawn.requests.size())].action = Action::set_large;
  for (ServerSettings& settings : drawn.servers) allow_for_large_values(settings);
}

void add_mistakes(Rng& random, ServerCase& drawn) {
  const auto add = [&](Action action, TimeUs until) {
    const CaseStep task = draw_steps(random, {action}, 1, until).front();
    drawn.tasks.insert(std::ranges::lower_bound(drawn.tasks, task.at, {}, &CaseStep::at), task);
  };
  const size_t before = drawn.tasks.size();
  if (random.chance_permille(200)) add(Action::wrong_directory, drawn.duration * 3 / 4);
  if (random.chance_permille(60)) add(Action::wrong_settings, drawn.duration * 3 / 4);
  if (!drawn.warm_up && random.chance_permille(500))
    add(random.chance_permille(500) ? Action::absent_founder : Action::dissenting_founder, 1);
  // A server that is away may miss the moves of all the others.
  if (drawn.tasks.size() != before)
    std::erase_if(drawn.faults, [](const Fault& fault) { return fault.kind == FaultKind::move; });
}

}  // namespace

bool supports(const ProtocolInfo& protocol, Action action) {
  const ProtocolTraits& traits = protocol.traits;
  switch (info_of(action).requirement) {
    case Requirement::none:
      return true;
    case Requirement::log:
      return traits.has_log;
    case Requirement::snapshots:
      return traits.has_log && traits.compacts;
    case Requirement::reconfiguration:
      return traits.reconfigures;
    case Requirement::learners:
      return traits.reconfigures && traits.has_learners;
  }
  return false;
}

ServerCase draw_server_case(const Protocol<Payload>& protocol, uint64_t seed) {
  const ProtocolInfo& info = protocol.info();
  Rng random(hash_of(seed, info.id));
  ServerCase drawn{&protocol, seed};
  drawn.leases = info.supports.lease_reads && random.chance_permille(500);
  drawn.warm_up = random.chance_permille(800);
  drawn.duration = random.between(1'000, 3'000) * 1'000;
  drawn.servers = draw_founders(random, drawn.leases);

  std::vector<Action> requests = draw_enabled_actions(random, info, false);
  requests.insert(requests.end(), {Action::get, Action::set});
  drawn.requests = draw_steps(random, requests, random.between(30, 130), drawn.duration);
  const std::vector<Action> tasks = draw_enabled_actions(random, info, true);
  drawn.tasks = draw_steps(random, tasks, random.below(6), drawn.duration * 3 / 4);
  drawn.faults = draw_faults(random, random.below(11), 0, drawn.duration);

  // A server that has moved must reach one that has not, and that still is a member. Only the operator can
  // ensure that, so it makes all the moves of a case in which the members change or it makes any.
  const bool operator_moves = std::any_of(drawn.tasks.begin(), drawn.tasks.end(), [](const CaseStep& task) {
    return task.action == Action::move || task.action >= Action::restore;
  });
  if (operator_moves)
    std::erase_if(drawn.faults, [](const Fault& fault) { return fault.kind == FaultKind::move; });
  if (random.chance_permille(100)) limit_bandwidth(random, drawn);
  add_mistakes(random, drawn);
  return drawn;
}

}  // namespace paxoscope::native::sim::workload
