#include "engine/run/portable_action.h"

#include "engine/run/byzantine_sentences.h"
#include "world/traitors.h"

namespace paxoscope {

Action make_portable(Action action, std::string_view type, ServerId from, ServerId to) {
  if (!is_byzantine_action(action.kind)) action.message_id = 0;
  action.more_messages.clear();
  action.text = type;
  action.a = from;
  action.b = to;
  action.directed = true;
  return action;
}

Action resolve_portable(const World& world, Action action) {
  if (action.message_id == 0 || !is_byzantine_action(action.kind)) return action;
  const auto is_meant = [&](const FlightInfo& info, const Envelope& message) {
    return info.id == action.message_id && info.from == action.a && info.to == action.b &&
           type_of(world.protocol().label(message)) == action.text;
  };
  const TrayMessage* held = world.traitors() != nullptr ? world.traitors()->find(action.message_id) : nullptr;
  bool keeps_number = held != nullptr && held->is_held() && is_meant(held->info, held->message);
  if (action.kind != ActionKind::send_held)
    for (const World::Flight* flight : world.flights())
      keeps_number = keeps_number || is_meant(flight->info, flight->message);
  if (keeps_number) {
    action.text.clear();
    action.a = action.b = 0;
    action.directed = false;
  } else {
    action.message_id = 0;
  }
  return action;
}

}  // namespace paxoscope
