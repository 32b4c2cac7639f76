#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "ui/kit/draw.h"
#include "ui/kit/widgets.h"
#include "ui/screens/lesson/parts.h"

namespace paxoscope::ui {
namespace {

float cap_width(const BigButton& what) {
  return what.cap.empty() ? 0 : text_width(Font::semibold, what.css_size * 0.66f, what.cap) + px(what.css_size * 0.8f);
}
float content_width(const BigButton& what) {
  return text_width(Font::semibold, what.css_size, what.word) + (what.shape != nullptr ? px(what.css_size * 1.35f) : 0) +
         (what.cap.empty() ? 0 : cap_width(what) + px(what.css_size * 0.6f));
}

Rect beside(const Rect& rect, float width, float gap) {
  return gap > 0 ? Rect{{rect.max.x + gap, rect.min.y}, {rect.max.x + gap + width, rect.max.y}}
                 : Rect{{rect.min.x + gap - width, rect.min.y}, {rect.min.x + gap, rect.max.y}};
}

/// Where Next stands, and as much of its words as has room.
Rect place_next(const Rect& area, const LessonLook& look, BigButton& next) {
  const float height = px(look.sizes.next_height), bar = px(4);
  const float top = std::round((area.min.y + bar + area.max.y - height) / 2);
  const auto rect = [&](float left, float width) {
    return Rect{{std::round(left), top}, {std::round(left + width), top + height}};
  };
  switch (look.form) {
    case LessonForm::phone: return rect(area.min.x + px(96), area.width() - px(96 + 16));
    case LessonForm::small: return rect(area.min.x + px(112), std::max(width_of(next, 24), px(136)));
    default:
      next.cap = "Space";
      const float width = std::max(width_of(next, 32), px(224));
      return rect((area.min.x + area.max.x - width) / 2, width);
  }
}

}  // namespace

float width_of(const BigButton& what, float css_room) { return std::ceil(content_width(what)) + 2 * px(css_room); }

bool big_button(Context& context, const Rect& rect, const BigButton& what) {
  Canvas& list = canvas();
  const bool over = what.enabled && hovered(rect);
  const ImU32 fill = !what.enabled ? 0u : what.primary ? over ? mix(ink.accent, ink.text, 0.15f) : ink.accent : over ? ink.bg2 : 0u;
  rounded_rect(list, rect, px(8), fill, !what.enabled ? ink.line : what.primary ? 0u : ink.line2, px(1));
  const ImU32 colour = !what.enabled ? ink.text3 : what.primary ? ink.on_accent : ink.text;
  const float middle = rect.middle().y;
  float x = (rect.min.x + rect.max.x - content_width(what)) / 2;
  if (what.shape != nullptr) {
    text(list, {x + px(what.css_size * 0.5f), middle}, Align::centre, Font::icon, what.css_size, what.primary ? colour : ink.text2,
         what.shape);
    x += px(what.css_size * 1.35f);
  }
  x += text(list, {x, middle}, Align::left, Font::semibold, what.css_size, colour, what.word) + px(what.css_size * 0.6f);
  if (!what.cap.empty()) {
    const float width = cap_width(what), half = px(what.css_size * 0.55f);
    rounded_rect(list, {x, middle - half}, {x + width, middle + half}, px(4), 0, with_alpha(colour, 0.45f), px(1));
    text(list, {x + width / 2, middle}, Align::centre, Font::semibold, what.css_size * 0.66f, colour, what.cap);
  }
  const std::string_view label = what.label.empty() ? what.word : what.label;
  if (!what.enabled) {
    context.semantics.add(what.key, SemanticRole::text, label, "unavailable", rect);
    return false;
  }
  return hot_area(context, what.key, rect, label, "", SemanticRole::button, 0, 8);
}

void draw_progress(const Rect& area, const LessonLook& look, const FootLook& foot) {
  const float height = px(look.form == LessonForm::lecture ? 5 : 4), gap = px(3);
  const auto count = static_cast<float>(std::max(foot.steps, 1));
  const float width = (area.width() - gap * (count - 1)) / count;
  for (int i = 0; i < foot.steps; ++i) {
    const float x = area.min.x + (width + gap) * static_cast<float>(i);
    canvas().AddRectFilled({x, area.min.y}, {x + width, area.min.y + height},
                           i < foot.step    ? (ink.name == ThemeName::projector ? ink.line2 : ink.text2)
                           : i == foot.step ? ink.accent
                                            : ink.bg3,
                           height / 2);
  }
}

/// Draws a lecture's buttons at both ends of `row`. All but "What if…" fade. `between` receives the space that they leave.
static FootPress draw_lecture_buttons(Context& context, const Rect& row, const FootLook& foot, float css_size, Rect& between) {
  const BigButton next{"lesson next", foot.next, nullptr, css_size, true};
  const BigButton code{"lesson code", "", icon::qrcode, css_size * 0.85f, false, true, {}, "Show a QR code for this step"};
  const BigButton exit{"lesson exit", "Exit (Esc)", nullptr, std::min(css_size, 18.0f), false, true, {}, "Exit the lecture"};
  const BigButton what_if{"lesson what if", "What if…", icon::fork, std::min(css_size, 18.0f)};
  const Rect what_if_at{row.min, {row.min.x + width_of(what_if, 12), row.max.y}};
  const Rect next_at{{row.max.x - width_of(next, css_size * 0.8f), row.min.y}, row.max};
  const BigButton contents{"lesson contents", "", icon::bars, css_size * 0.85f, false, true, {}, "Contents"};
  const Rect contents_at = foot.has_contents ? beside(next_at, row.height(), -px(10)) : next_at;
  const Rect code_at = beside(contents_at, row.height(), -px(10)), exit_at = beside(what_if_at, width_of(exit, 12), px(10));
  FootPress press = FootPress::none;
  // Readers and the keyboard come to Next first.
  if (big_button(context, next_at, next)) press = FootPress::next;
  if (can_share(context, ShareKind::qr_code) && big_button(context, code_at, code)) press = FootPress::code;
  if (can_share(context, ShareKind::qr_code) && hovered(code_at)) tooltip("Show a QR code for this step. Key: I");
  if (foot.has_contents && big_button(context, contents_at, contents)) press = FootPress::contents;
  if (foot.has_contents && hovered(contents_at)) tooltip("Contents. Key: C");
  if (foot.has_contents) rounded_rect(canvas(), grown(contents_at, px(1)), 0, with_alpha(ink.bg0, foot.faded), 0, 0);
  if (hovered(what_if_at)) tooltip("Key: W");
  if (big_button(context, what_if_at, what_if)) press = FootPress::what_if;
  if (big_button(context, exit_at, exit)) press = FootPress::exit;
  for (const Rect& rect : {next_at, code_at, exit_at}) rounded_rect(canvas(), grown(rect, px(1)), 0, with_alpha(ink.bg0, foot.faded), 0, 0);
  between = {{exit_at.max.x + px(16), row.min.y}, {code_at.min.x - px(16), row.max.y}};
  return press;
}

FootPress draw_foot(Context& context, const Rect& area, const LessonLook& look, const FootLook& foot) {
  const bool phone = look.form == LessonForm::phone, lecture = look.form == LessonForm::lecture,
             small = look.form == LessonForm::small;
  canvas().AddRectFilled(area.min, area.max, lecture ? ink.bg0 : ink.bg1);
  draw_progress(area, look, foot);
  const std::string count = concat("Step ", foot.step + 1, " of ", foot.steps);
  const std::string note = foot.note.empty() ? count : foot.note;
  const float css = lecture ? 16.4f : 14;
  if (lecture) {
    const float height = px(look.sizes.next_height), top = std::round((area.min.y + px(4) + area.max.y - height) / 2);
    Rect rest;
    const FootPress pressed =
        draw_lecture_buttons(context, {{area.min.x + px(33), top}, {area.max.x - px(33), top + height}}, foot, look.sizes.next_words, rest);
    const Frame frame = frame_of(context, look);
    if (look.foot_legend.empty())
      elided_text({rest.min.x, rest.middle().y}, Font::regular, css, with_alpha(ink.text2, 1 - foot.faded), note, rest.width());
    else
      draw_legend_row(context.with(frame), rest, look.foot_legend, look.sizes.legend, Align::centre);
    context.semantics.add("lesson count", SemanticRole::text, note, "", rest);
    return pressed;
  }
  BigButton next{"lesson next", foot.next, nullptr, look.sizes.next_words, true};
  Rect place = place_next(area, look, next);
  const Rect contents{{area.max.x - px(16) - place.height(), place.min.y}, {area.max.x - px(16), place.max.y}};
  if (foot.has_contents) place.max.x = std::min(place.max.x, contents.min.x - px(8));
  FootPress press = FootPress::none;
  const float middle = place.middle().y;
  // Readers and the keyboard come to it first.
  if (big_button(context, place, next)) press = FootPress::next;
  const Rect back = phone ? Rect{{area.min.x + px(16), place.min.y}, {area.min.x + px(88), place.max.y}}
                          : beside(place, px(small ? 88 : 104), -px(small ? 8 : 12));
  if (big_button(context, back,
                 {"lesson back", foot.back, phone ? nullptr : icon::angle_left, phone ? 14.0f : 15.0f, false, foot.can_back}))
    press = FootPress::back;
  if (foot.has_contents && big_button(context, contents, {"lesson contents", "", icon::bars, 15, false, true, {}, "Contents"}))
    press = FootPress::contents;
  if (phone) {
    context.semantics.add("lesson count", SemanticRole::text, note, "", area.min, {area.max.x, area.min.y + px(8)});
    return press;
  }
  Rect last = place;
  if (!small) {
    const BigButton again{"lesson again", foot.again, icon::again, 15, false, foot.can_again};
    last = beside(place, std::max(px(104), width_of(again, 14)), px(12));
    if (big_button(context, last, again)) press = FootPress::again;
  }
  const float left = small ? last.max.x + px(20) : area.min.x + px(32);
  const float room = (!small ? back.min.x : foot.has_contents ? contents.min.x : area.max.x) - left - px(16);
  const SentenceStyle style{css, css * 1.3f, ink.text2, false, 0, Align::left};
  sentence(&canvas(), {left, middle - sentence(nullptr, {0, 0}, room, style, note) / 2}, room, style, note);
  context.semantics.add("lesson count", SemanticRole::text, note, "", {left, place.min.y},
                        {left + std::min(room, text_width(Font::regular, css, note)), place.max.y});
  if (foot.minutes_left < 0 || area.width() < px(1100)) return press;
  const std::string minutes =
      foot.minutes_left == 1 ? "About a minute left" : concat("About ", foot.minutes_left, " minutes left");
  text(canvas(), {foot.has_contents ? contents.min.x - px(16) : area.max.x - px(32), middle}, Align::right, Font::regular, css, ink.text2, minutes);
  return press;
}

}  // namespace paxoscope::ui
