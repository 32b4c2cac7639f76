// The summary that ends a lesson.
#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "ui/kit/widgets.h"
#include "ui/screens/lesson/parts.h"

namespace paxoscope::ui {
namespace {

/// The card's measurements for one type size, in device pixels.
struct SummaryLayout {
  SentenceStyle style;
  float padding;
  float indent;
  float gap;
  float text_width;
  float height;
};

SummaryLayout lay_out_summary(float width, float css_size, const std::vector<std::string>& lines) {
  SummaryLayout layout{};
  layout.style = {css_size, css_size * 1.35f, ink.text, false, 0, Align::left};
  layout.padding = px(css_size * 0.9f);
  layout.indent = px(css_size);
  layout.gap = px(css_size * 0.45f);
  layout.text_width = width - 2 * layout.padding - layout.indent;
  layout.height = 2 * layout.padding + px(layout.style.css_line);
  for (const std::string& line : lines)
    layout.height += layout.gap + sentence(nullptr, {0, 0}, layout.text_width, layout.style, line);
  return layout;
}

}  // namespace

void draw_lesson_summary(Context& context, const Rect& area, const LessonLook& look,
                         const std::vector<std::string>& lines) {
  constexpr float kMinCssSize = 12;
  SummaryLayout layout = lay_out_summary(area.width(), look.sizes.text, lines);
  while (layout.height > area.height() && layout.style.css_size > kMinCssSize)
    layout = lay_out_summary(area.width(), layout.style.css_size - 1, lines);

  const float top = std::round(area.min.y + std::max(0.0f, (area.height() - layout.height) / 2));
  rounded_rect(canvas(), {area.min.x, top}, {area.max.x, top + layout.height}, px(10), ink.bg1, ink.line,
               px(1));
  const float left = area.min.x + layout.padding, right = area.max.x - layout.padding;
  const float line_height = px(layout.style.css_line);
  float y = top + layout.padding;
  sentence(&canvas(), {left, y}, right - left, layout.style, "**Summary**");
  context.semantics.add("lesson summary", SemanticRole::heading, "Summary", "", {left, y},
                        {right, y + line_height});
  y += line_height;
  for (size_t i = 0; i < lines.size(); ++i) {
    y += layout.gap;
    canvas().AddCircleFilled({left + layout.indent / 4, y + line_height / 2}, layout.indent / 6, ink.accent);
    const float height =
        sentence(&canvas(), {left + layout.indent, y}, layout.text_width, layout.style, lines[i]);
    context.semantics.add(concat("lesson summary ", i), SemanticRole::text, spoken(lines[i]), "", {left, y},
                          {right, y + height});
    y += height;
  }
}

}  // namespace paxoscope::ui
