#include "ui/views/tools/source/source_panel.h"

#include <utility>

#include "base/text.h"
#include "engine/debug/source_lines.h"
#include "engine/run/run.h"
#include "ui/kit/bar_button.h"
#include "ui/kit/scroll.h"
#include "ui/views/common/debug_state.h"
#include "ui/views/logs/proposals.h"

namespace paxoscope::ui {
namespace {

struct SourcePanelState {
  std::pair<uint64_t, uint64_t> moment;  ///< The revision and the event of `lines`.
  std::vector<SourceLine> lines;
  Scroll scroll;
};

/// Returns the bottom of the row.
float draw_source_line(Context& context, Scroll& scroll, float top, const SourceLine& line, size_t position) {
  const float left = scroll.area().min.x + px(16), right = scroll.area().max.x - px(12);
  const float text_bottom = top + px(line.values.empty() ? 46 : 62);
  const Rect row{{left - px(8), top}, {right - px(64), text_bottom + px(line.condition.empty() ? 0 : 24)}};
  const float width = row.max.x - left;
  if (hovered(scroll.clipped(row))) canvas().AddRectFilled(row.min, row.max, ink.bg2, px(6));
  hairline(canvas(), row.min, {right, top}, ink.line);
  const std::string place = concat(line.file, ":", line.line);
  const float rule_width = text(canvas(), {row.max.x - px(4), top + px(14)}, Align::right, Font::semibold, 12,
                                ink.text2, line.rule);
  elided_text({left, top + px(14)}, Font::regular, 13, ink.accent, place.substr(place.rfind('/') + 1),
              width - rule_width - px(12));
  elided_text({left, top + px(32)}, Font::mono, 12, ink.text, line.code, width);
  elided_text({left, top + px(49)}, Font::mono, 12, ink.text2, line.values, width);
  if (!line.condition.empty()) {
    const Rect mark{{left - px(4), text_bottom - px(2)}, {row.max.x - px(4), row.max.y - px(6)}};
    canvas().AddRectFilled(mark.min, mark.max, with_alpha(ink.accent, 0.14f), px(4));
    elided_text({left, mark.middle().y}, Font::mono, 12, ink.text, line.condition, width - px(8));
  }
  std::string description = concat(line.code, " ", line.values);
  if (!line.condition.empty()) description += ". Decided by: " + line.condition;
  const std::string key = concat("source line ", position);
  if (context.semantics.focused(key) && !inside(row, scroll.area()))
    scroll.reveal(context, row.min.y, row.max.y);
  if (hot_area(context, key, row, "Open " + place, description))
    ask(context, cmd::UseSourceLine{position, false});
  const Rect button = around({right - px(30), row.middle().y}, px(30), px(phone() ? 22 : 14));
  if (bar_button(context, "debug " + key, button,
                 {.word = "Debug", .label = concat("Debug at ", line.hook_file, ":", line.hook_line)}))
    ask(context, cmd::UseSourceLine{position, true});
  return row.max.y;
}

}  // namespace

bool has_source_panel(const Frame& frame) {
  return frame.run != nullptr && frame.debug != nullptr && frame.debug->has_source;
}

void draw_source_panel(Context& context, const Rect& area) {
  const Run& run = *context.frame.run;
  auto& state = context.memory.of<SourcePanelState>("source");
  if (const std::pair now(run.simulation().revision(), run.event());
      std::exchange(state.moment, now) != now) {
    state.lines = source_lines(run);
    state.scroll.to_top();
  }
  if (state.lines.empty())
    return draw_nothing_yet(context, area, "No handler ran", "Step to an event in which a server acts.");
  const BarButton debug{.word = "Debug this event", .bold = true};
  const float right = area.max.x - px(12);
  const Rect button{{right - bar_button_width(debug), area.min.y + px(8)},
                    {right, area.min.y + px(phone() ? 52 : 38)}};
  text({area.min.x + px(16), button.middle().y}, Font::semibold, 14, ink.text, concat("Event ", run.event()));
  if (bar_button(context, "debug event", button, debug)) ask(context, cmd::UseSourceLine{0, true});

  state.scroll.begin(context, {{area.min.x, button.max.y + px(8)}, area.max});
  const Within within(context, state.scroll.area());
  float y = state.scroll.top();
  for (size_t i = 0; i < state.lines.size(); ++i)
    y = draw_source_line(context, state.scroll, y, state.lines[i], i);
  state.scroll.end(y - state.scroll.top());
}

}  // namespace paxoscope::ui
