#include "explore/lie_moves.h"

#include <algorithm>

#include "replica/byzantine_support.h"

namespace paxoscope {

namespace {

constexpr size_t kMaxExploredRequests = 4;

std::vector<ShortText> requests_to_lie_about(const World& world) {
  std::vector<ShortText> requests;
  for (const World::Client& client : world.clients())
    if (client.waiting() && requests.size() < kMaxExploredRequests)
      requests.push_back(client.open.front().command.text);
  requests.emplace_back("x=forged");
  return requests;
}

}  // namespace

std::vector<Lie> lies_to_explore(const World& world) {
  std::vector<Lie> lies;
  if (world.protocol().byzantine() == nullptr || world.marked() == 0) return lies;
  for (const ShortText& request : requests_to_lie_about(world))
    for (const LieKind kind : {LieKind::other_request, LieKind::invent_certificate})
      lies.push_back({.kind = kind, .request = request});
  for (const LieKind kind :
       {LieKind::next_view, LieKind::previous_view, LieKind::next_index, LieKind::previous_index,
        LieKind::far_index, LieKind::wrong_reply, LieKind::omit_certificate, LieKind::corrupt_snapshot})
    lies.push_back({.kind = kind});
  for (const ServerId id : world.config().servers) lies.push_back({.kind = LieKind::forge, .in_name_of = id});
  PAXO_ASSERT(lies.size() <= kMaxExploredLies);
  return lies;
}

uint64_t applicable_lies(const World& world, const World::Flight& flight, std::span<const Lie> lies) {
  if (lies.empty() || !contains(world.marked(), flight.info.from)) return 0;
  const std::vector<LieKind> kinds = world.protocol().byzantine()->lies_for(flight.message);
  uint64_t applicable = 0;
  for (size_t i = 0; i < lies.size(); ++i)
    if (lies[i].in_name_of != identity_of(flight.info.from) &&
        std::find(kinds.begin(), kinds.end(), lies[i].kind) != kinds.end())
      applicable |= uint64_t{1} << i;
  return applicable;
}

}  // namespace paxoscope
