#include "ui/screens/slide/slide.h"

#include <cfloat>
#include <cmath>
#include <utility>

#include "base/text.h"
#include "ui/kit/svg/svg_canvas.h"
#include "ui/kit/widgets.h"
#include "ui/screens/lesson/look.h"
#include "ui/views/figures/figure.h"
#include "ui/views/timeline/timeline.h"
#include "ui/views/tools/algorithm/code_listing.h"

namespace paxoscope::ui {
namespace {

/// Draws the title and the caption at the top of `area`, and returns where they end.
float draw_slide_heading(const Slide& slide, const std::string& title, const Rect& area, float zoom) {
  const float title_size = fitting_size(Font::semibold, 22 * zoom, 13 * zoom, title, area.width());
  text({area.min.x, area.min.y + px(16 * zoom)}, Font::semibold, title_size, ink.text, title, area.width());
  const float top = area.min.y + px(34 * zoom),
              height = px(20 * zoom) * static_cast<float>(slide.caption_lines);
  const SentenceStyle style{
      .css_size = 15 * zoom, .css_line = 20 * zoom, .colour = ink.body, .align = Align::left};
  canvas().PushClipRect({0, top}, {px(slide.width), top + height + px(2)}, true);
  sentence(&canvas(), {area.min.x, top}, area.width(), fitted(style, area.width(), height, slide.caption),
           slide.caption);
  canvas().PopClipRect();
  return top + height + px(4 * zoom);
}

}  // namespace

SlideEnvironment::SlideEnvironment(ThemeName theme)
    : theme_(ink.name),
      phone_(phone()),
      pointer_(std::exchange(ImGui::GetIO().MousePos, {-FLT_MAX, -FLT_MAX})) {
  use_theme(theme);
  use_phone(false);
  if (theme == ThemeName::light) ink.bg0 = ink.bg1;  // Pure white blends into a white slide.
}

SlideEnvironment::~SlideEnvironment() {
  use_theme(theme_);
  use_phone(phone_);
  ImGui::GetIO().MousePos = pointer_;
}

std::string protocol_on_slide(const Frame& frame) {
  const std::string disabled = disabled_rule_name(frame.run);
  return concat(protocol_name(frame.observation.protocol), disabled.empty() ? "" : " without ", disabled);
}

std::string slide_svg(const Frame& frame, const Slide& slide, const SlideStyle& style) {
  const SlideEnvironment environment(style.theme);
  SvgCanvas svg;
  const CanvasRedirect redirect(svg);
  DetachedState detached;
  Context context = detached.context(frame);

  const float zoom = slide.width / 800, small_size = std::round(11 * zoom);
  const Rect whole{{0, 0}, {slide.width * scale(), slide.width * 9 / 16 * scale()}};
  Rect area{{px(20 * zoom), px(10 * zoom)}, {whole.max.x - px(20 * zoom), whole.max.y - px(30 * zoom)}};
  const std::string title = style.title.value_or(slide.title);
  if (style.captions) area.min.y = draw_slide_heading(slide, title, area, zoom);
  const SymbolSet symbols = slide.draw(context, area);

  Rect foot{{area.min.x, area.max.y}, {area.max.x, whole.max.y}};
  text(canvas(), {foot.max.x, foot.middle().y}, Align::right, Font::regular, small_size, ink.text2,
       slide.footnote);
  foot.max.x -= text_width(Font::regular, small_size, slide.footnote) + px(16);
  if (symbols.bits != 0)
    draw_legend_row(context, foot, legend_items(symbols, frame), small_size, Align::left);
  return svg.document(whole, ink.bg0, title, spoken(slide.caption));
}

}  // namespace paxoscope::ui
