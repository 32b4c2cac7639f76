// The messages of a space-time diagram on a slide.
#pragma once

#include <vector>

#include "ui/views/timeline/event_plane.h"

namespace paxoscope::ui {

/// A diagram with more messages is crowded.
inline constexpr size_t kMaxLegibleMessages = 40;

struct NamedArrow {
  const ArrowRecord* message = nullptr;
  ImVec2 from, to;
  MessageFate fate = MessageFate::flying;  ///< As of the diagram's last event.
};

/// Places a message. It stops at the edge of a leader's bar, and leaves room for `timestamps` on the lanes.
NamedArrow place_named_arrow(const Timeline& timeline, const EventPlane& plane, const ArrowRecord& message,
                             bool timestamps);
void draw_named_arrows(const Frame& frame, const std::vector<NamedArrow>& arrows);
/// Names the arrows where `room` allows, with their values if that costs no name. A broadcast is named once.
/// In a crowded diagram, so are all messages of one type that a server sends in one term.
void draw_arrow_names(const Frame& frame, const std::vector<NamedArrow>& arrows, LabelRoom& room);

}  // namespace paxoscope::ui
