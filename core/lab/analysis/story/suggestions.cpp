#include "analysis/story/suggestions.h"

#include <algorithm>

#include "analysis/story/standing_text.h"
#include "base/text.h"
#include "engine/run/properties/trial_pace.h"
#include "replica/subjects.h"
#include "world/world.h"

namespace paxoscope {
namespace {

bool can_heal(const World& world) {
  World healed = world;
  (void)healed.perform({.kind = ActionKind::heal_all});
  for (const World::Host& from : world.hosts())
    for (const World::Host& to : world.hosts())
      if (identity_of(from.id) != identity_of(to.id) && link_works(world, from.id, to.id, Flapping::cut) !=
                                                            link_works(healed, from.id, to.id, Flapping::cut))
        return true;
  return false;
}

}  // namespace

std::vector<Suggestion> suggest_actions(const Phrases& phrases, const ClusterFacts& facts,
                                        const ClusterStanding& standing, const std::string& write) {
  const World& world = *facts.world();
  const ServerId leader = standing.leader;
  const WaitingEntry* waiting = standing.waiting.empty() ? nullptr : &standing.waiting.front();
  const bool has_leader = world.protocol().info().subjects->has_leader();
  const bool is_at_risk =
      waiting != nullptr && !waiting->is_decided && (has_leader || waiting->proposer != 0);
  const std::string fate = is_at_risk ? concat("What becomes of ", phrases.entry(waiting->name), "?") : "";
  const std::string recovery = !has_leader   ? "Does anything change by itself?"
                               : leader == 0 ? "Does the cluster recover?"
                                             : "";
  const auto first_given = [](std::initializer_list<std::string> questions) {
    return *std::find_if(questions.begin(), questions.end(),
                         [](const std::string& one) { return !one.empty(); });
  };
  std::vector<Suggestion> found;

  if (const ServerId removed = first_of(unaware_of_removal(facts, standing)))
    found.push_back({concat("Stop the removed server ", phrases.name(removed)),
                     "Does the cluster settle?",
                     {{.kind = ActionKind::crash, .a = removed}}});
  if (can_heal(world))
    found.push_back(
        {"Heal the network",
         first_given({fate, recovery,
                      standing.old_leaders != 0
                          ? concat("Does ", phrases.name(first_of(standing.old_leaders)), " step down?")
                          : concat("Does ", phrases.name(leader), " stay the ", phrases.words.leader, "?")}),
         {{.kind = ActionKind::heal_all}}});
  if (trial_pace(world).loses)
    found.push_back({"Stop the message loss",
                     first_given({fate, "Does the cluster settle?"}),
                     {{.kind = ActionKind::set_loss}}});
  const auto repair = [&](ServerSet servers, const char* verb, Action action, const char* object = "") {
    if (servers == 0) return;
    // The server that holds a waiting entry makes for the better question.
    const ServerSet holders = is_at_risk ? servers & waiting->holders : 0;
    action.a = first_of(holders != 0 ? holders : servers);
    found.push_back({concat(verb, phrases.name(action.a), object),
                     first_given({holders != 0 ? fate : "", recovery, "How does it catch up?"}),
                     {action}});
  };
  repair(standing.down & (has_leader ? standing.members : facts.servers()), "Restart ",
         {.kind = ActionKind::restart});
  repair(standing.paused, "Resume ", {.kind = ActionKind::resume});
  repair(standing.full, "Repair ", disk_action(0, DiskState::ok), "'s disk");

  const ServerSet proposers = standing.followers != 0 ? standing.followers
                              : leader != 0           ? server_bit(leader)
                                                      : standing.network.running() & standing.members;
  if (!has_leader) {
    for (Suggestion& one :
         leaderless_experiments(phrases, world, standing.network.running() & facts.servers(), write))
      found.push_back(std::move(one));
  } else if (proposers != 0 && (leader != 0 || waiting == nullptr)) {
    const bool competes =
        is_at_risk && waiting->index != 0 && facts.server(leader).disk.length + 1 == waiting->index;
    found.push_back({concat("Propose ", write, " at ", phrases.name(first_of(proposers))),
                     leader == 0 ? concat("Can it be ", phrases.words.final, "?")
                     : competes  ? concat("Which entry gets index ", waiting->index, "?")
                                 : "Whose logs does it reach?",
                     {{.kind = ActionKind::propose, .a = first_of(proposers), .text = write}}});
  }
  if (leader != 0 && standing.followers != 0) {
    const bool has_spare = facts.quorum_among(leader, QuorumUse::electing, standing.followers) != 0;
    found.push_back(
        {concat("Crash ", phrases.name(leader)),
         has_spare ? "Who takes over?" : concat("Can ", phrases.list(standing.followers), " continue?"),
         {{.kind = ActionKind::crash, .a = leader}}});
    found.push_back({concat("Isolate ", phrases.name(leader), " with a write"),
                     concat("Is ", write, " ever ", phrases.words.final, "?"),
                     {{.kind = ActionKind::isolate, .a = leader},
                      {.kind = ActionKind::propose, .a = leader, .text = write}}});
  }
  if (found.size() > kMaxSuggestions) found.resize(kMaxSuggestions);
  return found;
}

}  // namespace paxoscope
