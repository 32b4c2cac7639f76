#include "ui/views/tools/algorithm/algorithm_footer.h"

#include <algorithm>
#include <cmath>

#include "engine/debug/listings.h"
#include "engine/run/run.h"
#include "ui/kit/widgets.h"
#include "ui/views/common/debug_state.h"

namespace paxoscope::ui {
namespace {

constexpr float kFooterTextSize = 12, kFooterLine = 17;

/// Leads to the setting that the sentence describes or, if the protocol has none, to its differences.
void draw_footer_link(Context& context, const Rect& row) {
  const Run& run = *context.frame.run;
  const bool has_setting = has_textbook_mode(run.simulation().protocol().info());
  const char* label = has_setting ? "Change that in Setup" : "See the differences";
  const float width = text({row.min.x, row.middle().y}, Font::regular, 13, ink.accent, label);
  const Rect target{row.min, {row.min.x + width, row.max.y}};
  if (!hot_area(context, "algorithm footer link", target, label, "")) return;
  if (has_setting)
    ask(context, cmd::ShowPanel{PanelId::setup});
  else
    ask(context, cmd::OpenReference{run.options().protocol});
}

void draw_break_button(Context& context, const Rect& target) {
  const Frame& frame = context.frame;
  const bool breaking = frame.debug->breaks_rules(*frame.run);
  if (!button(context, "break a rule", target, ButtonStyle::outline, "Break a rule", "Break a rule", nullptr,
              true, breaking))
    return;
  frame.debug->choices.breaking = !breaking;
  context.animating = true;
}

/// Every line of the footer is taken from the listing, so a low panel names fewer optimizations.
size_t max_footer_names(const Rect& area) {
  return area.height() >= px(640) || phone() ? SIZE_MAX : 5;
}

struct FooterLayout {
  FooterLayout(const Run& run, const Rect& area)
      : sentence(conformance_sentence(run, max_footer_names(area))) {
    const float left = area.min.x + px(16), right = std::min(area.max.x - px(16), left + px(608));
    const float bottom = area.max.y - px(phone() ? 4 : 8), button_height = px(phone() ? 44 : 30);
    const float button_left = right - px(104), beside_width = button_left - left - px(8);
    // A short sentence stands beside the button, above its link. A longer one gets the whole width.
    const bool beside = !phone() && paragraph(nullptr, {}, beside_width, kFooterTextSize, kFooterLine, 0,
                                              sentence) <= px(2 * kFooterLine);
    const float width = beside ? beside_width : right - left;
    const float height = paragraph(nullptr, {}, width, kFooterTextSize, kFooterLine, 0, sentence);
    link = {{left, bottom - (beside ? px(20) : button_height)}, {button_left, bottom}};
    const float text_bottom = link.min.y - px(beside || phone() ? 0 : 4);
    text = {{left, text_bottom - height}, {left + width, text_bottom}};
    top = std::min(text.min.y, bottom - button_height) - px(phone() ? 4 : 8);
    const float button_top = std::round(beside ? (top + area.max.y - button_height) / 2 : link.min.y);
    button = {{button_left, button_top}, {right, button_top + button_height}};
  }

  std::string sentence;
  Rect text, link, button;
  float top = 0;
};

}  // namespace

float algorithm_footer_height(const Frame& frame, const Rect& area) {
  if (frame.task != nullptr) return 0;
  return area.max.y - FooterLayout(*frame.run, area).top;
}

void draw_algorithm_footer(Context& context, const Rect& area) {
  if (context.frame.task != nullptr) return;  // An assignment fixes the rules and the setup.
  const FooterLayout layout(*context.frame.run, area);
  hairline(canvas(), {area.min.x, layout.top}, {area.max.x, layout.top}, ink.line);
  if (!layout.sentence.empty()) {
    paragraph(&canvas(), layout.text.min, layout.text.width(), kFooterTextSize, kFooterLine, ink.text2,
              layout.sentence);
    const std::string whole = conformance_sentence(*context.frame.run, SIZE_MAX);
    if (whole != layout.sentence && hovered(layout.text)) tooltip(whole);
    context.semantics.add("conformance", SemanticRole::text, "Relation to the paper", whole, layout.text);
    draw_footer_link(context, layout.link);
  }
  draw_break_button(context, layout.button);
}

}  // namespace paxoscope::ui
