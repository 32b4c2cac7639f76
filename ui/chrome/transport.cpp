#include "ui/chrome/transport.h"

#include <algorithm>
#include <cmath>

#include "ui/kit/widgets.h"
#include "ui/views/timeline/timeline.h"

namespace paxoscope::ui {
namespace {

/// Draws one coloured piece of the run; what lies after the playhead is faint.
void strip_piece(float from, float to, float split, float top, ImU32 colour) {
  const float bottom = top + px(6);
  if (from < split)
    canvas().AddRectFilled({from, top}, {std::max(std::min(to, split), from + 1), bottom}, colour, px(2));
  if (to > split)
    canvas().AddRectFilled({std::max(from, split), top}, {to, bottom}, with_alpha(colour, 0.3f), px(2));
}

}  // namespace

void draw_overview(Context& context, const Rect& strip, const Rect& grip, bool knob) {
  TimelineView& view = context.timeline_view;
  const Frame& frame = context.frame;
  const TimeUs whole = std::max<TimeUs>({frame.end_us, frame.timeline.last_time_us, 1});
  const auto x_of = [&](TimeUs time) {
    const double share = static_cast<double>(std::clamp<TimeUs>(time, 0, whole)) / static_cast<double>(whole);
    return strip.min.x + px(1) + static_cast<float>(share) * (strip.width() - px(2));
  };
  rounded_rect(canvas(), strip, px(4), ink.bg0, ink.line, px(1));
  const float playhead = x_of(frame.shown_us), computed = x_of(frame.timeline.last_time_us);
  for (const CutSpan& cut : frame.timeline.cuts) {
    const float to = cut.to_us < 0 ? computed : x_of(cut.to_us);
    canvas().AddRectFilled({x_of(cut.from_us), strip.min.y + px(1)}, {to, strip.max.y - px(1)},
                           with_alpha(ink.danger, 0.16f));
  }
  for (const LeaderSpan& span : frame.timeline.leaders) {
    if (!span.has_followers) continue;
    const float to = span.to_us < 0 ? computed : x_of(span.to_us);
    strip_piece(x_of(span.from_us), to, playhead, strip.min.y + px(5),
                colours_of(span.epoch, frame.timeline).stroke);
  }
  if (!knob)
    rounded_rect(canvas(), {std::floor(x_of(view.from_us)), strip.min.y - px(3)},
                 {std::ceil(x_of(view.to_us)), strip.max.y + px(3)}, px(4), 0, ink.text2, 1.5f * scale());
  const float line = std::round(playhead) - px(1);
  canvas().AddRectFilled({line, strip.min.y - px(3)}, {line + px(2), strip.max.y + px(3)}, ink.accent);

  if (knob) {
    const ImVec2 middle{std::round(playhead), strip.middle().y};
    canvas().AddCircleFilled(middle, 8 * scale(), ink.bg1);
    canvas().AddCircleFilled(middle, 6 * scale(), ink.accent);
  }

  context.semantics.add("overview", SemanticRole::slider, "Position in the run", time_label(frame.shown_us), grip, slider_state(frame.shown_us, frame.end_us));
  const ImGuiIO& io = ImGui::GetIO();
  if (hovered(grip)) hand_cursor();
  if (pressed(grip)) view.strip_held = true;
  if (!io.MouseDown[0]) view.strip_held = false;
  if (!view.strip_held) return;
  if (io.MouseClicked[0] || io.MouseDelta.x != 0) {
    const float share = std::clamp((io.MousePos.x - strip.min.x) / std::max(strip.width(), 1.0f), 0.0f, 1.0f);
    ask_time(context, static_cast<TimeUs>(static_cast<double>(share) * static_cast<double>(whole)));
  }
}

}  // namespace paxoscope::ui
