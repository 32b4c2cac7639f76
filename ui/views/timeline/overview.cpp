#include "ui/views/timeline/overview.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <vector>

#include "base/text.h"
#include "engine/run/run.h"
#include "kinds/kinds.h"
#include "ui/kit/widgets.h"
#include "ui/views/common/progress_watch.h"
#include "ui/views/recording/tested_frame.h"
#include "ui/views/timeline/spacetime/label_placer.h"
#include "ui/views/timeline/timeline.h"
#include "view/named_text.h"

namespace paxoscope::ui {
namespace {

/// A run that the user improvises is measured in events, because its actions may all happen at one instant
/// and its end is far away. Any other run is measured in time, so that a drag can reach what has not been
/// computed yet.
class StripScale {
 public:
  StripScale(const Frame& frame, const Rect& strip)
      : timeline_(frame.timeline),
        strip_(strip),
        by_events_(frame.run != nullptr && frame.scenario.steps.empty() && !frame.run->journal().empty()),
        whole_(by_events_ ? static_cast<int64_t>(timeline_.last_event)
                          : std::max(frame.end_us, timeline_.last_time_us)) {}

  [[nodiscard]] bool by_events() const { return by_events_; }
  /// A negative time stands for the newest event.
  [[nodiscard]] float x_of(uint64_t event, TimeUs time_us) const {
    if (time_us < 0) return x_of(timeline_.last_event, timeline_.last_time_us);
    const int64_t position = by_events_ ? static_cast<int64_t>(event) : time_us;
    const double share = std::clamp(
        static_cast<double>(position) / static_cast<double>(std::max<int64_t>(whole_, 1)), 0.0, 1.0);
    return strip_.min.x + px(1) + static_cast<float>(share) * (strip_.width() - px(2));
  }
  [[nodiscard]] Command seek(float x) const {
    const float share = std::clamp((x - strip_.min.x) / std::max(strip_.width(), 1.0f), 0.0f, 1.0f);
    const int64_t position = std::llround(static_cast<double>(share) * static_cast<double>(whole_));
    return by_events_ ? Command(cmd::SeekEvent{static_cast<uint64_t>(position)}) : cmd::SeekTime{position};
  }

