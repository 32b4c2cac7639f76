#include "ui/screens/player/decision_strip.h"

#include <algorithm>
#include <cmath>

#include "analysis/availability/verdict_text.h"
#include "analysis/metrics/metrics.h"
#include "analysis/story/step_text.h"
#include "base/text.h"
#include "ui/kit/widgets.h"
#include "view/named_text.h"

namespace paxoscope::ui {
namespace {

class DecisionStripPainter {
 public:
  DecisionStripPainter(Context& context, const Rect& area, const DecisionStrip& strip)
      : context_(context),
        area_(area),
        strip_(strip),
        size_(phone() ? 12 : 16),
        pitch_(std::floor(area.height() / 3)) {
    for (const DecisionStrip::Lane& lane : strip.lanes)
      left_ = std::max(left_, text_width(Font::regular, size_, lane.name) + px(12));
    left_ = area.min.x + std::min(left_, area.width() * 0.4f);
  }

  void draw() {
    for (const size_t side : {0U, 1U}) draw_lane(side);
    const float bottom = area_.min.y + 2 * pitch_ + px(2), middle = bottom + pitch_ / 2;
    for (const TimeUs time_us : strip_.actions)
      canvas().AddRectFilled({x_of(time_us) - px(1), area_.min.y}, {x_of(time_us) + px(1), bottom},
                             ink.danger);
    const float now_x = x_of(strip_.now_us);
    canvas().AddRectFilled({now_x - px(1), area_.min.y}, {now_x + px(1), bottom}, ink.accent);
    const TimeUs since_us = strip_.actions.empty() ? 0 : strip_.now_us - strip_.actions.back();
    const std::string now = since_us > 0 ? concat("Now: ", rounded_seconds(since_us), " later") : "Now";
    // The action's label ends at its line, so that the present can follow closely.
    const float now_width = text_width(Font::semibold, size_, now);
    float end = area_.min.x;
    if (!strip_.actions.empty()) {
      const float room = area_.width() - now_width - px(16),
                  width = std::min(text_width(Font::regular, size_, strip_.last_action), room);
      end = std::clamp(x_of(strip_.actions.back()), area_.min.x + width, area_.min.x + room);
      elided_text({end - width, middle}, Font::regular, size_, ink.danger, strip_.last_action, width + 1);
    }
    text({std::clamp(now_x - now_width / 2, end + px(12), std::max(area_.max.x - now_width, end + px(12))),
          middle},
         Font::semibold, size_, ink.accent, now);
  }

 private:
  [[nodiscard]] float x_of(TimeUs time_us) const {
    const auto length = static_cast<float>(std::max<TimeUs>(strip_.to_us - strip_.from_us, 1));
    return std::round(left_ +
                      (area_.max.x - left_) *
                          std::clamp(static_cast<float>(time_us - strip_.from_us) / length, 0.0f, 1.0f));
  }

  /// Returns what can be written on a span, the longest text first.
  [[nodiscard]] std::vector<std::string> labels_of(const DecidingSpan& span) const {
    if (span.is_start_up) return {"start-up"};
    if (!span.is_gap()) return {server_name(context_.frame.observation, span.leader) + " can decide"};
    const std::string label = "no leader can decide";
    if (span.to_us > strip_.now_us) return {label};
    const std::string length = format_metric(MetricDefinition::Unit::duration, span.to_us - span.from_us);
    return {concat(label, " for ", length), label, length};
  }

  /// Returns a part of `area` that neither an action's line nor that of the present crosses.
  [[nodiscard]] Rect without_lines(Rect area) const {
    const auto avoid = [&](TimeUs time_us) {
      if (const float x = x_of(time_us); x > area.min.x && x < area.max.x)
        (x < area.middle().x ? area.min.x : area.max.x) = x;
    };
    for (const TimeUs time_us : strip_.actions) avoid(time_us);
    avoid(strip_.now_us);
    return area;
  }

