#include "ui/chrome/time_bar.h"

#include <cmath>

#include "base/text.h"
#include "ui/chrome/transport.h"
#include "ui/kit/bar_button.h"
#include "ui/views/timeline/timeline.h"

namespace paxoscope::ui {

void draw_timeline_area(Context& context, const Rect& area, RunMenu& menu) {
  const float split = area.min.y + px(44);
  draw_scrubber(context, {area.min, {area.max.x, split}}, menu, false);
  draw_timeline(context, {{area.min.x, split}, area.max});
}

void draw_scrubber(Context& context, const Rect& row, RunMenu& menu, bool offers_tool) {
  const Frame& frame = context.frame;
  canvas().AddRectFilled(row.min, row.max, ink.bg1);
  const float middle = std::round(row.middle().y), top = middle - px(16), bottom = middle + px(16);
  float left = row.min.x + px(16), right = row.max.x - px(16);
  if (offers_tool && !phone()) {
    const BarButton look{.word = "Timeline", .label = "Show the timeline"};
    const Rect rect{{left, top}, {left + bar_button_width(look), bottom}};
    if (bar_button(context, "show timeline", rect, look)) ask(context, cmd::ShowPanel{PanelId::timeline});
    left = rect.max.x + px(12);
  }
  if (!phone()) {
    if (frame.run != nullptr) {
      const Rect branches{{right - px(row.width() >= px(1000) ? 160 : 32), top}, {right, bottom}};
      draw_branch_button(context, branches, menu);
      right = branches.min.x - px(8);
    }
    draw_until_button(context, {{right - px(32), top}, {right, bottom}}, menu);
    right -= px(44);
  }
  const std::string position = concat(frame.observation.event.number, " / ", frame.timeline.last_event);
  const float events = std::ceil(
      text_width(Font::mono, 12, concat(frame.timeline.last_event, " / ", frame.timeline.last_event)));
  text({left, middle}, Font::mono, 12, ink.text2, position);
  context.semantics.add("event number", SemanticRole::text, "Event", position,
                        Rect{{left, top}, {left + events, bottom}});
  const std::string time = time_label(frame.shown_us);
  const float clock =
      std::ceil(text(canvas(), {right, middle}, Align::right, Font::mono, 12, ink.text, time));
  context.semantics.add("time", SemanticRole::text, "Time", time,
                        Rect{{right - clock, top}, {right, bottom}});
  const Rect strip{{left + events + px(12), middle - px(8)}, {right - clock - px(12), middle + px(8)}};
  if (strip.width() > px(40))
    draw_overview(context, strip, {{strip.min.x, middle - px(22)}, {strip.max.x, middle + px(22)}},
                  offers_tool);
}

}  // namespace paxoscope::ui
