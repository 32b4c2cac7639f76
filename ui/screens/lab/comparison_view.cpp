#include "ui/screens/lab/comparison_view.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "analysis/availability/verdict_text.h"
#include "analysis/story/told_story.h"
#include "base/text.h"
#include "engine/file/lesson_text.h"
#include "ui/chrome/search/page_scroll.h"
#include "ui/chrome/wrapped_text.h"
#include "ui/kit/widgets.h"
#include "ui/screens/lab/demonstrations.h"
#include "ui/screens/lab/story_column.h"

namespace paxoscope::ui {
namespace {

TextStyle closing_style() {
  return {Font::regular, phone() ? 13.0f : 18.0f, phone() ? 17.0f : 23.0f, ink.text};
}

}  // namespace

bool ComparisonView::work(uint64_t max_events) {
  if (!story_.advance(max_events)) {
    outcome_.reset();
    return true;
  }
  const std::pair inputs = outcome_inputs();
  if (std::exchange(measured_, inputs) != inputs || !outcome_) outcome_.emplace(story_);
  return !outcome_->advance(max_events);
}

std::optional<ComparisonStory::Stop> ComparisonView::next_stop(const StepChoice& choice) const {
  if (!story_.is_complete()) return std::nullopt;
  const Stops stops = story_.stops(choice);
  ComparisonStory::Stop stop = stops[std::min(story_.count_passed(stops), stops.size() - 1)];
  if (stop.is_rest) stop.moment.time_us = std::max(stop.moment.time_us, run_.now_us());
  return stop;
}

void ComparisonView::go_forward(const ComparisonStory::Stop& stop) {
  came_from_ = {run_.event(), run_.beside()->event()};
  run_.seek_sides(stop.moment);
  story_.set_at_rest(stop.is_rest);
}

void ComparisonView::go_back(const StepChoice& choice) {
  story_.advance(0);
  const Stops stops = story_.stops(choice);
  size_t count = story_.count_passed(stops);
  if (count == 0) return;
  const ComparisonStory::Stop& last = stops[count - 1];
  if (last.is_rest || story_.stands_at(last)) --count;
  ComparedMoment moment = stops[std::max<size_t>(count, 1) - 1].moment;
  // From the user's first action, Back leads to the moment at which they chose it.
  const Milestone* action = last.steps[0] != nullptr ? last.steps[0]->find(Stage::action) : nullptr;
  if (count == 0 && action != nullptr && !action->is_scripted())
    for (std::optional<uint64_t>& event : moment.events)
      if (event) --*event;
  run_.seek_sides(moment);
  story_.set_at_rest(false);
  finish_motion();
}

bool ComparisonView::finish_motion() {
  const bool was_moving = is_moving();
  for (ComparedSide& side : sides_) side.scene().finish_motion();
  return was_moving;
}

bool ComparisonView::refresh(const Setting& setting) {
  story_.advance(0);
  const Stops stops = story_.stops(setting.choice);
  const size_t passed = story_.count_passed(stops);
  is_at_rest_ = passed > 0 && stops[passed - 1].is_rest;
  const Moment moment{story_.revision(),
                      run_.event(),
                      run_.beside()->event(),
                      passed,
                      setting.choice.subject,
                      knows_outcome(),
                      is_at_rest_ && setting.reports[0] != nullptr,
                      is_at_rest_ && setting.reports[1] != nullptr};
  const bool is_new = std::exchange(described_, moment) != moment;
  if (is_new) {
    told_ = {};
    for (const size_t side : {0U, 1U}) describe_side(side, std::span(stops).first(passed), setting);
    if (is_at_rest_ && knows_outcome())
      told_.remark = compare_outcomes(run_, *outcome_, setting.names, setting.reports);
    if (passed <= 1 && is_ready_made_comparison(run_))
      told_.remark = without_marks(run_.named_scenario().summary);
    prediction_ = knows_outcome() && !is_at_rest_ ? predict(story_, *outcome_, setting.names) : std::nullopt;
    describe_strip(stops, passed, setting);
  }
  came_from_.reset();
  if (!setting.has_motion) finish_motion();
  for (ComparedSide& side : sides_) side.advance(setting.now_s);
  return is_new;
}

ToldStep ComparisonView::tell(size_t side, const StoryStep& step, const Setting& setting) {
  const ComparedMoment present{0, {run_.event(), run_.beside()->event()}};
  ComparedMoment then = present;
  if (step.find(Stage::rest) == nullptr) then.events[side] = step.event;
  run_.seek_sides(then);
  ToldStep told = tell_step_of(side_of(run_, side), story_.story(side), step, setting.choice.subject);
  run_.seek_sides(present);
  return told;
}

void ComparisonView::describe_side(size_t side, std::span<const ComparisonStory::Stop> passed,
                                   const Setting& setting) {
  const Run& run = side_of(run_, side);
  const StoryStep *step = nullptr, *before = nullptr;
  for (const ComparisonStory::Stop& stop : passed)
    if (stop.steps[side] != nullptr) before = std::exchange(step, stop.steps[side]);
  const bool is_present = step != nullptr && !is_at_rest_ && step->event == run.event();
  ToldStep told =
      step != nullptr ? tell(side, *step, setting) : ToldStep{state_headline(run.observe({1, 0}))};
  if (is_at_rest_ && knows_outcome() && !story_.story(side).has_violation() &&
      step->find(Stage::rest)->rest() != Rest::run_ends)
    told.headline = outcome_headline(*outcome_, side, run_.now_us()).value_or(told.headline);
  const Subject subject = setting.choice.subject.value_or(told.subject.value_or(Subject::logs));
  std::string note;
  if (step != nullptr && !is_at_rest_ && (!is_present || passed.back().steps[side] != step))
    note = step->time_us < run_.now_us() ? rounded_seconds(run_.now_us() - step->time_us) + " ago"
                                         : "just before";
  if (note.empty()) {
    if (!told_.headline.ends_with(told.headline))
      append_item(told_.headline, " ", setting.names[side], ": ", told.headline);
    if (told_.reason.empty()) told_.reason = told.reason;
    if (side == 0) told_.remark = told.remark;
    if (!told_.subject) told_.subject = told.subject;
  }
  std::optional<uint64_t> since;
  if (is_present && note.empty() && step->event > 0)
    since = before != nullptr && kind_of(*step) != StepKind::action ? before->event : step->event - 1;
  if (since && came_from_) since = (*came_from_)[side];
  sides_[side].describe({run, story_.cursor(side), subject, is_present ? step : nullptr, since});
  if (since && came_from_) sides_[side].scene().start_motion();
  sides_[side].set_words(setting.names[side], std::move(told), std::move(note));
}

void ComparisonView::describe_strip(const Stops& stops, size_t passed, const Setting& setting) {
  const DecisionStrip before = std::exchange(strip_, {});
  strip_.now_us = run_.now_us();
  TimeUs first_us = std::min(stops.empty() ? 0 : stops.front().moment.time_us, strip_.now_us);
  const TimeUs last_us = std::max({stops.empty() ? 0 : stops.back().moment.time_us, strip_.now_us,
                                   first_us + run_.scenario().world.election_timeout_us});
  // While the sides are being measured again, the strip keeps the past that it has shown.
  strip_.filled_us = !knows_outcome() ? std::min({strip_.now_us, before.now_us, before.filled_us})
                     : is_at_rest_    ? INT64_MAX
                                      : strip_.now_us;
  for (const size_t side : {0U, 1U}) {
    DecisionStrip::Lane& lane = strip_.lanes[side];
    lane.name = setting.names[side];
    lane.timeline = &side_of(run_, side).timeline();
    const std::span<const DecidingSpan> spans =
        knows_outcome() ? outcome_->account(side).availability().spans_until(strip_.now_us)
                        : before.lanes[side].spans;
    for (const DecidingSpan& span : spans) {
      if (span.from_us > strip_.filled_us) break;
      lane.spans.push_back(span);
      // The closing sentence counts every gap, so the strip also shows those before the first step.
      if (span.is_gap()) first_us = std::min(first_us, span.from_us);
    }
  }
  // The margins show how things stood before, and at rest how they stay.
  const TimeUs margin_us = (last_us - first_us) / 4;
  strip_.from_us = std::max<TimeUs>(first_us - margin_us, 0);
  strip_.to_us = last_us + margin_us;
  const StoryStep* action = nullptr;
  for (const ComparisonStory::Stop& stop : std::span(stops).first(passed)) {
    if (stop.steps[0] != nullptr && kind_of(*stop.steps[0]) == StepKind::action) {
      // A write is less worth naming than the fault that it has followed at once.
      const Action* done = stop.steps[0]->milestones.front().action();
      if (action == nullptr || action->time_us != stop.moment.time_us || done == nullptr ||
          done->kind != ActionKind::propose)
        action = stop.steps[0];
      strip_.actions.push_back(stop.moment.time_us);
    }
    for (const size_t side : {0U, 1U})
      if (stop.steps[side] != nullptr && !stop.is_rest)
        strip_.lanes[side].steps.push_back(stop.moment.time_us);
  }
  if (action != nullptr) strip_.last_action = step_label(story_.story(0), *action);
}

void ComparisonView::draw(Context& context, const Rect& area, BesideLab& beside, bool ignores_pointer) const {
  const bool is_stacked = area.width() < px(860);
  const float margin = px(phone() ? 10 : 20), gap = px(6), whole = area.width() - 2 * margin,
              width = is_stacked ? whole : std::floor(whole / 2) - margin;
  const float remark =
      told_.remark.empty() ? 0 : remark_card_height(whole, closing_style(), told_.remark) + gap;
  std::array<float, 2> words = {}, pictures = {};
  for (const size_t side : {0U, 1U}) {
    words[side] = sides_[side].words_height(width);
    pictures[side] = sides_[side].min_picture_height(width);
  }
  if (!is_stacked) {
    // The pictures keep their place from step to step, unless the words need more than their usual room.
    words.fill(std::max({words[0], words[1], remark > 0 ? 0 : px(122)}));
    pictures.fill(std::max({pictures[0], pictures[1], area.height() - words[0] - remark - 2 * gap}));
  }
  const float first = words[0] + pictures[0] + gap,
              height = gap + first + remark + (is_stacked ? words[1] + pictures[1] + gap : 0);

  auto& scroll = context.memory.of<PageScroll>("comparison");
  const Within within(context, area);
  scroll.begin(context, area, height);
  // In a column, the remark comes first, where it is seen without scrolling.
  const float top = scroll.top() + gap, sides_top = top + (is_stacked ? remark : 0);
  for (const size_t side : {0U, 1U}) {
    const ImVec2 corner{area.min.x + margin + (side == 1 && !is_stacked ? width + 2 * margin : 0),
                        sides_top + (side == 1 && is_stacked ? first : 0)};
    const float middle = corner.y + words[side];
    beside.on_side(context, side, [&](Context& own) {
      sides_[side].draw_words(own, {corner, {corner.x + width, middle}});
      sides_[side].draw_picture(own, {{corner.x, middle}, {corner.x + width, middle + pictures[side]}},
                                ignores_pointer);
    });
  }
  const float split = std::round(area.middle().x);
  if (!is_stacked) hairline(canvas(), {split, top}, {split, top + first - gap}, ink.line);
  const float remark_top = is_stacked ? top : top + first;
  if (remark > 0)
    draw_remark(context,
                {{area.min.x + margin, remark_top}, {area.max.x - margin, remark_top + remark - gap}});
  scroll.end(height);
  scroll.handle_arrow_keys(context);
}

void ComparisonView::draw_remark(Context& context, const Rect& area) const {
  draw_remark_card(area, closing_style(), told_.remark);
  context.semantics.add("remark", SemanticRole::text, is_at_rest_ ? "How the sides end" : "The script says",
                        told_.remark, area);
}

}  // namespace paxoscope::ui
