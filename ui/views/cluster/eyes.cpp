#include "ui/views/cluster/stage.h"

#include "base/text.h"
#include "ui/kit/draw.h"
#include "ui/kit/widgets.h"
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

void draw_eyes(Context& context, const Rect& row) {
  const ServerId id = context.selection.eyes;
  const float middle = row.middle().y, width = px(116);
  rounded_rect(canvas(), row, px(6), mix(ink.bg1, ink.accent, 0.16f), ink.accent, px(1));
  const Rect back{{row.max.x - width, row.min.y}, row.max};
  const float end = back.min.x - px(8);
  const std::string title = concat(server_label(id), "'s point of view");
  float x = row.min.x + px(12);
  x += text({x, middle}, Font::semibold, 12, ink.text, title) + px(16);
  std::string spoken;
  for (const Belief& belief : beliefs_of(context.frame.observation, context.frame.timeline, id)) {
    const std::string held = concat(belief.what, ": ", belief.believed);
    const std::string truth = belief.holds() ? "" : concat("actually ", belief.truth);
    spoken += concat(spoken.empty() ? "" : "; ", held, truth.empty() ? "" : ", ", truth);
    if (x > end - px(40)) continue;
    x += text({x, middle}, Font::regular, 12, ink.text, held, end - x) + px(6);
    if (!truth.empty() && x < end - px(24)) {
      cross(canvas(), {x + px(4), middle}, px(3), ink.danger, 1.5f * scale());
      x += px(14);
      x += text({x, middle}, Font::regular, 12, ink.text2, truth, end - x);
    }
    x += px(16);
  }
  constexpr char kUnknown[] = "It cannot see cut links or other servers' messages";
  if (x + text_width(Font::regular, 12, kUnknown) < end)
    text(canvas(), {end, middle}, Align::right, Font::regular, 12, ink.text2, kUnknown);
  context.semantics.add("eyes", SemanticRole::text, title, spoken, row.min, {end, row.max.y});
  if (button(context, "all eyes", back, ButtonStyle::plain, "Global view", "Global view", nullptr))
    context.selection.eyes = 0;
}

}  // namespace paxoscope::ui
