#include "engine/run/without_healing.h"

#include <algorithm>
#include <vector>

#include "base/address.h"
#include "engine/run/run.h"

namespace paxoscope {
namespace {

/// Returns the links from the first group of a partition to the second, or else those within each group.
std::vector<LinkEnds> links_of_partition(const World& world, const Action& action, bool are_between) {
  std::vector<LinkEnds> links;
  if (action.kind != ActionKind::partition || action.groups.size() != 2) return links;
  const InstanceSet side{action.groups[0], action.twin_groups.empty() ? 0 : action.twin_groups[0]};
  for (const World::Host& from : world.hosts())
    for (const World::Host& to : world.hosts())
      if (identity_of(from.id) != identity_of(to.id) &&
          (are_between ? side.has(from.id) && !side.has(to.id) : side.has(from.id) == side.has(to.id)))
        links.push_back({from.id, to.id});
  return links;
}

}  // namespace

bool heals_within_group(const World& world, const Action& action) {
  const std::vector<LinkEnds> links = links_of_partition(world, action, false);
  return std::any_of(links.begin(), links.end(),
                     [&](const LinkEnds& link) { return !world.link(link.a, link.b).up; });
}

std::optional<Action> cut_between_groups(const World& world, const Action& action) {
  const std::vector<LinkEnds> links = links_of_partition(world, action, true);
  if (links.empty()) return std::nullopt;
  Action cut{.kind = ActionKind::cut, .a = links.front().a, .b = links.front().b};
  cut.more.assign(links.begin() + 1, links.end());
  return cut;
}

Action without_healing(const Run* run, const Action& action) {
  for (const Run* side = run; side != nullptr; side = side->beside())
    if (heals_within_group(side->world(), action))
      return cut_between_groups(run->world(), action).value_or(action);
  return action;
}

}  // namespace paxoscope
