#include "ui/views/tools/progress/progress_panel.h"

#include <cmath>

#include "base/text.h"
#include "ui/kit/bar_button.h"
#include "ui/kit/scroll.h"
#include "ui/views/common/progress_watch.h"
#include "ui/views/common/verdict_chip.h"

namespace paxoscope::ui {
namespace {

/// Keeps each number of seconds on one line with its unit.
std::string with_bound_units(std::string words) {
  for (size_t at = 0; (at = words.find(" s.", at)) != std::string::npos;) words.replace(at, 1, "\u00a0");
  return words;
}

/// Draws the tool's content from the top down.
class ProgressPage {
 public:
  ProgressPage(Context& context, Scroll& scroll)
      : context_(context),
        progress_(*context.frame.progress),
        scroll_(scroll),
        margin_(scroll.area().min.x + px(26)),
        left_(scroll.area().min.x + px(46)),
        right_(scroll.area().max.x - px(16)),
        y_(scroll.top() + px(10)) {}

  /// Returns the content's height.
  float draw() {
    draw_verdict_shape(progress_, {margin_, y_ + px(11)}, 9);
    if (progress_.report() == nullptr) {
      draw_text("Verdict", {"Playing a trial run…"}, 16);
      return y_ - scroll_.top();
    }
    const ProgressText& text = progress_.text();
    draw_text("Verdict", {text.verdict.headline, text.verdict.caveat}, 16);
    draw_fact("So far", text.verdict.history);
    draw_fact("Next", text.verdict.forecast);
    draw_fact("Requests", text.verdict.requests);
    if (progress_.report()->needs_repair()) draw_repair();
    hairline(canvas(), {scroll_.area().min.x, y_}, {scroll_.area().max.x, y_}, ink.line);
    y_ += px(8);
    draw_part(1, "What the network allows", text.network);
    draw_part(2, "What the servers believe", text.beliefs);
    for (const ProgressPart& cause : text.causes)
      draw_part(3, &cause == &text.causes.front() ? "Which rule keeps them there" : "Another rule", cause);
    draw_sweep_button();
    constexpr char kTrialRun[] =
        "A trial run plays a copy of this moment forward, without further faults. One copy is left alone, "
        "and each of the others gets one request at one server. Your run does not change.";
    const float top = y_;
    y_ += paragraph(&canvas(), {left_, y_}, right_ - left_, 12, 17, ink.text2, kTrialRun) + px(8);
    context_.semantics.add("progress method", SemanticRole::text, "Method", kTrialRun,
                           scroll_.clipped({{left_, top}, {right_, y_}}));
    return y_ - scroll_.top();
  }

 private:
  void draw_text(const std::string& label, const ProgressPart& part, float css_size) {
    const float top = y_, width = right_ - left_;
    y_ += paragraph(&canvas(), {left_, y_}, width, css_size, css_size + 6, ink.text,
                    concat("**", part.headline, "**"));
    if (!part.detail.empty())
      y_ += paragraph(&canvas(), {left_, y_}, width, 13, 18, ink.body, with_bound_units(part.detail));
    context_.semantics.add(concat("progress ", label, part.headline), SemanticRole::text, label, part.text(),
                           scroll_.clipped({{left_, top}, {right_, y_}}));
    y_ += px(8);
  }

  void draw_fact(const char* label, const std::string& sentences) {
    if (sentences.empty()) return;
    const float top = y_;
    y_ += paragraph(&canvas(), {left_, y_}, right_ - left_, 13, 18, ink.body,
                    concat("**", label, ":** ", with_bound_units(sentences)));
    context_.semantics.add(concat("progress ", label), SemanticRole::text, label, sentences,
                           scroll_.clipped({{left_, top}, {right_, y_}}));
    y_ += px(6);
  }

  void draw_part(int number, const std::string& caption, const ProgressPart& part) {
    if (part.headline.empty()) return;
    const float half = px(phone() && !part.rule.empty() ? 22 : 10), middle = y_ + half;
    draw_part_number({margin_, middle}, number, 10);
    text({left_, middle}, Font::regular, 13, ink.text2, caption);
    if (!part.rule.empty()) {
      const std::string link = "Rule " + part.rule;
      const float width = text(canvas(), {right_, middle}, Align::right, Font::regular, 13, ink.accent, link);
      const Rect rect{{right_ - width - px(4), middle - half}, {right_ + px(4), middle + half}};
      const std::string key = concat("progress rule ", part.headline);
      reveal_if_focused(key, rect);
      if (hot_area(context_, key, scroll_.clipped(rect), link, "")) ask(context_, cmd::OpenRule{part.rule});
    }
    y_ = middle + half;
    draw_text(caption, part, 14);
  }

  void draw_repair() {
    const Repair* repair = progress_.repair();
    const float height = px(phone() ? 44 : 30);
    if (repair == nullptr) {
      const char* status = context_.frame.playing ? "Pause to look for a repair." : "Looking for a repair…";
      text({left_, y_ + height / 2}, Font::regular, 13, ink.text2, status);
      context_.semantics.add("progress repair", SemanticRole::text, "Repair", status,
                             scroll_.clipped({{left_, y_}, {right_, y_ + height}}));
      y_ += height + px(8);
      return;
    }
    const ProgressPart part = describe_repair(*repair, context_.frame.observation.names);
    if (repair->actions.empty()) return draw_text("Repair", {part.headline + ".", part.detail}, 13);
    BarButton look{.word = part.headline,
                   .icon = repair->actions.front().b != 0 ? icon::link : icon::again,
                   .label = part.headline,
                   .value = part.detail,
                   .bold = true};
    const bool is_long = bar_button_width(look) > right_ - left_;
    if (is_long) look.word = "Repair";
    const Rect button{{left_, y_}, {left_ + bar_button_width(look), y_ + height}};
    reveal_if_focused("progress repair", button);
    if (bar_button(context_, "progress repair", button, look)) perform_together(context_, repair->actions);
    y_ = button.max.y + px(4);
    y_ += paragraph(&canvas(), {left_, y_}, right_ - left_, 13, 18, ink.body,
                    with_bound_units(is_long ? repair_sentences(*repair, context_.frame.observation.names)
                                             : part.detail)) +
          px(8);
  }

  void draw_sweep_button() {
    const BarButton look{.word = kStartSweep, .icon = icon::flask};
    const Rect button{{left_, y_}, {left_ + bar_button_width(look), y_ + px(phone() ? 44 : 30)}};
    reveal_if_focused("progress sweep", button);
    if (bar_button(context_, "progress sweep", button, look)) ask(context_, cmd::StartSweep{});
    y_ = button.max.y + px(8);
  }

  void reveal_if_focused(std::string_view key, const Rect& rect) {
    if (context_.semantics.focused(key) && scroll_.clipped(rect).height() < rect.height())
      scroll_.reveal(context_, rect.min.y, rect.max.y);
  }

  Context& context_;
  const ProgressWatch& progress_;
  Scroll& scroll_;
  float margin_;  ///< The middle of the column of shapes and numbers.
  float left_;
  float right_;
  float y_;
};

}  // namespace

void draw_progress_panel(Context& context, const Rect& area) {
  auto& scroll = context.memory.of<Scroll>("progress");
  scroll.begin(context, area);
  const Within within(context, area);
  scroll.end(ProgressPage(context, scroll).draw());
}

}  // namespace paxoscope::ui
