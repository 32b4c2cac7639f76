#include "engine/run/completeness.h"

#include <algorithm>

#include "base/text.h"
#include "engine/run/run.h"
#include "view/describe_text.h"

namespace paxoscope {

namespace {

bool needs_whole_history(const Expectation& expectation) {
  return expectation.kind == Expectation::Kind::history_linearizable ||
         expectation.kind == Expectation::Kind::no_violation;
}

/// Returns, for example, "at 2.000 s, when 'decided 5', do 'crash A'".
std::string outline_of(const ScenarioStep& step) {
  std::string text;
  const auto add = [&](const std::string& part) { append_item(text, ", ", part); };
  if (step.at_us >= 0) add("at " + time_label(step.at_us));
  if (step.after_us >= 0) add("after " + time_label(step.after_us));
  if (step.when.kind != ConditionKind::none) add("when " + quote(format_condition(step.when)));
  if (step.then_us >= 0) add("then " + time_label(step.then_us));
  if (!step.actions.empty()) add("do " + quote(format_action(step.actions.front())));
  if (step.actions.size() > 1) text += concat(" and ", step.actions.size() - 1, " more");
  return text;
}

}  // namespace

bool is_cut_short(const RunState& state, const Scenario& scenario) {
  if (state.world.event() < kMaxRunEvents) return false;
  const auto is_due = [&](TimeUs time_us) { return time_us >= 0 && time_us <= scenario.duration_us; };
  World world = state.world;  // Looking for the next event drops stale ones from the queue.
  return is_due(world.next_event_us()) || is_due(state.director.due_us(world.now_us(), state.progress));
}

std::vector<ExpectationResult> exceeded_limits(const RunState& state, const Scenario& scenario) {
  std::vector<ExpectationResult> results;
  if (is_cut_short(state, scenario))
    results.push_back({concat("the run stopped at the limit of ", kMaxRunEvents / 1000, ",000 events, at ",
                              time_label(state.world.now_us()), " of ", time_label(scenario.duration_us),
                              "; shorten 'duration', or use fewer servers or clients"),
                       false, true});
  const History& history = state.world.history();
  if (history.full() &&
      std::any_of(scenario.expectations.begin(), scenario.expectations.end(), needs_whole_history))
    results.push_back(
        {concat("the client history reached its limit of ", History::kMaxEvents / 1000, ",000 events at ",
                time_label(history.at(history.length()).time_us),
                ", so linearizability was not checked after that; shorten 'duration', or limit the "
                "clients' 'operations'"),
         false, true});
  return results;
}

std::vector<UnreachedStep> unreached_steps(const RunState& state, const Scenario& scenario) {
  std::vector<UnreachedStep> steps;
  for (size_t i = state.director.reached().size(); i < scenario.steps.size(); ++i)
    steps.push_back({static_cast<uint32_t>(i + 1), outline_of(scenario.steps[i])});
  return steps;
}

std::optional<ExpectationResult> missed_actions(const Run& run, const RunSummary& summary) {
  if (!run.simulation().at_end() || summary.cut_short || !summary.violations.empty() ||
      !run.journal().empty())
    return std::nullopt;
  for (const UnreachedStep& step : summary.unreached_steps)
    if (const std::vector<Action>& actions = run.scenario().steps[step.number - 1].actions; !actions.empty())
      return ExpectationResult{concat("the run ended before step ", step.number, " did ",
                                      quote(format_action(actions.front())), "; change when step ",
                                      summary.unreached_steps.front().number, " is due, or raise 'duration'"),
                               false, true};
  return std::nullopt;
}

}  // namespace paxoscope
