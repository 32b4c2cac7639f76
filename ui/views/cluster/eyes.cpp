#include <algorithm>

#include "base/text.h"
#include "ui/kit/widgets.h"
#include "ui/views/cluster/stage.h"
#include "view/knowledge.h"

namespace paxoscope::ui {

Timeline colours_only(const Timeline& timeline) {
  Timeline plain;
  plain.epochs = timeline.epochs;
  plain.leaders = timeline.leaders;
  plain.last_event = timeline.last_event;
  plain.last_time_us = timeline.last_time_us;
  return plain;
}

float draw_beliefs(Context& context, const Rect& area) {
  const ServerId id = context.selection.eyes;
  std::string spoken, shown;
  for (const Belief& belief : beliefs_of(context.frame.observation, context.frame.timeline, id)) {
    const std::string held = concat(belief.what, ": ", belief.believed);
    append_item(spoken, "; ", held, belief.holds() ? "" : ", actually " + belief.truth);
    shown += belief.holds() ? held + ". " : concat(held, ", **actually ", belief.truth, "**. ");
  }
  if (area.height() >= px(400)) shown += "It cannot see cut links or other servers' messages.";
  // The card has room for two lines at least, so that the ring rarely moves when a belief changes.
  const float width = area.width() - px(40);
  const float lines = std::max(paragraph(nullptr, {}, width, 12, 16, 0, shown), px(32));
  const Rect card{{area.min.x + px(8), area.max.y - lines - px(16)}, {area.max.x - px(8), area.max.y - px(4)}};
  rounded_rect(canvas(), card, px(6), mix(ink.bg1, ink.accent, 0.16f), ink.accent, px(1));
  paragraph(&canvas(), {card.min.x + px(12), card.min.y + px(6)}, width, 12, 16, ink.body, shown);
  context.semantics.add("eyes", SemanticRole::text, concat(server_name(context.frame.observation, id), "'s point of view"), spoken, card);
  return area.max.y - card.min.y;
}

}  // namespace paxoscope::ui
