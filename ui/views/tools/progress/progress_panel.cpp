#include "ui/views/tools/progress/progress_panel.h"

#include "base/text.h"
#include "ui/kit/scroll_column.h"
#include "ui/views/common/progress_watch.h"
#include "ui/views/common/verdict_chip.h"

namespace paxoscope::ui {
namespace {

/// Keeps each number of seconds on one line with its unit.
std::string with_bound_units(std::string words) {
  for (size_t at = 0; (at = words.find(" s.", at)) != std::string::npos;) words.replace(at, 1, "\u00a0");
  return words;
}

/// Returns the middle of the margin that holds the verdict's shape and the parts' numbers.
float progress_margin(const ScrollColumn& column) {
  return column.left() - px(20);
}

void draw_progress_text(ScrollColumn& column, std::string_view label, const ProgressPart& part,
                        float css_size) {
  const float top = column.y();
  column.paragraph(concat("**", part.headline, "**"), {css_size, css_size + 6, ink.text});
  column.paragraph(with_bound_units(part.detail), {});
  column.describe(label, part.text(), column.rows_since(top));
  column.space(8);
}

void draw_progress_fact(ScrollColumn& column, const char* label, const std::string& sentences) {
  if (sentences.empty()) return;
  const Rect row = column.paragraph(concat("**", label, ":** ", with_bound_units(sentences)), {.gap = 6});
  column.describe(label, sentences, row);
}

void draw_progress_part(Context& context, ScrollColumn& column, int number, const char* caption,
                        const ProgressPart& part) {
  if (part.headline.empty()) return;
  const Rect row = column.row(2 * px(phone() && !part.rule.empty() ? 22 : 10));
  const float middle = row.middle().y;
  draw_part_number({progress_margin(column), middle}, number, 10);
  text({row.min.x, middle}, Font::regular, 13, ink.text2, caption);
  if (!part.rule.empty()) {
    const std::string link = "Rule " + part.rule;
    const float width =
        text(canvas(), {row.max.x, middle}, Align::right, Font::regular, 13, ink.accent, link);
    const Rect rect{{row.max.x - width - px(4), row.min.y}, {row.max.x + px(4), row.max.y}};
    if (column.hot_area("progress rule " + part.headline, rect, link)) ask(context, cmd::OpenRule{part.rule});
  }
  draw_progress_text(column, caption, part, 14);
}

bool progress_button(ScrollColumn& column, const char* key, const BarButton& look) {
  Rect rect = column.row(px(phone() ? 44 : 30));
  rect.max.x = rect.min.x + bar_button_width(look);
  return column.button(key, rect, look);
}

void draw_progress_repair(Context& context, ScrollColumn& column, const Repair* repair) {
  if (repair == nullptr) {
    const char* status = context.frame.playing ? "Pause to look for a repair." : "Looking for a repair…";
    const Rect row = column.row(px(phone() ? 44 : 30));
    text({row.min.x, row.middle().y}, Font::regular, 13, ink.text2, status);
    column.describe("Repair", status, row);
    return column.space(8);
  }
  const std::vector<std::string>& names = context.frame.observation.names;
  const ProgressPart part = describe_repair(*repair, names);
  if (repair->actions.empty())
    return draw_progress_text(column, "Repair", {part.headline + ".", part.detail}, 13);
  BarButton look{.word = part.headline,
                 .icon = repair->actions.front().b != 0 ? icon::link : icon::again,
                 .label = part.headline,
                 .value = part.detail,
                 .bold = true};
  const bool is_long = bar_button_width(look) > column.width();
  if (is_long) look.word = "Repair";
  if (progress_button(column, "progress repair", look)) perform_together(context, repair->actions);
  column.space(4);
  column.paragraph(with_bound_units(is_long ? repair_sentences(*repair, names) : part.detail), {.gap = 8});
}

}  // namespace

void draw_progress_panel(Context& context, const Rect& area) {
  const ProgressWatch& progress = *context.frame.progress;
  ScrollColumn column(context, "progress", area, {.left = 46, .top = 10, .bottom = 0});
  draw_verdict_shape(progress, {progress_margin(column), column.y() + px(11)}, 9);
  if (progress.report() == nullptr)
    return draw_progress_text(column, "Verdict", {"Playing a trial run…"}, 16);
  const ProgressText& text = progress.text();
  draw_progress_text(column, "Verdict", {text.verdict.headline, text.verdict.caveat}, 16);
  draw_progress_fact(column, "So far", text.verdict.history);
  draw_progress_fact(column, "Next", text.verdict.forecast);
  draw_progress_fact(column, "Requests", text.verdict.requests);
  if (progress.report()->needs_repair()) draw_progress_repair(context, column, progress.repair());
  hairline(canvas(), {area.min.x, column.y()}, {area.max.x, column.y()}, ink.line);
  column.space(8);
  draw_progress_part(context, column, 1, "What the network allows", text.network);
  draw_progress_part(context, column, 2, "What the servers believe", text.beliefs);
  for (const ProgressPart& cause : text.causes)
    draw_progress_part(context, column, 3,
                       &cause == &text.causes.front() ? "Which rule keeps them there" : "Another rule",
                       cause);
  if (progress_button(column, "progress sweep", {.word = kStartSweep, .icon = icon::flask}))
    ask(context, cmd::StartSweep{});
  column.space(8);
  column.text(
      "A trial run plays a copy of this moment forward, without further faults. One copy is left alone, "
      "and each of the others gets one request at one server. Your run does not change.",
      {12, 17, ink.text2, 8}, "Method");
}

}  // namespace paxoscope::ui
