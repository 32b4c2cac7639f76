#include "analysis/story/leaderless_text.h"

#include <algorithm>

#include "analysis/availability/progress_text.h"
#include "analysis/facts/simulated_facts.h"
#include "analysis/facts/stored_values.h"
#include "analysis/story/leaderless_claims.h"
#include "analysis/story/standing_text.h"

namespace paxoscope {

bool keeps_safety_rules(const StepMoment& moment) {
  const World& world = *moment.facts.world();
  const std::span<const SwitchInfo> switches = world.protocol().info().switches;
  for (size_t i = 0; i < switches.size(); ++i)
    if (switches[i].kind == SwitchKind::safety && !world.switches().on(static_cast<uint8_t>(i))) return false;
  return world.marked() == 0 && !moment.story.has_violation();
}

Sentences missing_replies(const World& world, const Milestone& stuck, uint32_t needed, ServerSet asked) {
  ServerSet silent = asked & ~stuck.servers;
  return Sentences()
      .say(stuck.servers != 0 ? claims::kCountsOnly : claims::kCountsNobody,
           {.server = stuck.server, .servers = stuck.servers, .count = needed})
      .add(why_unreached(world, stuck.server, silent));
}

Sentences answer_to_read(const HistoryEvent& answer) {
  using namespace claims;
  const std::string_view result = answer.text.view();
  return Sentences()
      .say(answer.kind != HistoryEventKind::ok ? kGetsNoAnswer
           : result.empty()                    ? kReturnsNothing
                                               : kReturns,
           {answer.server})
      .about(name_of_command(answer.command))
      .naming(result.empty() ? parse_operation(answer.command.label()).key : result);
}

Sentences describe_reach(const StepMoment& moment, bool reassures) {
  const World& world = *moment.facts.world();
  const Connectivity network(world);
  const ServerSet all = moment.facts.servers();
  const bool has_roles = moment.story.catalogue().storyline == Storyline::one_value;
  const Roles roles = has_roles ? world.config().roles : Roles();
  const ServerSet serving = network.running() & all & roles.proposers;
  if (serving == 0) return Sentences().say(claims::kNobodyServes);
  const ServerId first = first_of(serving);
  QuorumSizes sizes{0, world.host(first)->server->quorum(0).count};
  if (has_roles)
    sizes = ballot_facts_of(world, first).quorums;
  else if (keeps_safety_rules(moment))
    sizes = moment.facts.quorums(first, 1, all);
  const uint32_t needed = std::max(sizes.read, sizes.write);
  ServerSet cut_off = 0;
  for (const ServerId id : servers_in(serving))
    if (count_of(network.peers_of(id) & roles.acceptors & all) < needed) cut_off |= server_bit(id);
  if (cut_off != 0) return Sentences().say(claims::kOutOfReach, {.servers = cut_off, .count = needed});
  return reassures && sizes.read != 0 ? Sentences().say(claims::kAllReachQuorum) : Sentences();
}

StepClaims claims_of_leaderless_rest(const StepMoment& moment, const Milestone& rest,
                                     const StepSetting& setting) {
  constexpr size_t kMaxWaiting = 3;
  const World& world = *moment.facts.world();
  Sentences said = moment.story.catalogue().storyline == Storyline::one_value
                       ? describe_ballots_at_rest(moment, rest)
                       : describe_registers_at_rest(moment);
  size_t waiting = 0;
  ServerSet stopped = 0, full = 0;
  for (const ServerId id : servers_in(moment.facts.servers())) {
    const World::Host& host = *world.host(id);
    if (host.status != ServerStatus::up)
      stopped |= server_bit(id);
    else if (host.disk.state() == DiskState::full)
      full |= server_bit(id);
    // A background client's request may just be under way.
    for (const OpenFuture& future : host.futures)
      if (future.command.client == 0 && ++waiting <= kMaxWaiting)
        said.say(claims::kWaitsAt, {id}).about(name_of_command(future.command));
  }
  said.add(why_unreached(world, 0, stopped));
  if (full != 0) said.say(claims::kDiskFull, {.servers = full});
  said.add(describe_reach(moment, false));
  if (!world.clients().empty())
    said.quote(claims::kModelRule, "The story tells only a few of the background clients' requests.");
  StepClaims step{rest_headline(moment.story, world, rest), std::move(said), {}, Subject::logs};
  if (waiting == 0 || rest.rest() == Rest::run_ends) return step;
  step.headline = Sentences().say(claims::kRequestIsStuck).add(step.headline);
  if (moment.story.has_violation()) return step;
  step.wants_repair = setting.repair == nullptr;
  if (setting.repair != nullptr && !setting.repair->actions.empty())
    step.reason.say(claims::kRepair).naming(repair_commands(*setting.repair, moment.phrases.names));
  return step;
}

}  // namespace paxoscope
