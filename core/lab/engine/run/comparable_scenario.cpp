#include "engine/run/comparable_scenario.h"

#include <algorithm>
#include <utility>

#include "engine/file/setup_edit.h"
#include "engine/file/writer.h"
#include "engine/run/experiment_script.h"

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
  const bool has_foreign_condition =
      !right_protocol.empty() && right_protocol != run.options().protocol &&
      !is_written_for(scenario, right_protocol) &&
      std::any_of(scenario.steps.begin(), scenario.steps.end(), [](const ScenarioStep& step) {
        return step.when.kind != ConditionKind::none && step.author == StepAuthor::none;
      });
  // A script's questions, expectations and sides are worth more than the places of the user's actions.
  const bool needs_places =
      has_foreign_condition || (!run.journal().empty() && run.beside() == nullptr &&
                                !is_narrated(scenario, false) && !has_sided_steps(scenario));
  if (!needs_commands && !needs_places) return std::nullopt;
  scenario.world.same_commands |= needs_commands;
  const auto as_optional = [](Scenario edited) { return std::optional(std::move(edited)); };
  if (!needs_places)
    return write_loadable_scenario(scenario)
        .and_then([&](const std::string& source) { return load_edited_scenario(source, scenario.id); })
        .map(as_optional);
  PlacedActions actions =
      place_actions(run.simulation(), {.keeps_script_times = true, .keeps_remarks = true});
  name_messages(actions, 0);
  return with_script(std::move(scenario), actions).map(as_optional);
}

}  // namespace paxoscope
