#include "lesson/without_healing.h"

#include "base/address.h"

namespace paxoscope {

Action without_healing(const Observation& seen, const Action& action) {
  if (action.kind != ActionKind::partition || action.groups.size() != 2) return action;
  const InstanceSet side{action.groups[0], action.twin_groups.empty() ? 0 : action.twin_groups[0]};
  Action cut{.kind = ActionKind::cut};
  bool heals = false;
  for (const LinkView& link : seen.links) {
    if (is_client(link.from) || is_client(link.to) || identity_of(link.from) == identity_of(link.to))
      continue;
    if (side.has(link.from) == side.has(link.to))
      heals |= !link.up;
    else if (side.has(link.from))
      cut.more.push_back({link.from, link.to});
  }
  if (!heals || cut.more.empty()) return action;
  cut.a = cut.more.back().a;
  cut.b = cut.more.back().b;
  cut.more.pop_back();
  return cut;
}

}  // namespace paxoscope
