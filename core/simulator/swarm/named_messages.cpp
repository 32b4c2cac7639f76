#include "swarm/named_messages.h"

#include <algorithm>
#include <string_view>
#include <vector>

namespace paxoscope {

Action with_named_message(const World& world, const Action& action) {
  if (action.message_id == 0 || !action.more_messages.empty()) return action;
  const std::vector<const World::Flight*> flights = world.flights();
  const auto named = std::find_if(flights.begin(), flights.end(), [&](const World::Flight* flight) {
    return flight->info.id == action.message_id;
  });
  if (named == flights.end()) return action;
  const FlightInfo& info = (*named)->info;
  const std::string_view type = type_of(world.protocol().label((*named)->message));
  const bool has_newer = std::any_of(named + 1, flights.end(), [&](const World::Flight* flight) {
    return flight->info.from == info.from && flight->info.to == info.to &&
           type_of(world.protocol().label(flight->message)) == type;
  });
  if (has_newer) return action;
  Action result = action;
  result.message_id = 0;
  result.text = type;
  result.a = info.from;
  result.b = info.to;
  result.directed = true;
  return result;
}

}  // namespace paxoscope
