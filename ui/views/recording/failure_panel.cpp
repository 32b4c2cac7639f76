#include "ui/views/recording/failure_panel.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <utility>

#include "base/text.h"
#include "engine/recording/recording.h"
#include "trace/text_pool.h"
#include "ui/kit/bar_button.h"
#include "ui/kit/scroll.h"
#include "ui/views/recording/message_fields.h"
#include "ui/views/recording/tested_frame.h"
#include "ui/views/recording/verbatim_text.h"
#include "view/describe_text.h"

namespace paxoscope::ui {
namespace {

constexpr float kFailureFooter = 40;
constexpr char kKnownBugLink[] = "The same bug in our Raft";

struct FailurePanelState {
  Scroll scroll;
  uint64_t event = UINT64_MAX;  ///< The playhead's event in the last frame.
  std::string focused_key;
};

/// Draws the link to our own Raft up to `right_middle`, and returns its left edge.
float draw_known_bug_link(Context& context, ImVec2 right_middle, const TestedRun& test,
                          const Scroll* scroll) {
  const float left = right_middle.x - std::ceil(text_width(Font::regular, 13, kKnownBugLink)),
              half = px(phone() ? 22 : 14);
  Rect rect{{left - px(4), right_middle.y - half}, {right_middle.x + px(4), right_middle.y + half}};
  if (scroll != nullptr) rect = scroll->clipped(rect);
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

/// Lays out the tool's sections from top to bottom.
class FailureColumn {
 public:
  FailureColumn(Context& context, FailurePanelState& state, const TestedRun& test)
      : context_(context),
        state_(state),
        scroll_(state.scroll),
        test_(test),
        left_(scroll_.area().min.x + px(16)),
        right_(scroll_.area().max.x - px(16)),
        y_(scroll_.top() + px(4)) {}

  /// Returns the height of the content.
  float draw(bool with_footer) {
    if (phone() || !TestViewOptions::of(context_.memory).verdict_in_bar) draw_verdict();
    draw_story();
    section("Where to look", test_.advice);
    if (!test_.stack.empty() || !test_.location.empty()) {
      heading(test_.stack.empty() ? "Where" : "Stack", test_.stack.empty() ? "" : test_.location, Font::mono);
      code_block("Stack", test_.stack.empty() ? std::vector{test_.location} : test_.stack);
    }
    draw_message();
    section("The rule", test_.rule);
    if (!test_.provenance.empty())
      section("The whole run", concat(capital(test_.provenance),
                                      ". The story shows only the events that explain the failure."));
    if (!test_.replay_command.empty()) {
      heading("After a fix, run it again", "", Font::regular);
      code_block("Command", {test_.replay_command});
    }
    if (with_footer) draw_footer();
    return y_ + px(12) - scroll_.top();
  }

 private:
  Rect take(float height) {
    const float top = std::exchange(y_, y_ + height);
    return {{left_, top}, {right_, y_}};
  }

  void reveal_on_focus(const std::string& key, const Rect& rect) {
    if (context_.semantics.focused(key) && std::exchange(state_.focused_key, key) != key)
      scroll_.reveal(context_, rect.min.y, rect.max.y);
  }

  /// `aside` stands at the right, or on a line of its own if it is too long for that.
  void heading(const std::string& title, const std::string& aside, Font aside_face) {
    const Rect row = take(px(36));
    const float middle = row.max.y - px(17);
    const float room =
        row.width() - px(12) - elided_text({left_, middle}, Font::semibold, 14, ink.text, title, row.width());
    context_.semantics.add("failure " + title, SemanticRole::heading, title, aside, scroll_.clipped(row));
    if (text_width(aside_face, 12, aside) <= room) {
      text(canvas(), {right_, middle}, Align::right, aside_face, 12, ink.text2, aside);
      return;
    }
    elided_text({left_, take(px(18)).min.y + px(4)}, aside_face, 12, ink.text2, aside, row.width());
  }

  void sentence(const std::string& label, const std::string& words, float size, ImU32 colour) {
    const Rect row = take(paragraph(&canvas(), {left_, y_}, right_ - left_, size, size + 6, colour,
                                    traces::without_markup(words)));
    context_.semantics.add("failure text " + label, SemanticRole::text, words, "", scroll_.clipped(row));
  }

  void section(const std::string& title, const std::string& words) {
    if (words.empty()) return;
    heading(title, "", Font::regular);
    sentence(title, words, 13, ink.body);
    y_ += px(4);
  }

  void code_block(const std::string& label, const std::vector<std::string>& content) {
    std::vector<std::string_view> lines;
    std::string spoken;
    for (const std::string& line : content) {
      for (const std::string_view piece : verbatim_lines(line, verbatim_columns(right_ - left_ - px(24))))
        lines.push_back(piece);
      append_item(spoken, "; ", line);
    }
    const Rect block = take(px(kVerbatimLine) * static_cast<float>(lines.size()) + px(16));
    rounded_rect(canvas(), block, px(6), ink.bg0, 0, 0);
    draw_verbatim({left_ + px(12), block.min.y + px(8)}, lines, ink.text);
    context_.semantics.add("failure code " + label, SemanticRole::text, label, spoken,
                           scroll_.clipped(block));
    y_ += px(4);
  }

  /// A phone's top bar has no room for the verdict or its buttons.
  void draw_verdict() {
    y_ += px(8);
    sentence("verdict", test_.verdict, phone() ? 16 : 14, ink.text);
    if (!phone()) return;
    y_ += px(10);
    const bool lesson = has_lesson(test_), replay = !test_.replay_command.empty();
    const auto press = [&](const Rect& rect, const BarButton& look) {
      const std::string key(look.word);
      reveal_on_focus(key, rect);
      return bar_button(context_, key, rect, look);
    };
    const Rect row = take(px(lesson || replay ? 44 : 0));
    const float split = std::round(row.middle().x);
    if (lesson && press({row.min, {replay ? split - px(4) : right_, y_}},
                        {.word = "See the lesson", .icon = icon::book, .style = ButtonStyle::primary}))
      ask(context_, cmd::LoadScenario{test_.lesson});
    if (replay && press({{lesson ? split + px(4) : left_, row.min.y}, row.max}, {.word = "Replay command"}))
      ask(context_, cmd::Share{ShareKind::command_line, test_.replay_command});
    y_ += px(4);
    if (press(take(px(44)), {.word = kOwnCodeGuide, .icon = icon::external, .style = ButtonStyle::plain}))
      ask(context_, cmd::Share{ShareKind::manual, "own-code"});
  }

  void draw_story() {
    if (test_.story.empty()) return;
    heading("How it happened", "", Font::regular);
    const uint64_t now = context_.frame.observation.event.number, before = std::exchange(state_.event, now);
    for (size_t i = 0; i < test_.story.size(); ++i) {
      const Rect card = draw_story_card(i);
      if (test_.story[i].event == now && before != now && before != UINT64_MAX && !phone())
        scroll_.reveal(context_, card.min.y, card.max.y);
    }
  }

  Rect draw_story_card(size_t position) {
    const StoryEvent& step = test_.story[position];
    const std::string time = time_label(context_.frame.timeline.event_times_us[step.event]);
    const std::string title = concat("**", traces::without_markup(step.title), " **"),
                      detail = traces::without_markup(step.detail);
    const float x = left_ + px(42), detail_width = right_ - px(10) - x;
    const float title_width = detail_width - text_width(Font::mono, 11, time) - px(8);
    const float title_height = paragraph(nullptr, {}, title_width, 14, 19, 0, title);
    const Rect card = take(title_height + paragraph(nullptr, {}, detail_width, 13, 18, 0, detail) +
                           px(detail.empty() ? 26 : 14));
    y_ += px(6);
    const Rect seen = scroll_.clipped(card);
    const bool current = step.event == context_.frame.observation.event.number;
    rounded_rect(canvas(), card, px(6),
                 current         ? mix(ink.bg2, ink.accent, 0.14f)
                 : hovered(seen) ? ink.bg3
                                 : ink.bg2,
                 current ? ink.accent : 0, line_width(1.5f));
    draw_story_number({left_ + px(21), std::round(card.middle().y)}, px(11), position + 1,
                      step.event == test_.event);
    const float top = card.min.y + px(detail.empty() ? 13 : 7);
    paragraph(&canvas(), {x, top}, title_width, 14, 19, ink.text, title);
    text(canvas(), {right_ - px(10), top + px(10)}, Align::right, Font::mono, 11, ink.text2, time);
    paragraph(&canvas(), {x, top + title_height}, detail_width, 13, 18, ink.body, detail);
    const std::string key = concat("story ", position + 1);
    reveal_on_focus(key, card);
    if (hot_area(context_, key, seen, concat("Step ", position + 1, ": ", step.title),
                 concat(time, step.detail.empty() ? "" : ". ", step.detail), SemanticRole::button,
                 current ? 1 : 0)) {
      ask(context_, cmd::SeekEvent{step.event});
      ask(context_, cmd::ShowStage{});
    }
    return card;
  }

  /// Shows the message of the story's current event, and otherwise the offending one.
  void draw_message() {
    const Frame& frame = context_.frame;
    const uint64_t id = story_message(frame) != 0 ? story_message(frame) : test_.message;
    const ArrowRecord* arrow = frame.timeline.arrow(id);
    const MessageContents contents = frame.recording->contents(id);
    if (arrow == nullptr || contents.fields.empty()) return;
    const char* noun = arrow->traits.is_reply() ? "reply" : "message";
    heading(concat("The ", arrow->held ? "late " : "", noun, " from ",
                   server_name(frame.observation, arrow->from), " to ",
                   server_name(frame.observation, arrow->to)),
            contents.method.empty() ? arrow->name : contents.method, Font::mono);
    const std::span<const MessageRemark> remarks =
        id == test_.message ? std::span(test_.remarks) : std::span<const MessageRemark>();
    y_ +=
        draw_message_fields(context_, scroll_, {left_, y_}, right_ - left_, contents.fields, remarks) + px(4);
  }

  void draw_footer() {
    y_ += px(10);
    if (const std::string check = failed_check_text(test_); !check.empty())
      sentence("check", check, 13, ink.text2);
    if (!has_known_bug(test_)) return;
    const Rect row = take(px(phone() ? 44 : 28));
    reveal_on_focus(kKnownBugLink, row);
    draw_known_bug_link(context_,
                        {left_ + std::ceil(text_width(Font::regular, 13, kKnownBugLink)), row.middle().y},
                        test_, &scroll_);
  }

  Context& context_;
  FailurePanelState& state_;
  Scroll& scroll_;
  const TestedRun& test_;
  float left_, right_, y_;
};

void draw_pinned_footer(Context& context, const Rect& row, const TestedRun& test) {
  hairline(canvas(), row.min, {row.max.x, row.min.y}, ink.line);
  const float left = row.min.x + px(16), middle = row.middle().y;
  float right = row.max.x - px(16);
  if (has_known_bug(test)) right = draw_known_bug_link(context, {right, middle}, test, nullptr) - px(8);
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
  auto& state = context.memory.of<FailurePanelState>("failure");
  const bool pinned =
      !phone() && area.height() >= px(360) && (has_known_bug(test) || !failed_check_text(test).empty());
  const Rect column{area.min, {area.max.x, area.max.y - px(pinned ? kFailureFooter : 0)}};
  state.scroll.begin(context, column);
  {
    const Within within(context, column);
    state.scroll.end(FailureColumn(context, state, test).draw(!pinned));
  }
  if (pinned) draw_pinned_footer(context, {{area.min.x, column.max.y}, area.max}, test);
}

}  // namespace paxoscope::ui
