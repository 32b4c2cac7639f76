#include "ui/screens/lecture/lecture_screen.h"

#include <algorithm>
#include <cmath>

#include "base/quantity.h"
#include "base/text.h"
#include "ui/chrome/blank_screen.h"
#include "ui/chrome/marks.h"
#include "ui/chrome/wrapped_text.h"
#include "ui/kit/bar_button.h"
#include "ui/screens/lecture/lecture_parts.h"
#include "ui/screens/lecture/part_row.h"

namespace paxoscope::ui {
namespace {

using LectureUse = cmd::UseLecture::Kind;

}  // namespace

void LectureScreen::reset() {
  editor_ = {};
  scroll_.to_top();
}

void LectureScreen::show(std::optional<size_t> part, bool presents) {
  slide_ = part;
  presents_ = presents;
}

float LectureScreen::presentation_scale() const {
  return presents_ ? scale_to_fill(shell_.view, {960, 540}) : 0;
}

void LectureScreen::take_clicker(Context& context, const LecturePlace& start) {
  if (shell_.searching || shell_.bar.menu != TopMenu::none) return;
  bool goes_on = key_pressed(ImGuiKey_PageDown) || (slide_ && key_pressed(ImGuiKey_RightArrow));
  for (const unsigned character : typed_shortcuts()) {
    goes_on |= slide_ && character == ' ';
    if (is_blanking_key(character, presents_)) blank_screen(memory_);
    if (!shell_.letter_keys) continue;
    if (character == 'c' || character == 'C') ask(context, cmd::UseLecture{LectureUse::contents});
    if (character == 'i' || character == 'I') ask(context, cmd::Share{ShareKind::qr_code});
  }
  if (slide_ && goes_on) ask(context, cmd::UseLecture{LectureUse::next});
  if (slide_ && (key_pressed(ImGuiKey_PageUp) || key_pressed(ImGuiKey_LeftArrow)))
    ask(context, cmd::UseLecture{LectureUse::previous});
  // One press too many after the last part must not begin the lecture again.
  const bool has_ended = presents_ && !open_.saved_place(shell_.lecture_places);
  if (!slide_ && goes_on && !has_ended)
    ask(context, cmd::UseLecture{LectureUse::present, start.part, start.step});
  if (!slide_ && has_ended && key_pressed(ImGuiKey_PageUp))
    ask(context, cmd::UseLecture{LectureUse::present, open_.lecture().parts.size() - 1, SIZE_MAX});
}

void LectureScreen::draw_page(Context& context, const Rect& area) {
  const std::optional<LecturePlace> saved = open_.saved_place(shell_.lecture_places);
  take_clicker(context, saved.value_or(LecturePlace()));
  if (slide_) return draw_slide(context, area, *slide_);
  Form form(context, scroll_, area, 860);
  const Lecture& lecture = open_.lecture();
  const bool is_editable = open_.is_own() && !presents_;
  form.title(lecture.title.empty() ? "Untitled lecture" : lecture.title);
  if (!presents_) {
    form.paragraph(
        concat("A lecture of ", quantity(lecture.parts.size(), "part"), " and about ",
               quantity(lecture_minutes(lecture), "minute"),
               phone() ? "." : ". A clicker or PageDown presents all of it, and C returns to this list."),
        ink.text2);
    draw_actions(context, form, saved);
  }
  if (is_editable) return editor_.draw(context, form, open_, shell_);
  for (size_t i = 0; i < open_.lecture().parts.size(); ++i)
    if (draw_part_row(context, form, form.row(part_row_height()), open_.lecture().parts[i], i,
                      saved && saved->part == i))
      ask(context, cmd::UseLecture{LectureUse::show, i});
  if (presents_ && form.action("Exit (Esc)")) presents_ = false;
}

void LectureScreen::draw_actions(Context& context, Form& form, const std::optional<LecturePlace>& saved) {
  const bool has_parts = !open_.lecture().parts.empty(), presents_first = open_.is_own() && !phone();
  const LecturePlace start = saved.value_or(LecturePlace());
  const auto offer_study = [&](ButtonStyle style) {
    if (form.action(saved ? concat("Continue in part ", start.part + 1) : "Start", style, has_parts))
      ask(context, cmd::UseLecture{LectureUse::show, start.part, start.step});
  };
  if (!presents_first) offer_study(ButtonStyle::primary);
  if (!phone() &&
      form.action("Present", presents_first ? ButtonStyle::primary : ButtonStyle::outline, has_parts))
    ask(context, cmd::UseLecture{LectureUse::present});
  if (presents_first && saved) offer_study(ButtonStyle::outline);
  if (form.action("Copy link", ButtonStyle::outline, has_parts))
    ask(context, cmd::Share{ShareKind::lesson_link, open_.text()});
  if (can_share(context, ShareKind::qr_code) && !phone() &&
      form.action("QR code", ButtonStyle::outline, has_parts))
    ask(context, cmd::Share{ShareKind::qr_code});
  if (form.action("Handout", ButtonStyle::outline, has_parts))
    ask(context, cmd::UseLecture{LectureUse::handout});
  if (const WorkLibrary::Entry* entry = shell_.work.find(open_.key())) {
    if (form.action("Save as a file")) shell_.share_work({&entry, 1}, open_.lecture().title);
  } else if (form.action("Copy to My work and change it")) {
    if (const Result<void> saved_copy = open_.edit(open_.lecture(), shell_.work, shell_.now_ms());
        !saved_copy)
      shell_.notice.show_error(saved_copy.error().text);
    context.animating = true;
  }
}

void LectureScreen::draw_slide(Context& context, const Rect& area, size_t position) {
  const Lecture& lecture = open_.lecture();
  const LecturePart& part = lecture.parts[position];
  const float width = std::min(area.width() - px(phone() ? 32 : 120), px(820)),
              left = std::round(area.middle().x - width / 2);
  const TextStyle title{Font::semibold, phone() ? 28.0f : 40.0f, phone() ? 36.0f : 50.0f, ink.text};
  const TextStyle words{Font::regular, phone() ? 16.0f : 22.0f, phone() ? 24.0f : 32.0f, ink.body};
  const float title_height = wrapped_text(nullptr, {}, width, title, part.title), gap = px(30);
  const float height = title_height + gap + wrapped_text(nullptr, {}, width, words, part.remark);
  const float top = std::round(std::max(area.min.y + px(12), area.middle().y - px(28) - height / 2));
  wrapped_text(&canvas(), {left, top}, width, title, part.title);
  canvas().AddRectFilled({left, top + title_height + px(10)}, {left + px(64), top + title_height + px(14)},
                         ink.accent);
  wrapped_text(&canvas(), {left, top + title_height + gap}, width, words, part.remark);
  context.semantics.add("slide", SemanticRole::heading, part.title, part.remark, {left, top},
                        {left + width, top + height});

  const float bottom = area.max.y - px(16), margin = px(phone() ? 16 : 24);
  Rect row{{area.min.x + margin, bottom - control_height()}, {area.max.x - margin, bottom}};
  const auto offer = [&](const BarButton& look, LectureUse use, bool is_right) {
    const float button_width = std::max(bar_button_width(look), px(72));
    const float x = is_right ? row.max.x - button_width : row.min.x;
    (is_right ? row.max.x : row.min.x) = is_right ? x - px(8) : x + button_width + px(8);
    if (bar_button(context, look.word, {{x, row.min.y}, {x + button_width, row.max.y}}, look))
      ask(context, cmd::UseLecture{use});
  };
  offer({.word = "Next", .style = ButtonStyle::primary}, LectureUse::next, true);
  offer({.word = "Back", .enabled = position > 0}, LectureUse::previous, true);
  offer({.word = "Contents"}, LectureUse::contents, false);
  if (!phone())
    elided_text({row.min.x + px(8), row.middle().y}, Font::regular, 13, ink.text2,
                concat(lecture.title, " · part ", position + 1, " of ", lecture.parts.size()),
                row.width() - px(16));
}

}  // namespace paxoscope::ui
