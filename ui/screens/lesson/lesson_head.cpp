#include "ui/screens/lesson/lesson_head.h"

#include <algorithm>
#include <cmath>

#include "base/text.h"
#include "engine/run/properties/log_ballots.h"
#include "ui/kit/widgets.h"
#include "ui/screens/lesson/lesson_words.h"
#include "ui/views/cluster/shop_view.h"

namespace paxoscope::ui {
namespace {

/// Returns the commands that the author has marked as code in a heading, which draws them as log entries.
std::vector<std::string_view> marked_commands(std::string_view heading) {
  std::vector<std::string_view> commands;
  for (size_t open = heading.find('`'); open != std::string_view::npos;) {
    const size_t close = heading.find('`', open + 1);
    if (close == std::string_view::npos) break;
    commands.push_back(heading.substr(open + 1, close - open - 1));
    open = heading.find('`', close + 1);
  }
  return commands;
}

/// Returns the colour of the newest entry with one of these commands, or a neutral one if no log holds any.
ImU32 command_colour(const LessonLook& look, const std::vector<std::string_view>& commands) {
  if (accepts_whole_logs(look.seen)) return ink.neutral.stroke;
  Epoch newest;
  for (const ServerView& server : look.seen.servers)
    for (const LogCell& cell : server.cells)
      if (cell.content == CellContent::command &&
          std::find(commands.begin(), commands.end(), cell.label) != commands.end())
        newest = std::max(newest, cell.epoch);
  return newest ? colours_of(newest, look.timeline).stroke : ink.neutral.stroke;
}

/// Returns the height that is kept for the text and values of any step, so that the picture stays where it
/// is. Small screens and lectures cannot spare the room for the longest step.
float reserved_text_height(const ShownLesson& lesson, const LessonLook& look, float width) {
  const LessonSizes& sizes = look.sizes;
  float height = px(sizes.text_line) * (look.form == LessonForm::phone ? 4.0f : 2.0f);
  if (!lesson.is_at_step() || (look.form != LessonForm::wide && look.form != LessonForm::low)) return height;
  if (uses_shop_view(lesson.play.scenario(), look.seen)) return height;  // It keeps its own place.
  for (const ScenarioStep& step : lesson.play.scenario().steps) {
    const std::vector<StepSubject>& subjects = step.picture.emphasis.subjects;
    const bool prints = std::any_of(subjects.begin(), subjects.end(),
                                    [](const StepSubject& one) { return !one.fields.empty(); });
    // This estimates the lines, because breaking every step's text in each frame would be slow.
    const float lines = text_width(Font::regular, sizes.text, spoken(step.text)) > 1.95f * width ? 3 : 2;
    height = std::max(height, px(sizes.text_line) * lines + (prints ? px(sizes.legend + 16) : 0));
  }
  return height;
}

/// Draws the chip that says what the student answered, and whether that was right.
void draw_judged_answer(Context& context, ImVec2 left_middle, const JudgedAnswer& answer, LessonForm form) {
  const bool right = answer.right;
  const std::string words = concat("You said: ", spoken(answer.words));
  const float css = form == LessonForm::lecture ? 20 : 14, half = px(css * 1.07f);
  const float width = text_width(Font::regular, css, words) + px(css * 3.2f);
  const Rect chip{{left_middle.x, left_middle.y - half}, {left_middle.x + width, left_middle.y + half}};
  rounded_rect(canvas(), chip, half, mix(ink.bg0, right ? ink.ok : ink.danger, 0.15f), 0, 0);
  const ImVec2 mark{chip.min.x + px(css * 1.2f), left_middle.y};
  if (right)
    quorum_mark(canvas(), mark, css * 0.57f, true);
  else
    cross(canvas(), mark, px(css * 0.3f), ink.danger, px(2));
  text({chip.min.x + px(css * 2.2f), left_middle.y}, Font::regular, css, ink.text, words);
  context.semantics.add("lesson verdict", SemanticRole::text, words, right ? "correct" : "incorrect", chip);
}

}  // namespace

float draw_lesson_values(Context* context, ImVec2 corner, float width, float text_size,
                         const std::string& values, bool stale) {
  const SentenceStyle style{text_size, text_size + 5, ink.body, false, 0, Align::centre, stale};
  const float padding = px(8), room = width - 2 * padding;
  const float height = sentence(nullptr, corner, room, style, values) + px(10);
  if (context == nullptr) return height;
  const std::string words = spoken(values);
  const float margin = std::round(std::max(0.0f, room - text_width(Font::semibold, text_size, words)) / 2);
  const Rect box{{corner.x + margin, corner.y + px(4)}, {corner.x + width - margin, corner.y + height}};
  rounded_rect(canvas(), box, px(6), mix(ink.bg0, ink.accent, 0.16f), 0, 0);
  sentence(&canvas(), {corner.x + padding, corner.y + px(7)}, room, style, values);
  context->semantics.add("lesson values", SemanticRole::text, words, "", box);
  return height;
}

float draw_lesson_head(Context& context, const Rect& head, const ShownLesson& lesson, const LessonLook& look,
                       Terms& terms) {
  const JudgedAnswer& answer = lesson.question.judged();
  const LessonSizes& s = look.sizes;
  const bool phone = look.form == LessonForm::phone, moving = lesson.playhead.moving();
  const Align align = phone ? Align::left : Align::centre;
  const Asked& asked = lesson.question.asked();
  // A compact look has no room for a question above its options, or for a box around the values.
  const bool compact = look.is_compact;
  const std::string heading =
      compact && asked.open && !asked.words.empty() ? asked.words : lesson_heading(lesson);
  std::string words = lesson_sentence(lesson);
  if (compact && !lesson.told.values.empty()) append_item(words, " ", lesson.told.values);
  SentenceStyle title{s.title, s.title_line, ink.text, true, command_colour(look, marked_commands(heading)),
                      align,   moving};
  SentenceStyle body{s.text, s.text_line, phone ? ink.body : ink.text2, false, 0, align, moving};
  // A question or a task can be several sentences long. As a heading it is set smaller, to leave room for the
  // picture.
  const float title_lines = lesson.is_at(LessonPlace::last_question) ? (phone ? 5.0f : 2.0f)
                            : compact                                ? (phone ? 1.7f : 1.0f)
                            : phone                                  ? 2.4f
                            : look.form == LessonForm::wide          ? 2.0f
                                                                     : 1.5f;
  title = fitted(title, head.width(), px(s.title_line) * title_lines + 1, heading);
  // The answer that was given stands beside the title where there is room, else below it.
  const bool said = !moving && !lesson.lecture && !answer.words.empty();
  const float chip =
      said ? text_width(Font::regular, 14, concat("You said: ", answer.words)) + px(14 * 3.2f + 18) : 0;
  const float one_line = text_width(Font::semibold, title.css_size, heading);
  const bool beside = said && !phone && one_line + chip < head.width();
  float y = head.min.y, title_right = head.max.x;
  if (beside) {
    title.align = Align::left;
    const float x = std::round(head.min.x + (head.width() - one_line - chip) / 2);
    y += sentence(&canvas(), {x, y}, head.width(), title, heading);
    title_right = x + one_line;
    draw_judged_answer(context, {x + one_line + px(18), head.min.y + px(title.css_line) / 2}, answer,
                       look.form);
  } else {
    y += sentence(&canvas(), {head.min.x, y}, head.width(), title, heading);
  }
  context.semantics.add("lesson title", SemanticRole::heading, spoken(heading), "", head.min,
                        {title_right, y});
  y += px(compact ? 2 : phone ? 4 : s.text * 0.4f);
  const float top = y;
  body = fitted(body, head.width(),
                compact ? head.max.y - top - px(said ? 36 : 0) : head.height() * (phone ? 0.22f : 0.19f),
                said && !answer.right ? concat(words, " ", answer.words, " ", answer.because) : words);
  if (constexpr float kMinText = 12; compact && body.css_size < kMinText) {
    body.css_line *= kMinText / body.css_size;
    body.css_size = kMinText;
  }
  // Short lines are read more easily, if there are not more than two.
  float column = std::min(head.width(), px(look.form == LessonForm::lecture ? 1000 : 900));
  if (sentence(nullptr, {0, 0}, column, body, words) > 2.5f * px(body.css_line)) column = head.width();
  const float left = phone ? head.min.x : std::round((head.min.x + head.max.x - column) / 2);
  terms.spots.clear();
  y += sentence(&canvas(), {left, y}, column, body, words, moving ? nullptr : &terms.spots);
  if (!words.empty())
    context.semantics.add("lesson text", SemanticRole::text, spoken(words), "", {head.min.x, top},
                          {head.max.x, y});
  if (!lesson.told.values.empty() && !compact)
    y +=
        draw_lesson_values(&context, {head.min.x, y}, head.width(), s.legend + 1, lesson.told.values, moving);
  if (lesson.is_at(LessonPlace::task) && !moving && !lesson.task.tools().stations.empty()) {
    const float row = px(s.text_line);
    draw_stations(context, {{head.min.x, y}, {head.max.x, y + row}}, look, lesson.task.tools(),
                  lesson.play.judged() == LessonPlay::Judged::reached);
    y += row;
  }
  if (said && !answer.right && !answer.because.empty()) {
    const std::string because = concat("**", answer.words, "?** ", answer.because);
    const float from = y;
    y += sentence(&canvas(), {head.min.x, y}, head.width(), body, because);
    context.semantics.add("lesson because", SemanticRole::text, spoken(because), "", {head.min.x, from},
                          {head.max.x, y});
  }
  if (said && !beside) {
    draw_judged_answer(context, {head.min.x, y + px(20)}, answer, look.form);
    y += px(36);
  }
  if (compact) return phone ? y : std::max(y, head.max.y);
  return std::max(y, top + reserved_text_height(lesson, look, head.width()));
}

}  // namespace paxoscope::ui
