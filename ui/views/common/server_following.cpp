#include "ui/views/common/server_following.h"

#include <optional>
#include <utility>

#include "ui/kit/checkbox.h"
#include "ui/kit/widgets.h"
#include "view/lookup.h"

namespace paxoscope::ui {
namespace {

/// Whether the selection moves to the server that acts.
struct ServerFollowing {
  bool on = true;
  std::optional<ServerId> selected;  ///< After the last frame. Another one has been chosen by the user.
  ServerId chosen = 0;               ///< The selection before following moved it.
  uint64_t event = UINT64_MAX;
};

ServerFollowing& server_following(Memory& memory) {
  return memory.of<ServerFollowing>("server following");
}

/// Returns the server at which the current event happened, or 0.
ServerId acting_server(const Frame& frame) {
  const EventView& event = frame.observation.event;
  const ArrowRecord* message = event.message_id != 0 ? frame.timeline.arrow(event.message_id) : nullptr;
  return message != nullptr && message->fate == MessageFate::delivered && message->end_event == event.number
             ? message->to
             : event.server;
}

}  // namespace

void follow_acting_server(Context& context) {
  ServerFollowing& following = server_following(context.memory);
  const EventView& event = context.frame.observation.event;
  ServerId& selected = context.selection.server;
  if (following.selected && *following.selected != selected) following.on = selected == 0;
  if (!following.on || following.selected != selected) following.chosen = selected;
  // Heartbeats would make the inspector flicker during playback.
  const bool moved = std::exchange(following.event, event.number) != event.number &&
                     !(context.frame.playing && event.heartbeat);
  const ServerId acting = acting_server(context.frame);
  if (following.on && moved && server_of(context.frame.observation, acting) != nullptr) selected = acting;
  following.selected = selected;
}

void stop_following_servers(Memory& memory) {
  server_following(memory).on = false;
}

bool follows_servers(Memory& memory) {
  return server_following(memory).on;
}

ServerId chosen_server(const Context& context) {
  const ServerFollowing& following = server_following(context.memory);
  return following.on && following.selected == context.selection.server ? following.chosen
                                                                        : context.selection.server;
}

float follow_checkbox_width() {
  return checkbox_width("Follow");
}

void draw_follow_checkbox(Context& context, ImVec2 right_middle) {
  const float half = px(phone() ? 22 : 16);
  const Rect area{{right_middle.x - follow_checkbox_width(), right_middle.y - half},
                  {right_middle.x, right_middle.y + half}};
  ServerFollowing& following = server_following(context.memory);
  if (hovered(area)) tooltip("Show the server that handles each event");
  if (!checkbox(context, "follow server", area, "Follow", following.on, "Follow the active server")) return;
  following.on = !following.on;
  following.event = UINT64_MAX;
}

}  // namespace paxoscope::ui