  void draw_lane(size_t side) {
    const DecisionStrip::Lane& lane = strip_.lanes[side];
    const float top = area_.min.y + pitch_ * static_cast<float>(side);
    const Rect bar{{left_, top + px(2)}, {area_.max.x, top + pitch_ - px(2)}};
    elided_text({area_.min.x, bar.middle().y}, Font::regular, size_, ink.text2, lane.name,
                left_ - area_.min.x - px(8));
    canvas().AddRectFilled(bar.min, bar.max, ink.bg2, px(3));
    std::string words;
    for (const DecidingSpan& span : lane.spans) {
      if (span.to_us <= strip_.from_us) continue;
      const Rect part{{x_of(span.from_us), bar.min.y},
                      {x_of(std::min(span.to_us, strip_.filled_us)), bar.max.y}};
      const EpochColours colours = colours_of(span.epoch, *lane.timeline);
      if (!span.is_start_up)
        canvas().AddRectFilled(part.min, part.max,
                               span.is_gap() ? mix(ink.bg0, ink.danger, 0.3f) : colours.fill);
      const std::vector<std::string> labels = labels_of(span);
      const Rect free = without_lines(part);
      const auto label = std::find_if(labels.begin(), labels.end(), [&](const std::string& one) {
        return text_width(Font::regular, size_, one) + px(8) <= free.width();
      });
      if (label != labels.end())
        text(canvas(), free.middle(), Align::centre, Font::regular, size_,
             span.leader != 0 ? colours.text : ink.text, *label);
      append_item(words, "; ", "from ", rounded_seconds(span.from_us), ", ", labels.front());
    }
    // The steps are notches, because dots would cover the labels.
    for (const TimeUs time_us : lane.steps)
      canvas().AddRectFilled({x_of(time_us) - px(1), bar.max.y - px(4)}, {x_of(time_us) + px(1), bar.max.y},
                             ink.text);
    context_.semantics.add(concat("decisions ", side), SemanticRole::text, "Decisions in " + lane.name, words,
                           bar);
  }

  Context& context_;
  Rect area_;
  const DecisionStrip& strip_;
  float size_;
  float pitch_;
  float left_ = 0;
};

}  // namespace

DecisionStrip describe_decisions(const StoryPlayer& player, const SideNames& names,
                                 const DecisionStrip& before) {
  const Run& run = *player.run();
  const std::span<const StoryPlayer::Stop> stops = player.stops();
  DecisionStrip strip;
  strip.now_us = run.now_us();
  TimeUs first_us = std::min(stops.empty() ? 0 : stops.front().moment.time_us, strip.now_us);
  const TimeUs last_us = std::max({stops.empty() ? 0 : stops.back().moment.time_us, strip.now_us,
                                   first_us + run.scenario().world.election_timeout_us});
  strip.filled_us = !player.is_complete() ? std::min({strip.now_us, before.now_us, before.filled_us})
                    : player.is_at_rest() ? INT64_MAX
                                          : strip.now_us;
  for (const size_t side : {0U, 1U}) {
    DecisionStrip::Lane& lane = strip.lanes[side];
    lane.name = names[side];
    lane.timeline = &side_of(run, side).timeline();
    const std::span<const DecidingSpan> spans =
        player.is_complete() ? player.story(side).account().availability().spans_until(strip.now_us)
                             : before.lanes[side].spans;
    for (const DecidingSpan& span : spans) {
      if (span.from_us > strip.filled_us) break;
      lane.spans.push_back(span);
      // The closing sentence counts every gap, so the strip also shows those before the first step.
      if (span.is_gap()) first_us = std::min(first_us, span.from_us);
    }
  }
  // The margins show how things stood before, and at rest how they stay.
  const TimeUs margin_us = (last_us - first_us) / 4;
  strip.from_us = std::max<TimeUs>(first_us - margin_us, 0);
  strip.to_us = last_us + margin_us;
  const StoryStep* action = nullptr;
  for (const StoryPlayer::Stop& stop : player.passed()) {
    if (stop.steps[0] != nullptr && kind_of(*stop.steps[0]) == StepKind::action) {
      // A write is less worth naming than the fault that it has followed at once.
      const Action* done = stop.steps[0]->milestones.front().action();
      if (action == nullptr || action->time_us != stop.moment.time_us || done == nullptr ||
          done->kind != ActionKind::propose)
        action = stop.steps[0];
      strip.actions.push_back(stop.moment.time_us);
    }
    for (const size_t side : {0U, 1U})
      if (stop.steps[side] != nullptr && !stop.is_rest)
        strip.lanes[side].steps.push_back(stop.moment.time_us);
  }
  if (action != nullptr) strip.last_action = step_label(player.story(), *action);
  return strip;
}

void draw_decision_strip(Context& context, const Rect& area, const DecisionStrip& strip) {
  DecisionStripPainter(context, area, strip).draw();
}

}  // namespace paxoscope::ui
