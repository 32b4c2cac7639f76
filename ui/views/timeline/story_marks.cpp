#include "ui/views/timeline/story_marks.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <utility>

#include "base/text.h"
#include "engine/recording/recording.h"
#include "ui/kit/widgets.h"
#include "ui/views/recording/tested_frame.h"
#include "ui/views/recording/verbatim_text.h"
#include "ui/views/timeline/spacetime/label_placer.h"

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

StoryMarks::StoryMarks(Context& context, Scene& scene, const RunAxis& axis, uint64_t first, uint64_t last)
    : context_(context), scene_(scene), axis_(axis), first_(first), last_(last) {
  const TestedRun* test = failed_run(context.frame);
  const auto first_target = static_cast<std::ptrdiff_t>(scene.targets.size());
  LabelRoom room;  // Later steps get their room first.
  for (size_t position = test != nullptr ? test->story.size() : 0; position-- > 0;) {
    const StoryEvent& step = test->story[position];
    if (step.event < first || step.event > last) continue;
    const Rect disc = around(place(step.event, step.server), px(kStoryNumberRadius), px(kStoryNumberRadius));
    if (!room.take(disc)) continue;
    const std::string label = concat("Step ", position + 1, " on the timeline");
    scene.events.push_back(
        {disc,
         {.first = {concat(position + 1), Font::semibold, 12, ink.bg0},
          .box = {.fill = step.event == test->event ? ink.danger : ink.text, .radius = disc.height()}},
         SceneLayer::top,
         label});
    scene.targets.insert(scene.targets.begin() + first_target,
                         {disc, label, label, step.title, traces::without_markup(step.title),
                          SceneTarget::Press::seek, step.event, SemanticRole::button});
  }
}

ImVec2 StoryMarks::place(uint64_t event, ServerId server) const {
  const LanePlane& plane = axis_.plane;
  return plane.point(std::round(axis_.along({event, context_.frame.timeline.event_times_us[event]})),
                     plane.across(server != 0 || plane.lanes.empty() ? server : plane.lanes.front()));
}

void StoryMarks::add_other_prints() {
  if (context_.frame.observation.servers.size() <= kMaxLanesWithAllPrints) add_prints(false);
}

void StoryMarks::add_prints(bool important) {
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
      add_print_label(all.subspan(begin, end - begin));
      ++labels;
    }
    end = begin;
  }
}

void StoryMarks::add_print_label(std::span<const RecordedPrint> prints) {
  const Frame& frame = context_.frame;
  const RecordedPrint& print = prints.front();
  const TestedRun* test = failed_run(frame);
  const bool in_story = test != nullptr && test->story_at(print.event) != nullptr && !phone();
  const std::string words = print_label_text(*frame.recording, prints,
                                             in_story ? kStoryPrintLabelCharacters : kPrintLabelCharacters);
  const ImVec2 at = place(print.event, print.server);
  const ImU32 outline = test != nullptr && test->event == print.event ? ink.danger : ink.line2;
  SceneLabel label{
      .chip = {.first = {words, Font::mono, 11, ink.body}, .box = {ink.bg0, outline, px(4), px(1)}},
      .padding = px(6),
      .height = px(16),
      .bounds = axis_.by_time ? grown(scene_.plot, px(6)) : scene_.plot,
      .stem = SceneLine{.to = at, .colour = ink.text2},
      .stem_end = {GlyphShape::dot, px(2.5f), ink.text},
      .target = SceneTarget{.key = concat("timeline print ", print.event),
                            .name = concat("Print at event ", print.event),
                            .value = words,
                            .press = SceneTarget::Press::seek,
                            .number = print.event}};
  // The playhead would run through the text of a label that reaches across its event.
  const float reach = px(print.event == frame.observation.event.number ? -1 : 8);
  for (const float gap : {px(kStoryNumberRadius + 1), px(kStoryNumberRadius + 9)})
    for (const LabelPlace& across :
         {LabelPlace{{at.x - reach, 0}, kLeftMiddle}, {{at.x + reach, 0}, kRightMiddle}, {at}})
      for (const float side : {-1.0f, 1.0f})
        label.places.push_back({{across.at.x, at.y + side * (gap + px(8))}, across.pivot});
  labels_.push_back({scene_.labels.size(), prints});
  scene_.labels.push_back(std::move(label));
}

void StoryMarks::show_pointed_prints(const PaintedScene& painted) const {
  for (const PrintLabel& print : labels_)
    if (const std::optional<Rect>& area = painted.labels[print.label]; area && hovered(*area))
      draw_print_card(*context_.frame.recording, print.prints, *area);
}

}  // namespace paxoscope::ui