 private:
  const Timeline& timeline_;
  Rect strip_;
  bool by_events_;
  int64_t whole_;
};

uint64_t leads_from(const LeaderSpan& span) {
  return std::max(span.from_event, span.elected_event);
}

/// Returns the command for a click at `x`: it goes to the nearest marker's event, if one is that close.
Command seek_in_strip(const Frame& frame, const StripScale& strip_scale, float x) {
  Command command = strip_scale.seek(x);
  float nearest = px(4);
  const auto consider = [&](uint64_t event, TimeUs time_us) {
    const float away = std::abs(strip_scale.x_of(event, time_us) - x);
    if (event == 0 || away >= nearest) return;
    nearest = away;
    command = cmd::SeekEvent{event};
  };
  for (const CutSpan& cut : frame.timeline.cuts) consider(cut.from_event, cut.from_us);
  for (const LeaderSpan& span : frame.timeline.leaders)
    if (span.has_followers) consider(leads_from(span), span.from_us);
  if (const TestedRun* test = failed_run(frame))
    for (const StoryEvent& step : test->story)
      consider(step.event, frame.timeline.event_times_us[step.event]);
  return command;
}

/// One or more consecutive leaderships.
struct LeaderLabel {
  const LeaderSpan* first = nullptr;
  float left = 0;
  ServerSet leaders = 0;
};

/// Leaders that follow each other within `min_width` share a label. Otherwise it would cover the others'
/// time.
std::vector<LeaderLabel> leader_labels(const Timeline& timeline, const StripScale& strip_scale,
                                       float min_width) {
  std::vector<LeaderLabel> singles, labels;
  for (const LeaderSpan& span : timeline.leaders)
    if (span.has_followers)
      singles.push_back({&span, std::round(strip_scale.x_of(leads_from(span), span.from_us)) + px(6),
                         server_bit(span.server)});
  bool follows_short = false;
  for (size_t i = 0; i < singles.size(); ++i) {
    const bool is_short = i + 1 < singles.size() && singles[i + 1].left - singles[i].left < min_width;
    if (is_short && follows_short)
      labels.back().leaders |= singles[i].leaders;
    else
      labels.push_back(singles[i]);
    follows_short = is_short;
  }
  return labels;
}

std::string leader_words(const Frame& frame, const LeaderLabel& label) {
  constexpr uint32_t kMaxNames = 3;
  if (count_of(label.leaders) > kMaxNames) return "Leaders keep changing";
  if (count_of(label.leaders) > 1)
    return listed_names(frame.observation.names, label.leaders) + " lead in turn";
  const LeaderSpan& span = *label.first;
  const uint64_t event = frame.observation.event.number;
  const bool is_current = leads_from(span) <= event && (span.to_us < 0 || event < span.to_event);
  const bool is_cut_off =
      is_current && frame.progress != nullptr && !frame.progress->network().reaches_quorum(span.server);
  return concat(server_name(frame.observation, span.server),
                is_cut_off ? " leads (no quorum now)" : " leads");
}

/// Newer labels get their room first.
void draw_strip_labels(const Frame& frame, const Rect& strip, const StripScale& strip_scale) {
  const Timeline& timeline = frame.timeline;
  const float middle = strip.middle().y - px(1);
  LabelRoom room;
  const auto take = [&](float left, float width) {
    const Rect label{{left, strip.min.y}, {left + width + px(6), strip.max.y}};
    return inside(label, strip) && room.take(label);
  };
  const std::vector<LeaderLabel> labels = leader_labels(timeline, strip_scale, px(76));
  for (auto label = labels.rbegin(); label != labels.rend() && kind_of(frame.observation).elects_leaders;
       ++label) {
    const std::string words = leader_words(frame, *label);
    if (!take(label->left, px(18) + text_width(Font::regular, 13, words))) continue;
    crown(canvas(), {label->left + px(7), middle}, px(13), colours_of(label->first->epoch, timeline).stroke,
          true);
    text({label->left + px(18), middle}, Font::regular, 13, ink.text, words);
  }
  for (auto cut = timeline.cuts.rbegin(); cut != timeline.cuts.rend(); ++cut) {
    const float left = std::round(strip_scale.x_of(cut->from_event, cut->from_us)) + px(6);
    if (take(left, text_width(Font::regular, 13, cut->label)))
      text({left, middle}, Font::regular, 13, ink.danger, cut->label);
  }
}

}  // namespace

void draw_overview(Context& context, const Rect& strip, const Rect& grip, bool labelled) {
  TimelineView& view = context.timeline_view;
  const Frame& frame = context.frame;
  const StripScale strip_scale(frame, strip);
  const uint64_t now = frame.observation.event.number;
  const float playhead = std::round(strip_scale.x_of(now, frame.shown_us));
  rounded_rect(canvas(), strip, px(4), ink.bg2, 0, 0);
  for (const CutSpan& cut : frame.timeline.cuts) {
    const float from = strip_scale.x_of(cut.from_event, cut.from_us);
    canvas().AddRectFilled({from, strip.min.y}, {strip_scale.x_of(cut.to_event, cut.to_us), strip.max.y},
                           with_alpha(ink.danger, 0.16f));
    canvas().AddRectFilled({from, strip.min.y}, {from + px(1), strip.max.y}, ink.danger);
  }
  for (const LeaderSpan& span : frame.timeline.leaders) {
    if (!span.has_followers) continue;
    const float from = strip_scale.x_of(leads_from(span), span.from_us);
    const float to = std::max(strip_scale.x_of(span.to_event, span.to_us), from + 1);
    canvas().AddRectFilled({from, strip.max.y - px(3)}, {to, strip.max.y},
                           colours_of(span.epoch, frame.timeline).stroke);
  }
  if (const TestedRun* test = failed_run(frame))
    for (const StoryEvent& step : test->story)
      canvas().AddCircleFilled(
          {strip_scale.x_of(step.event, frame.timeline.event_times_us[step.event]), strip.min.y}, px(2.5f),
          step.event == test->event ? ink.danger : ink.text);
  if (labelled) draw_strip_labels(frame, strip, strip_scale);
  if (!labelled && !view.event_order && !strip_scale.by_events())
    rounded_rect(canvas(), {std::floor(strip_scale.x_of(0, view.from_us)), strip.min.y - px(3)},
                 {std::ceil(strip_scale.x_of(0, view.to_us)), strip.max.y + px(3)}, px(4), 0, ink.text2,
                 1.5f * scale());
  canvas().AddRectFilled({playhead - px(1), strip.min.y - px(4)}, {playhead + px(2), strip.max.y + px(4)},
                         ink.accent);

  const uint32_t state =
      strip_scale.by_events()
          ? slider_state(static_cast<int64_t>(now), static_cast<int64_t>(frame.timeline.last_event))
          : slider_state(frame.shown_us, frame.end_us);
  context.semantics.add("overview", SemanticRole::slider, "Position in the run", time_label(frame.shown_us),
                        grip, state);
  const ImGuiIO& io = ImGui::GetIO();
  if (hovered(grip)) hand_cursor();
  if (pressed(grip)) view.strip_held = true;
  if (!io.MouseDown[0]) view.strip_held = false;
  if (view.strip_held && (io.MouseClicked[0] || io.MouseDelta.x != 0))
    ask(context, io.MouseClicked[0] ? seek_in_strip(frame, strip_scale, io.MousePos.x)
                                    : strip_scale.seek(io.MousePos.x));
}

}  // namespace paxoscope::ui
