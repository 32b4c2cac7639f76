// The way from the course map to questions.
#include <algorithm>
#include <cmath>

#include "base/quantity.h"
#include "base/text.h"
#include "exam/topic_exam.h"
#include "ui/kit/checkbox.h"
#include "ui/kit/draw.h"
#include "ui/kit/widgets.h"
#include "ui/screens/practice/parts.h"

namespace paxoscope::ui {
namespace {

constexpr uint64_t kFirstNumbers = 100'000;  ///< exams of different moments begin at one of so many

/// Their first numbers differ from moment to moment.
void open_plan(Context& context, exam::Plan plan) {
  plan.seed = 1 + static_cast<uint64_t>(context.frame.now_s * 1000) % kFirstNumbers;
  plan.textbook = true;
  ask(context, cmd::LoadScenario{exam::plan_id(plan)});
}

std::string practice_chip_label(const exam::Kind& kind) { return concat(exam::is_about_protocol(kind) ? kind.protocol : kind.name, ": ", kind.asks); }

/// What the user has chosen for the next exam.
struct ExamChoices {
  exam::Level level = exam::Level::medium;
  exam::TopicSet topics = exam::all_topics();
};

/// Opens an exam on the chosen topics. Its kinds of question differ from moment to moment.
void open_topic_exam(Context& context, const ExamChoices& choices) {
  exam::Plan plan{.level = choices.level};
  plan.kinds = exam::balanced_kinds(choices.topics, plan.count, static_cast<uint64_t>(context.frame.now_s * 1000));
  open_plan(context, plan);
}

/// Where each topic's heading and each kind's button go.
struct TopicList {
  std::vector<Rect> headings;  ///< In the order of exam::topics().
  std::vector<std::pair<const exam::Kind*, Rect>> chips;
  float bottom = 0;
};

/// Gives each topic a row of buttons, which wraps if necessary. Its heading is beside the row, or above it if `narrow`.
TopicList lay_out_topics(ImVec2 top_left, float right, float height, bool narrow) {
  const float gap = px(8), left = top_left.x + (narrow ? 0 : px(196));
  TopicList list;
  float y = top_left.y;
  for (const char* topic : exam::topics()) {
    list.headings.push_back({{top_left.x, y}, {top_left.x + checkbox_width(topic), y + height}});
    if (narrow) y += height;
    float x = left;
    for (const exam::Kind& kind : exam::kinds()) {
      if (std::string_view(kind.topic) != topic) continue;
      const float width = std::min(text_width(Font::semibold, 13, practice_chip_label(kind)) + px(28), right - left);
      if (x + width > right && x > left) {
        x = left;
        y += height + gap;
      }
      list.chips.emplace_back(&kind, Rect{{x, y}, {x + width, y + height}});
      x += width + gap;
    }
    y += height + gap;
  }
  list.bottom = y;
  return list;
}

/// One button for each level, side by side in `row`.
void draw_levels(Context& context, const Rect& row, exam::Level& chosen) {
  const float gap = px(4), width = (row.width() - 2 * gap) / 3;
  float x = row.min.x;
  for (const exam::Level level : exam::kLevels) {
    const std::string name = exam::level_id(level);
    if (button(context, "level " + name, {{x, row.min.y}, {x + width, row.max.y}}, ButtonStyle::plain, "Level: " + name, name, nullptr, true, level == chosen))
      chosen = level;
    x += width + gap;
  }
}

}  // namespace

float draw_due(Context& context, ImVec2 top_left, float width, const Rect& sight, const std::vector<uint32_t>& kinds) {
  const float height = px(phone() ? 68 : 60), right = top_left.x + width, left = top_left.x + px(24), half = px(phone() ? 22 : 18);
  const float middle = top_left.y + height / 2;
  rounded_rect(canvas(), top_left, {right, top_left.y + height}, px(8), ink.bg2, 0, 0);
  canvas().AddRectFilled(top_left, {top_left.x + px(3), top_left.y + height}, ink.accent, px(2));
  const std::string count = quantity(kinds.size(), "topic is due for review", "topics are due for review");
  std::string names;
  for (const uint32_t kind : kinds)
    if (const exam::Kind* known = exam::find_kind(kind)) append_item(names, ", ", known->name);
  const Rect press{{right - px(132), middle - half}, {right - px(16), middle + half}};
  const float room = press.min.x - left - px(16);
  text(canvas(), {left, middle - px(10)}, Align::left, Font::semibold, 15, ink.text, count, room);
  text(canvas(), {left, middle + px(12)}, Align::left, Font::regular, 13, ink.text2, names, room);
  const bool seen = press.min.y >= sight.min.y && press.max.y <= sight.max.y;
  if (seen && button(context, "review", press, ButtonStyle::outline, concat("Review: ", count), "Review", nullptr))
    open_plan(context, {kinds, 1, static_cast<uint32_t>(kinds.size()), true});
  return height;
}

float draw_exam_offers(Context& context, ImVec2 top_left, float width, const Rect& sight) {
  const float height = px(phone() ? 44 : 32), gap = px(8), left = top_left.x + px(16), right = top_left.x + width - px(16);
  // Where the chips go is known first: the card lies under them.
  const bool narrow = width < px(640);  // the levels have a row of their own
  constexpr std::string_view kAllTopics = "Include all topics in the exam";
  const float topics_top = top_left.y + px(56) + (narrow ? height + 2 * gap : 0);
  const Rect all{{left, topics_top}, {left + checkbox_width(kAllTopics), topics_top + height}};
  const TopicList list = lay_out_topics({left, all.max.y + (narrow ? 0 : gap)}, right, height, narrow);
  auto& choices = context.memory.of<ExamChoices>("exam offers");
  exam::Level& level = choices.level;
  std::string origins;
  for (const exam::Kind& kind : exam::kinds())
    if (exam::introduces_origin(kind)) append_item(origins, " ", kind.origin);
  const Rect note{{left, list.bottom},
                  {right, list.bottom + paragraph(nullptr, {}, right - left, 13, 20, 0, origins)}};
  const float bottom = note.max.y + px(12);
  rounded_rect(canvas(), top_left, {top_left.x + width, bottom}, px(8), ink.bg1, ink.line, px(1));
  const Rect begin{{right - px(148), top_left.y + px(10)}, {right, top_left.y + px(10) + height}};
  const float words = text(canvas(), {left, top_left.y + px(27)}, Align::left, Font::semibold, 16, ink.text, "Practice");
  const Rect levels = narrow ? Rect{{left, begin.max.y + gap}, {right, begin.max.y + gap + height}}
                             : Rect{{begin.min.x - px(248), begin.min.y}, {begin.min.x - px(16), begin.max.y}};
  const float room = levels.min.x - left - words - px(28);
  if (room > px(160))
    text(canvas(), {left + words + px(12), top_left.y + px(27)}, Align::left, Font::regular, 13, ink.text2,
         "Unlimited questions, generated from simulated runs", room);
  const auto seen = [&](const Rect& rect) { return rect.min.y >= sight.min.y && rect.max.y <= sight.max.y; };
  if (seen(levels)) draw_levels(context, levels, level);
  if (seen(begin) && button(context, "exam all", begin, ButtonStyle::primary, "10-question exam", "10-question exam", nullptr, choices.topics != 0))
    open_topic_exam(context, choices);
  const bool has_all = choices.topics == exam::all_topics();
  if (seen(all) && checkbox(context, "all topics", all, kAllTopics, has_all)) choices.topics = has_all ? 0 : exam::all_topics();
  for (size_t i = 0; i < list.headings.size(); ++i) {
    const char* topic = exam::topics()[i];
    const exam::TopicSet bit = exam::TopicSet{1} << i;
    if (seen(list.headings[i]) && checkbox(context, concat("exam topic ", i), list.headings[i], topic, (choices.topics & bit) != 0, concat("Exam topic: ", topic)))
      choices.topics ^= bit;
  }
  for (const auto& [kind, chip] : list.chips)
    if (seen(chip) && button(context, concat("practice ", kind->number), chip, ButtonStyle::outline,
                             concat("Practice: ", kind->name, exam::is_about_protocol(*kind) ? concat(", ", kind->protocol) : ""), practice_chip_label(*kind), nullptr))
      open_plan(context, {{kind->number}, 1, 10, true, level});
  paragraph(&canvas(), note.min, note.width(), 13, 20, ink.text2, origins);
  if (seen(note)) context.semantics.add("question origins", SemanticRole::text, origins, "", note);
  return bottom - top_left.y;
}

}  // namespace paxoscope::ui
