#include "ui/views/tools/watch/watch_bar.h"

#include "base/text.h"
#include "ui/kit/bar_button.h"
#include "ui/views/common/debug_state.h"

namespace paxoscope::ui {

void watch_value(Context& context, ServerId server, std::string_view target) {
  if (can_watch(context.frame)) ask(context, cmd::Watch{concat("watch ", server_label(server), " ", target)});
}

float draw_watch_bar(Context& context, const Rect& area) {
  const Frame& frame = context.frame;
  if (!can_watch(frame) || !frame.debug->watched) return 0;
  const Stop& stop = *frame.debug->watched;
  const float size = px(phone() ? 44 : 28), gap = px(4), top = area.min.y + gap;
  canvas().AddRectFilled(area.min, {area.max.x, top + size + gap}, mix(ink.bg1, ink.accent, 0.12f));
  float right = area.max.x - px(12);
  const auto press = [&](const BarButton& look) {
    const Rect rect{{right - size, top}, {right, top + size}};
    right -= size + gap;
    return bar_button(context, look.label, rect, look);
  };
  const bool is_value = stop.unit == StepUnit::watch;
  if (press({.icon = icon::times, .label = "Close the watch bar"})) ask(context, cmd::Watch{});
  if (press({.icon = icon::flag,
             .label = "Pause at each",
             .selected = frame.debug->breaks_at(stop),
             .toggles = true}))
    ask(context, cmd::ToggleBreakpoint{format_stop(stop)});
  if (press({.icon = icon::step_forward, .label = is_value ? "Next change" : "Next match"}))
    ask(context, cmd::FindWatched{false});
  if (press({.icon = icon::step_back, .label = is_value ? "Previous change" : "Previous match"}))
    ask(context, cmd::FindWatched{true});
  const Rect title{{area.min.x + px(16), top}, {right, top + size}};
  const std::string words = format_stop(stop, frame.observation.names);
  elided_text({title.min.x, title.middle().y}, Font::mono, 13, ink.text, words, title.width());
  context.semantics.add("watched", SemanticRole::text, "Watched", words, title);
  return size + 2 * gap;
}

}  // namespace paxoscope::ui
