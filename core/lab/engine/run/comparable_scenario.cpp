#include "engine/run/comparable_scenario.h"

#include <algorithm>
#include <utility>

#include "engine/file/setup_edit.h"
#include "engine/file/writer.h"

namespace paxoscope {
namespace {

bool has_workload(const Run& run) {
  const auto adds_client = [](const Action& action) { return action.kind == ActionKind::add_client; };
  const std::vector<ScenarioStep>& steps = run.scenario().steps;
  return !run.scenario().world.clients.empty() ||
         std::any_of(run.journal().begin(), run.journal().end(),
                     [&](const JournalEntry& entry) { return adds_client(entry.action); }) ||
         std::any_of(steps.begin(), steps.end(), [&](const ScenarioStep& step) {
           return std::any_of(step.actions.begin(), step.actions.end(), adds_client);
         });
}

/// Returns the actions and remarks of the steps that `run` reaches, now or later, each at its time.
std::vector<ScenarioStep> timed_steps(const Run& run) {
  const std::vector<ScenarioStep>& script = run.scenario().steps;
  const Simulation& simulation = run.simulation();
  RunState state = simulation.state_at(0);
  std::vector<ScenarioStep> steps;
  do {
    while (steps.size() < state.director.reached().size()) {
      const ScenarioStep& step = script[steps.size()];
      ScenarioStep timed;
      timed.at_us = state.world.now_us();
      for (const Action& action : step.actions) timed.at_us -= action.hold_us;
      // The script comes first among the events of one time, but its action must follow what it has waited
      // for.
      if (!step.actions.empty() && step.when.kind != ConditionKind::none) ++timed.at_us;
      timed.at_us = std::clamp(timed.at_us, steps.empty() ? 0 : steps.back().at_us, run.end_us());
      // What was done on an earlier right side gives way to the left side's actions.
      if (step.side != Side::right && step.side != Side::only_right) timed.actions = step.actions;
      timed.title = step.title;
      timed.text = step.text;
      steps.push_back(std::move(timed));
    }
  } while (steps.size() < script.size() && simulation.replay(state));
  return steps;
}

}  // namespace

bool is_written_for(const Scenario& scenario, const std::string& protocol) {
  return (scenario.right && scenario.right->protocol == protocol) ||
         std::find(scenario.protocols.begin(), scenario.protocols.end(), protocol) !=
             scenario.protocols.end();
}

Result<std::optional<Scenario>> comparable_scenario(const Run& run, const std::string& right_protocol,
                                                    bool expects_clients) {
  Scenario scenario = run.scenario();
  const bool needs_commands = !scenario.world.same_commands && (expects_clients || has_workload(run));
  const bool needs_times =
      !right_protocol.empty() && right_protocol != run.options().protocol &&
      !is_written_for(scenario, right_protocol) &&
      std::any_of(scenario.steps.begin(), scenario.steps.end(),
                  [](const ScenarioStep& step) { return step.when.kind != ConditionKind::none; });
  if (!needs_commands && !needs_times) return std::nullopt;
  scenario.world.same_commands |= needs_commands;
  if (needs_times) {
    scenario.steps = timed_steps(run);
    scenario.expectations.clear();
    scenario.lesson.reset();
  }
  return write_loadable_scenario(scenario)
      .and_then([&](const std::string& source) { return load_edited_scenario(source, scenario.id); })
      .map([](Scenario edited) { return std::optional(std::move(edited)); });
}

}  // namespace paxoscope
