#include "engine/run/played.h"

#include <algorithm>

namespace paxoscope {

namespace {

void say(ScenarioStep& step, const ScenarioStep& words) {
  step.title = words.title;
  step.text = words.text;
  step.question = words.question;
  step.shows = words.shows;
  step.picture = words.picture;
  step.view = words.view;
  step.future = words.future;
  step.event = words.event;
}

/// Puts together the steps of a script from what was done, on either side, and what is told.
class Script {
 public:
  explicit Script(bool two_sides) : two_sides_(two_sides) {}

  void done(const PerformedAction& deed, Side side) {
    Track& track = track_of(side);
    if (!deed.action) {
      track.stood.push_back(deed);
      return;
    }
    const TimeUs start_us = deed.time_us - deed.action->hold_us;
    const bool joins = track.last != 0 && deed.event == track.last + 1 &&
                       steps.back().actions.size() < kMaxStepActions && steps.back().title.empty() &&
                       steps.back().at_us == start_us && steps.back().side == side_of(side);
    if (!joins) begin(deed.event - 1, start_us, side);
    steps.back().actions.push_back(*deed.action);
    track.last = deed.event;
  }

  void told(const ToldMoment& moment, TimeUs time_us) {
    const Track& track = left_;
    const bool stood = !track.stood.empty() && track.stood.back().event == moment.event;
    if (track.last != moment.event || track.last == 0 || moment.later_us >= 0) {
      begin(moment.event, stood || two_sides_ || moment.later_us >= 0 ? time_us : -1, Side::left);
      steps.back().side = Side::both;
    }
    say(steps.back(), moment.words);
  }

  std::vector<ScenarioStep> steps;

 private:
  struct Track {
    std::vector<PerformedAction> stood =
        {};             ///< moments so far at which a lesson only stood still: `event` does not count them
    uint64_t last = 0;  ///< event of the last action
  };
  Track& track_of(Side side) { return side == Side::right ? right_ : left_; }
  Side side_of(Side side) const { return two_sides_ ? side : Side::both; }

  void begin(uint64_t event, TimeUs at_us, Side side) {
    ScenarioStep& step = steps.emplace_back();
    step.when.kind = ConditionKind::event;
    step.when.value = event - track_of(side).stood.size();
    step.at_us = at_us;
    step.side = side_of(side);
  }

  const bool two_sides_;
  Track left_, right_;
};

/// What was done on the right, put among the steps of the left in its own order.
class RightDeeds {
 public:
  RightDeeds(const Run* run, Script& script) : run_(run), script_(script) {
    if (run != nullptr) deeds_ = run->simulation().performed_actions();
  }
  /// Those that come before this time, or are the first to happen then: a step that is told holds up what
  /// stands behind it.
  void put_before(TimeUs time_us) {
    if (run_ == nullptr) return;
    const auto& times = run_->timeline().event_times_us;
    const auto first = std::lower_bound(times.begin(), times.end(), time_us);
    put_up_to(static_cast<uint64_t>(first - times.begin()) -
              (first != times.end() && *first > time_us ? 1 : 0));
  }
  void put_up_to(uint64_t event) {
    for (; next_ < deeds_.size() && deeds_[next_].event <= event; ++next_)
      script_.done(deeds_[next_], Side::right);
  }

 private:
  const Run* run_;
  Script& script_;
  std::vector<PerformedAction> deeds_;
  size_t next_ = 0;
};

}  // namespace

std::vector<ToldMoment> told_moments(const Run& run) {
  std::vector<ToldMoment> told;
  size_t step = 0;
  for (const LessonStep& view : run.lesson()) {
    while (run.scenario().steps[step].title.empty()) ++step;
    if (view.reached && (told.empty() || told.back().event < view.event))
      told.push_back({view.event, run.scenario().steps[step]});
    ++step;
  }
  return told;
}

void use_protocols_of(const Run& run, const Run* beside, Scenario& scenario) {
  scenario.protocols = {run.options().protocol};
  scenario.seed = run.options().seed;
  scenario.right.reset();
  if (beside != nullptr) {
    scenario.right = RightSide{beside->options().protocol, beside->options().switches_off};
    if (beside->options().seed != scenario.seed) scenario.right->seed = beside->options().seed;
    if (scenario.right->protocol != scenario.protocols[0])
      scenario.protocols.push_back(scenario.right->protocol);
  }
  const auto has_rule = [](const Run* side, const std::string& rule) {
    return side != nullptr && side->simulation().protocol().info().has_switch(rule);
  };
  std::erase_if(scenario.switches_off,
                [&](const std::string& rule) { return !has_rule(&run, rule) && !has_rule(beside, rule); });
  for (const std::string& rule : run.options().switches_off) scenario.switches_off.push_back(rule);
}

Scenario scenario_as_played(const Run& run, const Run* beside, const std::vector<ToldMoment>& told) {
  Scenario scenario = run.scenario();
  use_protocols_of(run, beside, scenario);
  scenario.expectations.clear();
  Script script(beside != nullptr);
  RightDeeds others(beside, script);
  const auto& times = run.timeline().event_times_us;
  auto next = told.begin();
  const auto tell_before = [&](uint64_t event) {
    for (; next != told.end() && next->event < event; ++next) {
      const TimeUs time_us = std::max(times[next->event], next->later_us);
      others.put_before(time_us);
      script.told(*next, time_us);
    }
  };
  for (const PerformedAction& deed : run.simulation().performed_actions()) {
    tell_before(deed.event);
    others.put_before(deed.time_us);
    script.done(deed, Side::left);
  }
  tell_before(UINT64_MAX);
  others.put_up_to(UINT64_MAX);
  scenario.steps = std::move(script.steps);
  return scenario;
}

uint64_t event_without_pauses(const Run& run) {
  uint64_t event = run.event();
  for (const PerformedAction& performed : run.simulation().performed_actions())
    if (!performed.action && performed.event <= run.event()) --event;
  return event;
}

}  // namespace paxoscope
