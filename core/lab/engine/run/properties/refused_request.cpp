#include "engine/run/properties/refused_request.h"

#include <algorithm>

#include "view/lookup.h"
#include "world/connectivity.h"

namespace paxoscope {

const ArrowRecord* latest_refused_request(const Timeline& timeline, const Observation& seen) {
  Epoch highest;
  for (const ServerView& server : seen.servers) highest = std::max(highest, server.epoch);
  const ArrowRecord* latest = nullptr;
  for (const ArrowRecord& message : timeline.arrows) {
    const ServerView* receiver = server_of(seen, message.to);
    if (message.fate != MessageFate::delivered || message.end_event > seen.event.number ||
        receiver == nullptr || message.family != MessageFamily::request || !message.epoch ||
        supersedes(highest, receiver->epoch) || !supersedes(receiver->epoch, message.epoch))
      continue;
    const auto had_joined = [&](const EpochChange& change) {
      return change.server == message.to && change.epoch == receiver->epoch &&
             change.from_event < message.end_event;
    };
    if (std::any_of(timeline.lanes.begin(), timeline.lanes.end(), had_joined) &&
        (latest == nullptr || message.end_event > latest->end_event))
      latest = &message;
  }
  return latest;
}

}  // namespace paxoscope
