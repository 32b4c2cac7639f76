#include "engine/run/director.h"

#include <algorithm>

#include "base/text.h"
#include "engine/file/compound_condition.h"
#include "engine/file/server_marks.h"
#include "engine/run/rest_outlook.h"
#include "engine/run/run_state.h"
#include "engine/run/variable_conditions.h"

namespace paxoscope {

namespace {

/// The step waits for an event of the other one of two runs, which this one does not have.
bool waits_for_other(const ScenarioStep& step, Side plays) {
  return step.when.kind == ConditionKind::event &&
         (step.side == Side::right || step.side == Side::only_right) != (plays == Side::right);
}

/// Returns nothing unless `when` is about the run's achievements.
std::optional<bool> is_achieved(const Condition& when, const Progress& progress) {
  switch (when.kind) {
    case ConditionKind::decided:
      return (when.server == 0 ? progress.decided_index() : progress.decided_index(when.server)) >=
             when.value;
    case ConditionKind::sealed:
      return progress.sealed(when.server) >= when.value;
    case ConditionKind::configuration:
      return progress.configuration(when.server) >= when.value;
    default:
      return std::nullopt;
  }
}

/// Takes the bits of its simple conditions from the low end of `met`.
bool holds_for(const Condition& condition, const RunState& state, MetConditions& met, ServerId subject) {
  if (condition.operands.empty()) {
    if ((std::exchange(met, met >> 1) & 1) != 0) return true;
    uint64_t position = 0;
    return condition.kind == ConditionKind::comparison ? holds(condition.comparison, state.world, subject)
                                                       : holds_in_state(condition, state, position);
  }
  size_t count = 0;
  for (const Condition& operand : condition.operands)
    count += holds_for(operand, state, met, subject) ? 1 : 0;
  return condition.kind == ConditionKind::all_of ? count == condition.operands.size()
                                                 : (count != 0) == (condition.kind == ConditionKind::any_of);
}

}  // namespace

bool holds_at_event(const Condition& condition, const RunState& state, MetConditions met, ServerId subject) {
  const std::vector<const Condition*> simple = simple_conditions(condition);
  const auto lacks_server = [](const Condition* one) {
    return one->kind == ConditionKind::comparison && one->comparison.left.server == 0;
  };
  if (subject != 0 || std::none_of(simple.begin(), simple.end(), lacks_server))
    return holds_for(condition, state, met, subject);
  const std::vector<ServerId>& servers = state.world.config().servers;
  return std::any_of(servers.begin(), servers.end(),
                     [&](ServerId id) { return holds_at_event(condition, state, met, id); });
}

bool holds_in_state(const Condition& condition, const RunState& state, uint64_t& position) {
  if (condition.kind == ConditionKind::comparison || !condition.operands.empty())
    return holds_at_event(condition, state, 0);
  if (condition.kind == ConditionKind::state) return holds(condition.state, state);
  if (condition.kind == ConditionKind::event) return state.world.event() >= condition.value;
  if (condition.kind != ConditionKind::claim) return is_achieved(condition, state.progress).value_or(false);
  const Claim& claim = condition.claim;
  return claim.of_future ? holds(claim, state.world.futures())
                         : holds(claim, state.world.history(), position);
}

void Director::saw(ConditionKind kind, ServerId server, ServerId other, std::string_view text) {
  const auto meets = [&](const Condition& when) {
    return when.kind == kind && (when.server == 0 || when.server == server) &&
           (when.other == 0 || when.other == other) && (when.text.empty() || when.text == text);
  };
  if (waits_for(kind) && meets(current().when)) seen_ = true;
  const auto mark = [&](const Condition& when, MetConditions& met) {
    const std::vector<const Condition*> simple = simple_conditions(when);
    for (size_t i = 0; i < simple.size(); ++i) met |= MetConditions{meets(*simple[i])} << i;
  };
  if (waits_for_compound()) mark(current().when, met_);
  if (watched_ != nullptr) mark(*watched_, met_watched_);
}

void Director::look(const RunState& state) {
  if (waits_for(ConditionKind::event)) seen_ = state.world.event() - moments_ >= current().when.value;
  if (waits_for(ConditionKind::state) || waits_for(ConditionKind::claim))
    seen_ = holds_in_state(current().when, state, looked_to_);
  if (waits_for(ConditionKind::comparison) || waits_for_compound())
    seen_ = holds_at_event(current().when, state, std::exchange(met_, 0));
  look_ahead(state);
}

void Director::saw_event(EventKind kind, TimeUs now_us) {
  if (kind == EventKind::action) rest_event_.reset();
  if (kind == EventKind::action || kind == EventKind::script || kind == EventKind::initial) return;
  instant_events_ = events_at(now_us) + 1;
  instant_us_ = now_us;
}

void Director::look_ahead(const RunState& state) {
  while (!done() && action_ == 0 && !holds(state.progress)) {
    const bool awaits_rest = current().when.kind == ConditionKind::rest;
    if (!awaits_rest && current().author == StepAuthor::none) return;
    if (!rest_event_) {
      rest_event_ = UINT64_MAX;  // The copy's director must not look ahead itself.
      rest_event_ = find_rest_event(state, [](RunState& trial) {
        trial.director.look(trial);
        return !trial.director.holds(trial.progress);
      });
    }
    if (state.world.event() < *rest_event_) return;
    if (awaits_rest)
      seen_ = true;
    else
      skip(state.world.now_us(), state.world.event(), state.progress,
           kUnreachedPlace);
  }
}

void Director::skip(TimeUs now_us, uint64_t event, const Progress& progress, const char* reason) {
  const auto step = static_cast<uint32_t>(reached_.size());
  for (uint32_t action = 0; action < std::max<size_t>(current().actions.size(), 1); ++action)
    skipped_.push_back({step, action, now_us, event, actions().empty() ? "" : reason});
  reach(now_us, event, progress);
}

std::vector<std::string> Director::errors() const {
  std::vector<std::string> errors;
  for (const SkippedStepAction& one : skipped_)
    if (!one.reason.empty())
      errors.push_back(concat("the scripted action '",
                              named_action(format_action(scenario_->steps[one.step].actions[one.action]),
                                           narration_names(*scenario_)),
                              "' could not be performed: ", one.reason));
  return errors;
}

bool Director::holds(const Progress& progress) const {
  const Condition& when = current().when;
  if (when.kind == ConditionKind::none) return true;
  if (when.kind == ConditionKind::decided_more) return progress.decided_index() >= decided_then_ + when.value;
  if (when.kind == ConditionKind::campaign)
    return progress.elections().campaigns >= elections_then_.campaigns + when.value;
  if (when.kind == ConditionKind::new_leader)
    return progress.elections().takeovers >= elections_then_.takeovers + when.value;
  return is_achieved(when, progress).value_or(seen_ || waits_for_other(current(), plays_));
}

TimeUs Director::earliest_us() const {
  const ScenarioStep& step = current();
  const TimeUs then = step.then_us >= 0 && held_us_ >= 0 ? held_us_ + step.then_us : 0;
  if (step.at_us >= 0) return std::max(then, step.at_us);
  if (step.after_us >= 0) return std::max(then, reached_us_ + step.after_us);
  return then;
}

void Director::reach(TimeUs now_us, uint64_t event, const Progress& progress) {
  reached_.push_back(event);
  action_ = 0;
  seen_ = false;
  looked_to_ = 0;
  held_us_ = -1;
  reached_us_ = now_us;
  decided_then_ = progress.decided_index();
  elections_then_ = progress.elections();
  rest_event_.reset();
}

void Director::settle(TimeUs now_us, uint64_t event, const Progress& progress) {
  while (!done()) {
    if (current().then_us >= 0 && held_us_ < 0 && holds(progress)) held_us_ = now_us;
    const bool taken = paced() && !reached_.empty() && reached_.back() == event;
    // What is only done on the other side must not hold up what is done here.
    const bool passes = skips(current()) || (waits_for_other(current(), plays_) && current().title.empty());
    if (!passes && (taken || !actions().empty() || now_us < earliest_us() || !holds(progress) ||
                    (now_us == earliest_us() && lets_event_first(now_us))))
      return;
    is_silent() ? skip(now_us, event, progress) : reach(now_us, event, progress);
  }
}

TimeUs Director::due_us(TimeUs now_us, const Progress& progress) const {
  if (done() || (actions().empty() && !paced() && !is_silent())) return -1;
  if (action_ == 0 && !holds(progress)) return -1;
  return std::max(now_us, earliest_us());
}

std::vector<ScenarioStep> Director::remaining_steps(TimeUs now_us, uint64_t event, const Progress& progress,
                                                    bool is_one_of_two) const {
  if (done()) return {};
  std::vector<ScenarioStep> steps(1);
  steps.insert(steps.end(), scenario_->steps.begin() + std::ssize(reached_), scenario_->steps.end());
  ScenarioStep &wait = steps[0], &next = steps[1];
  wait.when.kind = ConditionKind::event;
  wait.when.value = event - moments_;
  next.actions.erase(next.actions.begin(), next.actions.begin() + static_cast<ptrdiff_t>(action_));
  if (next.after_us >= 0 || held_us_ >= 0) {
    next.after_us = std::max<TimeUs>(earliest_us() - now_us, 0);
    next.at_us = -1;
  }
  const bool is_met = action_ > 0 || holds(progress);
  if (is_met) {
    next.when = wait.when;  // What has met the condition may not happen again.
    next.then_us = -1;
  } else if (next.when.kind == ConditionKind::decided_more) {
    next.when.kind = ConditionKind::decided;
    next.when.value += decided_then_;
  } else if (next.when.kind == ConditionKind::campaign) {
    next.when.value -= progress.elections().campaigns - elections_then_.campaigns;
  } else if (next.when.kind == ConditionKind::new_leader) {
    next.when.value -= progress.elections().takeovers - elections_then_.takeovers;
  }
  if (!is_one_of_two) return steps;
  std::vector<ScenarioStep> own;
  for (ScenarioStep step : steps) {
    const bool is_others = own.size() > 1 && waits_for_other(step, plays_);
    if (skips(step) || (is_others && step.title.empty())) continue;
    if (is_others) step.when = wait.when;
    if (!acts_in(step)) step.actions.clear();
    step.side = only_on(plays_);
    own.push_back(std::move(step));
  }
  return own;
}

void Director::action_done(TimeUs now_us, uint64_t event, const Progress& progress,
                           const std::string& error) {
  if (!error.empty())
    skipped_.push_back(
        {static_cast<uint32_t>(reached_.size()), static_cast<uint32_t>(action_), now_us, event, error});
  if (++action_ == actions().size()) reach(now_us, event, progress);
}

}  // namespace paxoscope
