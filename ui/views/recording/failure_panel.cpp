#include "ui/views/recording/failure_panel.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <string>
#include <utility>

#include "base/text.h"
#include "engine/recording/recording.h"
#include "trace/text_pool.h"
#include "ui/kit/scroll_column.h"
#include "ui/views/recording/message_fields.h"
#include "ui/views/recording/tested_frame.h"
#include "ui/views/recording/verbatim_text.h"
#include "view/describe_text.h"

namespace paxoscope::ui {
namespace {

constexpr float kFailureFooter = 40;
constexpr char kKnownBugLink[] = "The same bug in our Raft";

/// Draws the link to our own Raft up to `right_middle`, and returns its left edge.
float draw_known_bug_link(Context& context, ImVec2 right_middle, const TestedRun& test) {
  const float left = right_middle.x - std::ceil(text_width(Font::regular, 13, kKnownBugLink)),
              half = px(phone() ? 22 : 14);
  const Rect rect{{left - px(4), right_middle.y - half}, {right_middle.x + px(4), right_middle.y + half}};
  text({left, right_middle.y}, Font::regular, 13, hovered(rect) ? ink.text : ink.accent, kKnownBugLink);
  if (hot_area(context, kKnownBugLink, rect, kKnownBugLink, ""))
    ask(context, cmd::ShowKnownBug{test.switch_id});
  return left;
}

std::string failed_check_text(const TestedRun& test) {
  return test.outcome == TestedRun::Outcome::violated && !test.check_name.empty()
             ? "Failed check: " + test.check_name
             : "";
}

/// `aside` stands at the right, or on a line of its own if it is too long for that.
void draw_heading_with_aside(ScrollColumn& column, std::string_view title, std::string_view aside) {
  const Rect room = column.heading(title, aside);
  if (text_width(Font::mono, 12, aside) <= room.width() - px(12))
    text(canvas(), {room.max.x, room.middle().y}, Align::right, Font::mono, 12, ink.text2, aside);
  else
    elided_text({column.left(), column.row(px(18)).min.y + px(4)}, Font::mono, 12, ink.text2, aside,
                column.width());
}

void draw_failure_section(ScrollColumn& column, std::string_view title, std::string_view words) {
  if (words.empty()) return;
  column.heading(title);
  column.text(words, {.line_height = 19, .gap = 4});
}

void draw_failure_code(ScrollColumn& column, std::string_view label, std::span<const std::string> content) {
  std::vector<std::string_view> lines;
  std::string spoken;
  for (const std::string& line : content) {
    for (const std::string_view piece : verbatim_lines(line, verbatim_columns(column.width() - px(24))))
      lines.push_back(piece);
    append_item(spoken, "; ", line);
  }
  const Rect block = column.row(px(kVerbatimLine) * static_cast<float>(lines.size()) + px(16));
  column.space(4);
  rounded_rect(canvas(), block, px(6), ink.bg0, 0, 0);
  draw_verbatim({block.min.x + px(12), block.min.y + px(8)}, lines, ink.text);
  column.describe(label, spoken, block);
}

/// Draws the two states side by side, and highlights the rows that differ.
void draw_failure_states(ScrollColumn& column, const TestedRun& test) {
  if (test.states.empty()) return;
  column.heading("The two states");
  const auto& headings = test.states.front();
  const float width = std::floor(column.width() / 3);
  for (const auto& row : test.states) {
    const bool is_heading = &row == &headings, differs = !is_heading && row[1] != row[2];
    std::vector<std::string_view> cells[3];
    size_t lines = 0;
    for (size_t i = 0; i < 3; ++i) {
      cells[i] = verbatim_lines(row[i], verbatim_columns(width - px(12)));
      lines = std::max(lines, cells[i].size());
    }
    const Rect rect = column.row(px(kVerbatimLine) * static_cast<float>(lines) + px(6));
    rounded_rect(canvas(), rect, 0, differs ? mix(ink.bg0, ink.danger, 0.16f) : ink.bg0, 0, 0);
    for (size_t i = 0; i < 3; ++i)
      draw_verbatim({rect.min.x + px(6) + width * static_cast<float>(i), rect.min.y + px(3)}, cells[i],
                    is_heading || i == 0 ? ink.text2 : ink.text);
    if (!is_heading)
      column.describe(row[0], concat(headings[1], ": ", row[1], "; ", headings[2], ": ", row[2]), rect);
  }
}

/// A phone's top bar has no room for the verdict or its buttons.
void draw_failure_verdict(Context& context, ScrollColumn& column, const TestedRun& test) {
  const float size = phone() ? 16 : 14;
  column.space(8);
  column.text(test.verdict, {size, size + 6, ink.text});
  if (!phone()) return;
  column.space(10);
  const bool lesson = has_lesson(test), replay = !test.replay_command.empty();
  const auto press = [&](const Rect& rect, const BarButton& look) {
    return column.button(look.word, rect, look);
  };
  const Rect row = column.row(px(lesson || replay ? 44 : 0));
  const float split = std::round(row.middle().x);
  if (lesson && press({row.min, {replay ? split - px(4) : row.max.x, row.max.y}},
                      {.word = "See the lesson", .icon = icon::book, .style = ButtonStyle::primary}))
    ask(context, cmd::LoadScenario{test.lesson});
  if (replay && press({{lesson ? split + px(4) : row.min.x, row.min.y}, row.max}, {.word = "Replay command"}))
    ask(context, cmd::Share{ShareKind::command_line, test.replay_command});
  column.space(4);
  if (press(column.row(px(44)), {.word = kOwnCodeGuide, .icon = icon::external, .style = ButtonStyle::plain}))
    ask(context, cmd::Share{ShareKind::manual, "own-code"});
}

Rect draw_failure_step(Context& context, ScrollColumn& column, const TestedRun& test, size_t position) {
  const StoryEvent& step = test.story[position];
  const std::string time = time_label(context.frame.timeline.event_times_us[step.event]);
  const std::string title = concat("**", traces::without_markup(step.title), " **"),
                    detail = traces::without_markup(step.detail);
  const float x = column.left() + px(42), right = column.right() - px(10);
  const float title_width = right - x - text_width(Font::mono, 11, time) - px(8);
  const float title_height = paragraph(nullptr, {}, title_width, 14, 19, 0, title);
  const Rect card = column.row(title_height + paragraph(nullptr, {}, right - x, 13, 18, 0, detail) +
                               px(detail.empty() ? 26 : 14));
  column.space(6);
  const bool current = step.event == context.frame.observation.event.number;
  rounded_rect(canvas(), card, px(6),
               current         ? mix(ink.bg2, ink.accent, 0.14f)
               : hovered(card) ? ink.bg3
                               : ink.bg2,
               current ? ink.accent : 0, line_width(1.5f));
  draw_story_number({card.min.x + px(21), std::round(card.middle().y)}, px(11), position + 1,
                    step.event == test.event);
  const float top = card.min.y + px(detail.empty() ? 13 : 7);
  paragraph(&canvas(), {x, top}, title_width, 14, 19, ink.text, title);
  text(canvas(), {right, top + px(10)}, Align::right, Font::mono, 11, ink.text2, time);
  paragraph(&canvas(), {x, top + title_height}, right - x, 13, 18, ink.body, detail);
  if (column.hot_area(concat("story ", position + 1), card, concat("Step ", position + 1, ": ", step.title),
                      concat(time, step.detail.empty() ? "" : ". ", step.detail), SemanticRole::button,
                      current)) {
    ask(context, cmd::SeekEvent{step.event});
    ask(context, cmd::ShowStage{});
  }
  return card;
}

void draw_failure_story(Context& context, ScrollColumn& column, const TestedRun& test) {
  if (test.story.empty()) return;
  column.heading("How it happened");
  const uint64_t now = context.frame.observation.event.number;
  const auto before = std::exchange(context.memory.of<std::optional<uint64_t>>("failure playhead"), now);
  for (size_t i = 0; i < test.story.size(); ++i) {
    const Rect card = draw_failure_step(context, column, test, i);
    if (test.story[i].event == now && before && *before != now && !phone()) column.reveal(card);
  }
}

/// Shows the message of the story's current event, and otherwise the offending one.
void draw_failure_message(const Frame& frame, ScrollColumn& column, const TestedRun& test) {
  const uint64_t id = story_message(frame) != 0 ? story_message(frame) : test.message;
  const ArrowRecord* arrow = frame.timeline.arrow(id);
  const MessageContents contents = frame.recording->contents(id);
  if (arrow == nullptr || contents.fields.empty()) return;
  const char* noun = arrow->traits.is_reply() ? "reply" : "message";
  draw_heading_with_aside(
      column,
      concat("The ", arrow->held ? "late " : "", noun, " from ", server_name(frame.observation, arrow->from),
             " to ", server_name(frame.observation, arrow->to)),
      contents.method.empty() ? arrow->name : contents.method);
  draw_message_fields(column, contents.fields,
                      id == test.message ? std::span(test.remarks) : std::span<const MessageRemark>());
  column.space(4);
}

void draw_failure_footer(Context& context, ScrollColumn& column, const TestedRun& test) {
  column.space(10);
  if (const std::string check = failed_check_text(test); !check.empty())
    column.text(check, {13, 19, ink.text2});
  if (!has_known_bug(test)) return;
  const Rect row = column.row(px(phone() ? 44 : 28));
  column.follow_focus(kKnownBugLink, row);
  draw_known_bug_link(
      context, {row.min.x + std::ceil(text_width(Font::regular, 13, kKnownBugLink)), row.middle().y}, test);
}

void draw_failure_column(Context& context, const Rect& area, const TestedRun& test, bool with_footer) {
  ScrollColumn column(context, "failure", area, {.top = 4, .above_heading = 7, .below_heading = 5});
  if (phone() || !TestViewOptions::of(context.memory).verdict_in_bar)
    draw_failure_verdict(context, column, test);
  draw_failure_states(column, test);
  draw_failure_story(context, column, test);
  draw_failure_section(column, "Where to look", test.advice);
  if (!test.stack.empty()) {
    draw_heading_with_aside(column, "Stack", test.location);
    draw_failure_code(column, "Stack", test.stack);
  } else if (!test.location.empty()) {
    column.heading("Where");
    draw_failure_code(column, "Stack", {&test.location, 1});
  }
  draw_failure_message(context.frame, column, test);
  draw_failure_section(column, "The rule", test.rule);
  if (!test.provenance.empty())
    draw_failure_section(
        column, "The whole run",
        concat(capital(test.provenance), ". The story shows only the events that explain the failure."));
  if (!test.replay_command.empty()) {
    column.heading("After a fix, run it again");
    draw_failure_code(column, "Command", {&test.replay_command, 1});
  }
  if (with_footer) draw_failure_footer(context, column, test);
}

void draw_pinned_footer(Context& context, const Rect& row, const TestedRun& test) {
  hairline(canvas(), row.min, {row.max.x, row.min.y}, ink.line);
  const float left = row.min.x + px(16), middle = row.middle().y;
  float right = row.max.x - px(16);
  if (has_known_bug(test)) right = draw_known_bug_link(context, {right, middle}, test) - px(8);
  const std::string whole = failed_check_text(test);
  if (whole.empty()) return;
  const bool fits = text_width(Font::regular, 12, whole) <= right - left;
  elided_text({left, middle}, Font::regular, 12, ink.text2, fits ? whole : test.check_name, right - left);
  context.semantics.add("failed check", SemanticRole::text, whole, "",
                        Rect{{left, row.min.y}, {right, row.max.y}});
}

}  // namespace

void draw_failure_panel(Context& context, const Rect& area) {
  const TestedRun& test = *failed_run(context.frame);
  const bool pinned =
      !phone() && area.height() >= px(360) && (has_known_bug(test) || !failed_check_text(test).empty());
  const Rect column{area.min, {area.max.x, area.max.y - px(pinned ? kFailureFooter : 0)}};
  draw_failure_column(context, column, test, !pinned);
  if (pinned) draw_pinned_footer(context, {{area.min.x, column.max.y}, area.max}, test);
}

}  // namespace paxoscope::ui
