#include "ui/kit/widgets.h"
#include "ui/views/recording/live/live_view.h"

namespace paxoscope::ui {
namespace {

const char* live_state_word(LiveState state) {
  return state == LiveState::live ? "Live" : state == LiveState::reconnecting ? "Reconnecting" : "Recorded";
}

/// The dot is full while live, open while reconnecting, and absent otherwise.
void draw_live_dot(ImVec2 centre, LiveState state) {
  if (state == LiveState::live) canvas().AddCircleFilled(centre, px(4), ink.ok);
  if (state == LiveState::reconnecting) canvas().AddCircle(centre, px(4), ink.danger, 0, line_width(1.5f));
}

void draw_live_badge(Context& context, const Rect& area, bool with_clock) {
  const LiveView& live = *context.frame.live;
  const bool is_live = live.state == LiveState::live,
             has_dot = is_live || live.state == LiveState::reconnecting;
  const char* word = live_state_word(live.state);
  const float word_x = area.min.x + px(has_dot ? 28 : 14), middle = area.middle().y;
  const float clock_x = word_x + std::ceil(text_width(Font::semibold, 13, word)) + px(12);
  const float clock_width = with_clock && is_live && !live.clock.empty()
                                ? std::ceil(text_width(Font::mono, 12, live.clock)) + px(12)
                                : 0;
  const Rect badge{area.min, {clock_x + clock_width + px(2), area.max.y}};
  const ImU32 colour = is_live ? ink.ok : has_dot ? ink.danger : ink.line2;
  rounded_rect(canvas(), badge, badge.height() / 2, mix(ink.bg1, colour, 0.14f), colour, px(1));
  draw_live_dot({area.min.x + px(16), middle}, live.state);
  text({word_x, middle}, Font::semibold, 13, ink.text, word);
  if (clock_width > 0) text({clock_x, middle}, Font::mono, 12, ink.text2, live.clock);
  context.semantics.add("live badge", SemanticRole::text, "Connection", word, badge);
}

}  // namespace

void draw_live_bar(Context& context, const Rect& area) {
  constexpr float kWidthForClock = 264, kWidthForWords = 424;
  const LiveView& live = *context.frame.live;
  draw_live_badge(context, area, area.width() >= px(kWidthForClock));
  const bool words = area.width() >= px(kWidthForWords);
  float right = area.max.x;
  const auto press = [&](const char* key, float css_width, const char* label, const char* shape) {
    const Rect rect{{right - px(words ? css_width : phone() ? 44 : 32), area.min.y}, {right, area.max.y}};
    right = rect.min.x - px(8);
    if (!words && hovered(rect)) tooltip(label);
    return button(context, key, rect, ButtonStyle::outline, label, words ? label : "", shape);
  };
  if (press("save live trace", 136, "Save the trace", icon::save))
    ask(context, cmd::Share{ShareKind::trace, live.trace});
  const bool attached = live.state == LiveState::live || live.state == LiveState::reconnecting;
  if (press("attach", 96, attached ? "Detach" : "Attach", attached ? icon::isolate : icon::link))
    ask(context, cmd::ToggleAttached{});
}

void draw_back_to_live(Context& context, const Rect& rect) {
  const LiveView& live = *context.frame.live;
  if (live.following && phone()) {  // A phone's top bar has no room for the badge.
    draw_live_dot(rect.middle(), live.state);
    context.semantics.add("live dot", SemanticRole::text, "Connection", live_state_word(live.state), rect);
  }
  if (!live.following && live.state != LiveState::detached &&
      button(context, "back to live", rect, ButtonStyle::outline, "Back to live",
             phone() ? "" : "Back to live", icon::fast_forward))
    ask(context, cmd::ToEnd{});
}

}  // namespace paxoscope::ui
