#include "ui/views/timeline/story_marks.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <utility>

#include "base/text.h"
#include "scenarios/recording/recording.h"
#include "ui/kit/layout_recorder.h"
#include "ui/kit/widgets.h"
#include "ui/views/recording/tested_frame.h"
#include "ui/views/recording/verbatim_text.h"
#include "ui/views/timeline/markers.h"

namespace paxoscope::ui {
namespace {

constexpr float kStoryNumberRadius = 9;
constexpr size_t kPrintLabelCharacters = 32, kStoryPrintLabelCharacters = 48, kMaxLanesWithAllPrints = 4;
/// Each label costs a search for room, so only this many events get one, from the newest back.
constexpr size_t kMaxPrintLabels = 48;
constexpr size_t kMaxPrintCardLines = 16;

/// Returns the beginning of an event's first print, and how many more there are.
std::string print_label_text(const Recording& recording, std::span<const RecordedPrint> prints,
                             size_t limit) {
  const std::string line = recording.print_text(prints.front());
  size_t end = 0;
  for (size_t characters = 0; end < line.size(); ++end)
    if ((static_cast<unsigned char>(line[end]) & 0xc0U) != 0x80 && ++characters > limit) break;
  return concat(line.substr(0, end), end < line.size() ? "…" : "",
                prints.size() > 1 ? concat(" +", prints.size() - 1) : "");
}

/// Shows all prints of an event above `anchor`. A tooltip would read them as markup.
void draw_print_card(const Recording& recording, std::span<const RecordedPrint> prints, const Rect& anchor) {
  const ImVec2 display = ImGui::GetIO().DisplaySize;
  const size_t columns = verbatim_columns(std::min(px(560), display.x - px(32)));
  std::vector<std::string> lines;
  for (size_t i = 0; i < prints.size() && lines.size() <= kMaxPrintCardLines; ++i) {
    const std::string whole = recording.print_text(prints[i]);
    for (const std::string_view line : verbatim_lines(whole, columns)) lines.emplace_back(line);
  }
  if (lines.size() > kMaxPrintCardLines) {
    lines.resize(kMaxPrintCardLines);
    lines.back() = "(The Prints tool has the rest.)";
  }
  ImVec2 size{0, px(kVerbatimLine) * static_cast<float>(lines.size()) + px(12)};
  for (const std::string& line : lines)
    size.x = std::max(size.x, std::ceil(text_width(Font::mono, kVerbatimSize, line)) + px(20));
  ImVec2 at{std::max(std::min(anchor.min.x, display.x - size.x - px(4)), px(4)),
            std::max(anchor.min.y - size.y - px(4), 0.0f)};
  rounded_rect(overlay(), at, along(at, size, 1), px(6), ink.bg2, ink.line2, px(1));
  at = {at.x + px(10), at.y + px(6 + kVerbatimLine / 2)};
  for (const std::string& line : lines) {
    text(overlay(), at, Align::left, Font::mono, kVerbatimSize, ink.text, line);
    at.y += px(kVerbatimLine);
  }
}

}  // namespace

StoryMarks::StoryMarks(Context& context, uint64_t first, uint64_t last, Place place, LabelRoom& room)
    : context_(context), first_(first), last_(last), place_(std::move(place)), room_(room) {
  const TestedRun* test = failed_run(context.frame);
  for (size_t position = test != nullptr ? test->story.size() : 0; position-- > 0;) {
    const StoryEvent& step = test->story[position];
    if (step.event < first || step.event > last) continue;
    const ImVec2 exact = place_(step.event, step.server), centre{std::round(exact.x), std::round(exact.y)};
    if (room.take(around(centre, px(kStoryNumberRadius), px(kStoryNumberRadius))))
      numbers_.insert(numbers_.begin(), {position, centre});
  }
}

void StoryMarks::draw_other_prints() {
  if (context_.frame.observation.servers.size() <= kMaxLanesWithAllPrints) draw_prints(false);
}

void StoryMarks::draw_prints(bool important) {
  const Frame& frame = context_.frame;
  if (frame.recording == nullptr || !TestViewOptions::of(context_.memory).prints) return;
  const TestedRun* test = tested_run(frame);
  const std::span<const RecordedPrint> all = frame.recording->prints();
  const auto prints_before = [&all](uint64_t event) {
    return static_cast<size_t>(
        std::partition_point(all.begin(), all.end(),
                             [event](const RecordedPrint& print) { return print.event < event; }) -
        all.begin());
  };
  const size_t first = prints_before(first_);
  for (size_t end = prints_before(last_ + 1), labels = 0; end > first && labels < kMaxPrintLabels;) {
    const uint64_t event = all[end - 1].event;
    const size_t begin = prints_before(event);
    const bool is_important =
        event == frame.observation.event.number || (test != nullptr && test->story_at(event) != nullptr);
    if (is_important == important) {
      draw_print_label(all.subspan(begin, end - begin));
      ++labels;
    }
    end = begin;
  }
}

void StoryMarks::draw_print_label(std::span<const RecordedPrint> prints) {
  const Frame& frame = context_.frame;
  const RecordedPrint& print = prints.front();
  const TestedRun* test = failed_run(frame);
  const bool in_story = test != nullptr && test->story_at(print.event) != nullptr && !phone();
  const std::string words = print_label_text(*frame.recording, prints,
                                             in_story ? kStoryPrintLabelCharacters : kPrintLabelCharacters);
  const ImVec2 at = place_(print.event, print.server);
  const float width = std::ceil(text_width(Font::mono, 11, words)) + px(12), height = px(16),
              gap = px(kStoryNumberRadius + 1);
  // The playhead would run through the text of a label that reaches across its event.
  const float reach = px(print.event == frame.observation.event.number ? -1 : 8);
  for (const float left : {at.x - reach, at.x + reach - width, at.x - width / 2}) {
    for (const float top : {at.y - gap - height, at.y + gap}) {
      const Rect rect{{std::round(left), std::round(top)},
                      {std::round(left) + width, std::round(top) + height}};
      if (!room_.take(rect)) continue;
      canvas().AddLine({at.x, at.y + px(top < at.y ? -3 : 3)}, {at.x, rect.middle().y}, ink.text3,
                       line_width(1));
      if (room_.take(around(at, px(3), px(3)))) canvas().AddCircleFilled(at, px(3), ink.text);
      rounded_rect(canvas(), rect, px(4), ink.bg0,
                   test != nullptr && test->event == print.event ? ink.danger : ink.line2, px(1));
      register_label(rect, words);
      text({rect.min.x + px(6), rect.middle().y}, Font::mono, 11, ink.body, words);
      context_.semantics.add(concat("timeline print ", print.event), SemanticRole::text,
                             concat("Print at event ", print.event), words, rect);
      if (hovered(rect)) draw_print_card(*frame.recording, prints, rect);
      seek_on_click(context_, rect, print.event);
      return;
    }
  }
}

void StoryMarks::draw_numbers() {
  for (const Number& number : numbers_) {
    const TestedRun& test = *failed_run(context_.frame);
    const StoryEvent& step = test.story[number.position];
    const Rect spot = around(number.centre, px(kStoryNumberRadius), px(kStoryNumberRadius));
    const std::string label = concat("Step ", number.position + 1, " on the timeline");
    draw_story_number(number.centre, px(kStoryNumberRadius), number.position + 1, step.event == test.event);
    if (hovered(spot)) tooltip(traces::without_markup(step.title));
    if (hot_area(context_, label, spot, label, step.title, SemanticRole::button, 0, kStoryNumberRadius))
      ask(context_, cmd::SeekEvent{step.event});
  }
}

}  // namespace paxoscope::ui
