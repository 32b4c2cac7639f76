#include "ui/app/slides/named_arrows.h"

#include <algorithm>
#include <cmath>
#include <optional>

#include "base/sort_items.h"
#include "ui/kit/widgets.h"
#include "ui/views/log_view/request_colours.h"
#include "view/message_text.h"

namespace paxoscope::ui {
namespace {

constexpr float kArrowNameSize = 12, kArrowValueSize = 11;
constexpr size_t kMaxUntangledArrows = 200;  ///< Keeping names off other arrows takes quadratic time.

struct ArrowName {
  const ArrowRecord* message;
  std::string value;  ///< A second line, unless it is empty.
  Rect box;
};

bool is_same_broadcast(const ArrowRecord& a, const ArrowRecord& b) {
  return a.sent_event == b.sent_event && a.from == b.from && type_of(a) == type_of(b) &&
         brief_text(a) == brief_text(b);
}

/// Returns the number of other messages' arrows that a name in `box` could be mistaken to belong to.
std::ptrdiff_t count_crossing(const std::vector<NamedArrow>& arrows, const ArrowRecord& own,
                              const Rect& box) {
  return std::count_if(arrows.begin(), arrows.end(), [&](const NamedArrow& other) {
    const ImVec2 unit = direction(other.from, other.to);
    const float radius = (std::abs(unit.y) * box.width() + std::abs(unit.x) * box.height()) / 2;
    return other.message->sent_event != own.sent_event &&
           distance(box.middle(), other.from, other.to) < radius;
  });
}

std::optional<Rect> take_room_on(const NamedArrow& arrow, const std::vector<NamedArrow>& arrows,
                                 const std::string& value, LabelRoom& room) {
  const float half_width = std::max(text_width(Font::semibold, kArrowNameSize, arrow.message->name),
                                    text_width(Font::regular, kArrowValueSize, value)) /
                               2 +
                           px(5);
  for (const float shift : {0.0f, 0.4f, -0.4f, 0.8f, -0.8f}) {
    std::vector<std::pair<std::ptrdiff_t, Rect>> places;
    for (const float share : {0.5f, 0.4f, 0.6f, 0.3f, 0.7f, 0.25f, 0.75f, 0.18f, 0.82f, 0.12f}) {
      const ImVec2 point = lerp(arrow.from, arrow.to, share);
      const Rect box =
          around({point.x + shift * half_width, point.y}, half_width, px(value.empty() ? 8 : 15));
      if (grown(box, px(8)).contains(arrow.to)) continue;
      places.emplace_back(
          arrows.size() > kMaxUntangledArrows ? 0 : count_crossing(arrows, *arrow.message, box), box);
    }
    sort_items(places, [](const auto& a, const auto& b) { return a.first < b.first; });
    for (const auto& place : places)
      if (room.take(grown(place.second, px(1)))) return place.second;
  }
  return std::nullopt;
}

std::vector<ArrowName> place_arrow_names(const std::vector<NamedArrow>& arrows,
                                         const std::vector<std::string>& servers, bool values,
                                         LabelRoom& room) {
  std::vector<ArrowName> names;
  for (const NamedArrow& arrow : arrows) {
    const auto shares = [&](const ArrowName& name) {
      const ArrowRecord &named = *name.message, &own = *arrow.message;
      return is_same_broadcast(named, own) ||
             (arrows.size() > kMaxLegibleMessages && named.from == own.from && named.epoch == own.epoch &&
              type_of(named) == type_of(own));
    };
    if (std::any_of(names.begin(), names.end(), shares)) continue;
    // A positive reply's value mostly repeats its name.
    std::string value = values && arrow.message->traits.reply != ReplyKind::positive
                            ? brief_text(*arrow.message, servers)
                            : "";
    if (const auto box = take_room_on(arrow, arrows, value, room))
      names.push_back({arrow.message, std::move(value), *box});
  }
  return names;
}

}  // namespace

NamedArrow place_named_arrow(const Timeline& timeline, const EventPlane& plane, const ArrowRecord& message,
                             bool timestamps) {
  const float to_y = plane.across(message.to),
              offset = std::copysign(
                  std::min(plane.span_half() * (timestamps ? 2.0f : 1.0f), plane.pitch() / 2 - px(1)),
                  to_y - plane.across(message.from));
  const auto end_at = [&](uint64_t event, ServerId server, float inset) {
    const auto covers = [&](const LeaderSpan& span) {
      return span.server == server && span.from_event <= event && (span.to_us < 0 || event <= span.to_event);
    };
    const bool covered = timestamps || std::any_of(timeline.leaders.begin(), timeline.leaders.end(), covers);
    return plane.point(plane.along(event), plane.across(server) + (covered ? inset : 0));
  };
  NamedArrow arrow{&message,
                   end_at(std::max(message.sent_event, message.released_event), message.from, offset),
                   end_at(message.end_event, message.to, -offset),
                   message.end_event > plane.columns.last() ? MessageFate::flying : message.fate};
  if (arrow.fate == MessageFate::delivered) return arrow;
  // A message that does not arrive stops short of its receiver's lane.
  arrow.to = {std::min(arrow.from.x + px(48), plane.end() - px(6)),
              to_y - std::copysign(plane.pitch() * 0.3f, offset)};
  return arrow;
}

void draw_named_arrows(const Frame& frame, const std::vector<NamedArrow>& arrows) {
  const RequestColours colours(frame.observation, frame.timeline);
  for (const auto& [message, from, to, fate] : arrows) {
    const ImU32 colour = colours.of(message->slot.request, message->epoch).stroke;
    if (fate == MessageFate::flying)
      dashed_line(canvas(), from, to, colour, 1.25f * scale(), px(4), px(3));
    else
      canvas().AddLine(from, to, colour, 1.25f * scale());
    if (fate == MessageFate::lost || fate == MessageFate::dropped)
      cross(canvas(), to, px(4), ink.danger, px(2));
    else
      arrow_head(canvas(), to, direction(from, to), px(8), colour);
  }
}

void draw_arrow_names(const Frame& frame, const std::vector<NamedArrow>& arrows, LabelRoom& room) {
  // Requests are placed first, and then short arrows, which have the fewest places for a name.
  std::vector<NamedArrow> ordered = arrows;
  const auto rank = [](const NamedArrow& arrow) {
    return std::pair(arrow.message->traits.is_reply(), std::abs(arrow.to.y - arrow.from.y));
  };
  sort_items(ordered, [&](const NamedArrow& a, const NamedArrow& b) { return rank(a) < rank(b); });
  const auto count_names = [&](bool values) {
    LabelRoom trial = room;
    return place_arrow_names(ordered, frame.observation.names, values, trial).size();
  };
  const bool values = arrows.size() <= kMaxLegibleMessages && count_names(true) >= count_names(false);

  const RequestColours palette(frame.observation, frame.timeline);
  for (const auto& [message, value, box] :
       place_arrow_names(ordered, frame.observation.names, values, room)) {
    const EpochColours colours = palette.of(message->slot.request, message->epoch);
    const bool reply = message->traits.is_reply(), refuses = message->traits.reply == ReplyKind::negative;
    const ImU32 colour = refuses ? ink.danger : reply ? ink.text : colours.text;
    rounded_rect(canvas(), box, px(5), reply ? ink.bg0 : colours.fill, refuses ? ink.danger : colours.stroke,
                 px(1));
    const ImVec2 middle = box.middle();
    text(canvas(), {middle.x, middle.y - px(value.empty() ? 0 : 6)}, Align::centre, Font::semibold,
         kArrowNameSize, colour, message->name);
    if (!value.empty())
      text(canvas(), {middle.x, middle.y + px(7)}, Align::centre, Font::regular, kArrowValueSize, colour,
           value);
  }
}

}  // namespace paxoscope::ui
