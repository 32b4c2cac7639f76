// Sizes and places of a lesson's parts.
#include <algorithm>
#include <cmath>

#include "ui/screens/lesson/look.h"

namespace paxoscope::ui {
namespace {

constexpr float of(float lecture_pixels) { return lecture_pixels * kLecture; }

const LessonSizes kWide = {36, 44, 20, 28,             42, 18,  //
                               30, {104, 38},        16, 13.5f, 34, 34,         //
                               14, 40,   64, 76, 18,       72, 48, 20};
const LessonSizes kSmall = {24, 32, 16, 22,            31, 15,  //
                                26, {58, 34},        13, 12, 28, 28,            //
                                13, 36,   44, 52, 16,      64, 40, 16};
const LessonSizes kPhone = {24, 32, 16, 22,            31, 14,  //
                                26, {58, 34},        13, 11.8f, 28, 28,         //
                                12, 40,   52, 60, 16,      100, 56, 20};
const LessonSizes kForLecture = {
    of(44), of(54), of(28), of(36), of(44.8f), of(24),  //
    of(52), {of(96), of(68)}, of(26), of(21.5f), of(48), of(58),                //
    of(22), of(64), of(108), of(120), of(32), of(68), of(48), of(24)};

const LessonSizes kCompactPhone = {22, 27, 16, 21,     31, 14,  //
                                26, {58, 34},        13, 11.8f, 28, 28,         //
                                12, 40,   44, 50, 14,      68, 48, 20};
const LessonSizes kCompactLecture = [] {
  LessonSizes sizes = kForLecture;
  sizes.title_line = 42;
  sizes.text = 22;
  sizes.text_line = 27;
  sizes.option_words = of(26);
  return sizes;
}();

/// Many servers leave their messages less room.
LessonSizes crowded(LessonSizes s, float share) {
  s.words = std::round(s.words * share);
  s.radius *= (1 + share) / 2;
  return s;
}
const LessonSizes kCrowded = crowded(kWide, 0.78f), kCrowdedLecture = crowded(kForLecture, 0.78f),
                  kCrowdedPhone = crowded(kPhone, 0.86f), kCrowdedLow = crowded(kWide, 0.86f);

float middle(float least, float room, float wanted) { return least + std::max(0.0f, (room - wanted) / 2); }

}  // namespace

const LessonSizes& sizes_of(LessonForm form, size_t servers) {
  const bool crowd = servers > 5;
  switch (form) {
    case LessonForm::small: return kSmall;
    case LessonForm::phone: return servers > 4 ? kCrowdedPhone : kPhone;
    case LessonForm::lecture: return crowd ? kCrowdedLecture : kForLecture;
    case LessonForm::low: return crowd ? kCrowded : servers > 4 ? kCrowdedLow : kWide;
    default: return crowd ? kCrowded : kWide;
  }
}

const LessonSizes& compact_sizes(LessonForm form) { return form == LessonForm::phone ? kCompactPhone : kCompactLecture; }

LessonForm form_of(float css_width, float css_height, bool lecture) {
  if (lecture) return LessonForm::lecture;
  if (css_width < 600) return LessonForm::phone;
  if (css_width < 900 || css_height < 560) return LessonForm::small;
  return css_height < 800 ? LessonForm::low : LessonForm::wide;
}

float lecture_scale(float width, float height) { return std::clamp(std::min(width / 1280, height / 720) / kLecture, 0.5f, 4.0f); }

Rect head_of(LessonForm form, const Rect& view) {
  const bool phone = form == LessonForm::phone, lecture = form == LessonForm::lecture, small = form == LessonForm::small;
  const float bar = px(lecture ? 0 : phone ? 56 : 48);
  const float above = phone ? 16 : small ? 10 : lecture ? of(20) : 20;
  const float margin = px(phone ? 16 : lecture ? of(40) : 48);
  const float width = std::min(view.width() - 2 * margin, px(lecture ? of(1200) : 1160));
  const float left = std::round((view.min.x + view.max.x - width) / 2);
  return {{left, view.min.y + bar + px(above)}, {left + width, view.max.y}};
}

LessonLayout lay_out_lesson(LessonForm form, const Rect& view, float head, size_t rows, float side) {
  const LessonSizes& s = sizes_of(form);
  const bool phone = form == LessonForm::phone, lecture = form == LessonForm::lecture;
  LessonLayout layout;
  const float width = view.width(), left = view.min.x;
  const bool low_phone = phone && view.height() < px(640);
  if (!lecture) layout.bar = {view.min, {view.max.x, view.min.y + px(phone ? 56 : 48)}};
  layout.foot = {{left, view.max.y - px(low_phone ? 72 : s.foot)}, view.max};
  layout.legend = {{left, layout.foot.min.y - px(s.legend_row)}, {view.max.x, layout.foot.min.y}};
  const float top = head + px(8), bottom = layout.legend.min.y;
  layout.stage = {{left, top}, {view.max.x, bottom}};

  const float table = px(s.header + s.pitch.y * static_cast<float>(rows) + s.count);
  if (phone || (lecture && width < view.height())) {
    const float below = side > 0 ? side : table;
    if (bottom - below - top < px(190) && side <= 0) return layout;
    layout.stage.max.y = bottom - below - px(4);
    Rect& part = side > 0 ? layout.side : layout.logs;
    part = {{left, bottom - below}, {view.max.x, bottom}};
    return layout;
  }
  if (form == LessonForm::wide) {
    // The cluster takes its space first, as long as the rows of the logs stay legible.
    const float logs = std::clamp(bottom - top - px(300), px(s.header + 26 * static_cast<float>(rows) + s.count), table);
    layout.stage.max.y = bottom - logs - px(4);
    layout.logs = {{left, bottom - logs}, {view.max.x, bottom}};
    if (side <= 0) return layout;
    const float split = left + std::round(width * 0.6f);
    layout.side = {{split, middle(top, layout.stage.height(), side)}, {view.max.x - px(48), layout.stage.max.y}};
    layout.stage.max.x = split - px(16);
    return layout;
  }
  if (form == LessonForm::small && side <= 0) return layout;
  const float split = left + std::round(width * 0.525f);
  Rect& part = side > 0 ? layout.side : layout.logs;
  const float wanted = side > 0 ? side : table;
  part = {{split, middle(top, bottom - top, wanted)}, {view.max.x - px(lecture ? of(40) : 32), bottom}};
  layout.stage.max.x = split;
  return layout;
}

}  // namespace paxoscope::ui
