#include "ui/views/common/verdict_chip.h"

#include <cmath>

#include "base/text.h"
#include "ui/kit/widgets.h"
#include "ui/views/common/progress_watch.h"

namespace paxoscope::ui {
namespace {

ImU32 progress_colour(const ProgressWatch& progress) {
  const ProgressReport* report = progress.report();
  if (report == nullptr) return ink.text2;
  if (report->needs_repair()) return ink.danger;
  return report->verdict == ProgressVerdict::available && !report->is_inconclusive ? ink.ok : ink.text;
}

}  // namespace

void draw_verdict_shape(const ProgressWatch& progress, ImVec2 centre, float css_radius) {
  const ImU32 colour = progress_colour(progress);
  if (progress.report() == nullptr)
    return dashed_circle(canvas(), centre, css_radius * scale(), colour, px(1.5f), px(3), px(3));
  draw_verdict_shape(progress.report()->verdict, centre, css_radius, colour);
}

void draw_verdict_shape(ProgressVerdict verdict, ImVec2 centre, float css_radius, ImU32 colour) {
  const float radius = css_radius * scale();
  const auto bar = [&](float x, float top, float bottom) {
    canvas().AddRectFilled({centre.x + radius * (x - 0.13f), centre.y + radius * top},
                           {centre.x + radius * (x + 0.13f), centre.y + radius * bottom}, ink.bg0);
  };
  switch (verdict) {
    case ProgressVerdict::available:
      return quorum_mark(canvas(), centre, css_radius, true);
    case ProgressVerdict::recovering:
      return clock_symbol(canvas(), centre, radius * 0.9f, colour);
    case ProgressVerdict::unstable:
      canvas().AddTriangleFilled({centre.x, centre.y - radius},
                                 {centre.x + radius * 1.1f, centre.y + radius * 0.9f},
                                 {centre.x - radius * 1.1f, centre.y + radius * 0.9f}, colour);
      bar(0, -0.35f, 0.3f);
      return bar(0, 0.45f, 0.7f);
    case ProgressVerdict::stuck:
      rounded_rect(canvas(), around(centre, radius * 0.9f, radius * 0.9f), radius * 0.3f, colour, 0, 0);
      bar(-0.3f, -0.45f, 0.45f);
      return bar(0.3f, -0.45f, 0.45f);
  }
}

void draw_verdict_chip(const ProgressWatch& progress, const Rect& rect, float css_size, bool lit) {
  const bool alarms = progress.report() != nullptr && progress.report()->needs_repair();
  rounded_rect(canvas(), rect, px(6),
               alarms ? mix(ink.bg0, ink.danger, 0.16f)
               : lit  ? ink.bg2
                      : 0,
               alarms ? ink.danger : ink.line2, px(1));
  const Font face = alarms ? Font::semibold : Font::regular;
  const float radius = css_size * 4 / 7, indent = px(css_size * 1.5f);
  const float width = indent + text_width(face, css_size, progress.word());
  if (width + px(8) > rect.width()) return draw_verdict_shape(progress, rect.middle(), radius);
  const float left = std::round(rect.middle().x - width / 2);
  draw_verdict_shape(progress, {left + px(radius), rect.middle().y}, radius);
  text({left + indent, rect.middle().y}, face, css_size, progress_colour(progress), progress.word());
}

void draw_part_number(ImVec2 centre, int number, float css_radius) {
  canvas().AddCircleFilled(centre, px(css_radius + 1.5f), ink.bg0);
  canvas().AddCircleFilled(centre, px(css_radius), ink.accent);
  text(canvas(), centre, Align::centre, Font::semibold, css_radius < 10 ? 11 : 13, ink.on_accent,
       concat(number));
}

}  // namespace paxoscope::ui
