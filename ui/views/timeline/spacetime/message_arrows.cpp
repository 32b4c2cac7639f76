#include "ui/views/timeline/spacetime/message_arrows.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "engine/recording/reported_messages.h"
#include "ui/kit/widgets.h"
#include "view/message_text.h"

namespace paxoscope::ui {

bool is_message_lit(const Selection& selection, const ArrowRecord& message) {
  return selection.lit({Item::Kind::message, 0, 0, message.message_id}) ||
         std::find(selection.path.begin(), selection.path.end(), message.message_id) != selection.path.end();
}

SceneArrow message_arrow(const RequestColours& colours, const ArrowRecord& message, ImVec2 from, ImVec2 to,
                         MessageFate fate, ArrowEmphasis emphasis) {
  struct Weight {
    float alpha, thickness, head;
  };
  constexpr Weight kWeights[] = {{0.2f, 1, 0}, {0.33f, 1, 5}, {0.85f, 1, 7.5f},
                                 {1, 1.4f, 8}, {1, 2, 9},     {1, 2, 9}};
  const Weight& weight = kWeights[static_cast<size_t>(emphasis)];
  const ImU32 own = emphasis == ArrowEmphasis::offending ? ink.danger
                    : emphasis == ArrowEmphasis::current ? ink.accent
                    : message.traits.reply == ReplyKind::negative
                        ? ink.text3
                        : colours.of(message.slot.request, message.epoch).stroke;
  const bool stays_behind = emphasis <= ArrowEmphasis::faint,
             is_bulk = message.family == MessageFamily::transfer;
  SceneArrow arrow{.from = from,
                   .to = to,
                   .colour = with_alpha(own, weight.alpha),
                   .thickness = line_width(is_bulk && !stays_behind ? 2.5f : weight.thickness),
                   .dash = fate == MessageFate::flying ? px(4) : 0,
                   .end_size = weight.head * scale(),
                   .end_colour = with_alpha(own, stays_behind ? weight.alpha : 1),
                   .id = message.message_id,
                   .broadcast = message.sent_event};
  if (never_arrives(fate)) {
    arrow.end = SceneArrow::End::cross;
    arrow.end_size *= 0.4f;
    arrow.end_colour = with_alpha(ink.danger, stays_behind ? 0.45f : 1);
  }
  if (fate == MessageFate::unknown) {
    arrow.end = SceneArrow::End::ring;
    arrow.end_size *= 0.4f;
  }
  if (emphasis == ArrowEmphasis::background) arrow.end = SceneArrow::End::none;
  return arrow;
}

SceneLabel message_label(const RequestColours& colours, const ArrowRecord& message, size_t arrow,
                         std::string name, std::string value) {
  const EpochColours own = colours.of(message.slot.request, message.epoch);
  const bool is_reply = message.traits.is_reply(), refuses = message.traits.reply == ReplyKind::negative;
  const ImU32 colour = is_reply ? ink.text : own.text;
  return {.chip = {.first = {std::move(name), Font::semibold, 12, refuses ? ink.danger : colour},
                   .second = {std::move(value), Font::regular, 12, colour},
                   .box = {is_reply ? ink.bg0 : own.fill, refuses ? ink.danger : own.stroke, px(8),
                           line_width(1)}},
          .padding = px(6),
          .height = px(16),
          .arrow = arrow,
          .slides = true};
}

bool is_same_broadcast(const ArrowRecord& a, const ArrowRecord& b) {
  return a.sent_event == b.sent_event && a.from == b.from && type_of(a) == type_of(b) &&
         brief_text(a) == brief_text(b);
}

std::string describe_message(const Observation& seen, const ArrowRecord& message, bool by_time) {
  const std::string value = brief_text(message, seen.names);
  const std::string words =
      concat(message.name, value.empty() ? "" : " (" + value + ")", " from ", server_name(seen, message.from),
             " to ", server_name(seen, message.to), message.held ? ", " + traces::held_text(message) : "");
  if (message.fate == MessageFate::delivered)
    return concat(words, ", delivered at ",
                  by_time ? time_label(message.end_us) : concat("event ", message.end_event));
  return words + (message.fate == MessageFate::flying    ? ", in flight"
                  : message.fate == MessageFate::lost    ? ", lost"
                  : message.fate == MessageFate::unknown ? "; the traces do not show whether it arrived"
                                                         : ", dropped");
}

void show_pointed_message(Context& context, const PaintedScene& painted, bool by_time) {
  const ArrowRecord* message =
      painted.pointed_arrow ? context.frame.timeline.arrow(*painted.pointed_arrow) : nullptr;
  if (message == nullptr) return;
  context.selection.hovering = {Item::Kind::message, 0, 0, message->message_id};
  tooltip(describe_message(context.frame.observation, *message, by_time));
}

}  // namespace paxoscope::ui
