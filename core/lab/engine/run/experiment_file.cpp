#include "engine/run/experiment_file.h"

#include <algorithm>

#include "base/ascii.h"
#include "base/text.h"
#include "base/utf8.h"
#include "engine/file/server_marks.h"
#include "engine/file/writer.h"
#include "engine/run/played.h"
#include "engine/run/run_inputs.h"
#include "scenarios/builtin.h"
#include "view/describe_text.h"
#include "world/describe_names.h"

namespace paxoscope {
namespace {

bool has_builtin_title(const Scenario& scenario) {
  if (scenario.topic == kDemonstrationTopic) return true;
  const auto builtins = all_builtins();
  return scenario.topic != kOwnTopic &&
         std::any_of(builtins.begin(), builtins.end(),
                     [&](const BuiltinScenario& builtin) { return scenario.title == builtin.title; });
}

/// Describes as many of `actions` as fit into `max_bytes`, and at least the start of the first.
std::string list_actions(const std::vector<Action>& actions, const std::vector<std::string>& names,
                         size_t max_bytes) {
  std::string list;
  for (size_t i = 0; i < actions.size(); ++i) {
    const std::string item = describe_action(actions[i], names);
    if (list.size() + item.size() > max_bytes)
      return list.empty() ? concat(item.substr(0, item.rfind(' ', max_bytes)), "…")
                          : concat(list, " and ", actions.size() - i, " more");
    append_item(list, ", ", item);
  }
  return list;
}

/// Capitalizes `text` unless it begins with a server's name, such as n1.
std::string as_title(std::string text, const std::vector<std::string>& names) {
  const std::string first_word = text.substr(0, text.find(' '));
  return std::find(names.begin(), names.end(), first_word) == names.end() ? capital(std::move(text)) : text;
}

/// Gives each step of a script without narration a title, so that the lab lists it.
void title_steps(Scenario& scenario) {
  constexpr size_t kMaxBytes = 100;
  // A titled step would make each side wait for the other's events, and a lesson would stop there.
  if (scenario.right || scenario.lesson) return;
  for (const ScenarioStep& step : scenario.steps)
    if (!step.title.empty()) return;
  for (ScenarioStep& step : scenario.steps)
    step.title = capital(list_actions(step.actions, marking_names(), kMaxBytes));
}

bool only_left_lacks_rule(const Run& left, const Run& right) {
  const std::vector<std::string>& lacked = right.options().switches_off;
  return std::any_of(
      left.options().switches_off.begin(), left.options().switches_off.end(),
      [&](const std::string& rule) { return std::find(lacked.begin(), lacked.end(), rule) == lacked.end(); });
}

ScenarioStep without_narration(const ScenarioStep& step) {
  ScenarioStep plain;
  copy_place(step, plain);
  plain.author = step.author;
  plain.is_off = step.is_off;
  plain.actions = step.actions;
  plain.side = step.side;
  return plain;
}

/// Returns whether nothing would be lost if the run's script consisted only of its actions at their places.
bool has_only_actions(const Run& run) {
  const Scenario& scenario = run.scenario();
  const size_t reached = run.simulation().last_state().director.reached().size();
  for (size_t i = 0; i < scenario.steps.size(); ++i)
    if (const ScenarioStep& step = scenario.steps[i];
        step.author == StepAuthor::none && (i >= reached || !step.title.empty()))
      return false;
  return run.beside() == nullptr;
}

Result<Scenario> placed_scenario(const Run& run) {
  Scenario scenario = run.scenario();
  use_protocols_of(run, nullptr, scenario);
  if (has_builtin_title(scenario)) scenario.summary.clear();
  scenario.title = experiment_title(run);
  scenario.topic = kOwnTopic;
  return with_script(std::move(scenario), place_actions(run.simulation(), {.keeps_script_times = true}));
}

}  // namespace

std::vector<Action> user_actions(const Run& run) {
  std::vector<Action> actions;
  for (const ScenarioStep& step : run.scenario().steps)
    if (step.author == StepAuthor::user && !step.is_off)
      actions.insert(actions.end(), step.actions.begin(), step.actions.end());
  for (const JournalEntry& entry : run.journal()) actions.push_back(entry.action);
  return actions;
}

std::string experiment_title(const Run& run) {
  constexpr size_t kMinListBytes = 28, kMaxListBytes = 60;
  const Scenario& scenario = run.scenario();
  const std::vector<Action> actions = user_actions(run);
  if (actions.empty() || !has_builtin_title(scenario)) return scenario.title;
  // Faults tell experiments apart better than the writes that most of them begin with.
  std::vector<Action> faults, writes;
  for (const Action& action : actions) {
    if (action.kind == ActionKind::add_spare) continue;  // The reconfiguration names the new server.
    (action.kind == ActionKind::propose ? writes : faults).push_back(action);
  }
  if (faults.empty() && writes.empty()) faults.push_back(actions.front());
  const bool has_script =
      std::any_of(scenario.steps.begin(), scenario.steps.end(),
                  [](const ScenarioStep& step) { return step.author != StepAuthor::user; });
  const std::string origin = has_script ? concat(" (", scenario.title, ")") : "";
  const size_t max_bytes = std::max(kMinListBytes, kMaxListBytes - std::min(kMaxListBytes, origin.size()));
  return as_title(list_actions(faults.empty() ? writes : faults, run.names(), max_bytes), run.names()) +
         origin;
}

Result<Scenario> experiment_scenario(const Run& run, const Run* right, bool narrated) {
  if (right != nullptr && only_left_lacks_rule(run, *right))
    return fail(
        "This comparison cannot be saved: a scenario file can disable a rule on both sides or on the right "
        "only, but not on the left only. Swap the sides, or copy a link instead.");
  Scenario scenario =
      scenario_as_played(run, right, narrated ? told_moments(run) : std::vector<ToldMoment>());
  if (!narrated) scenario.lesson.reset();
  if (!narrated || (run.scenario().steps.empty() && has_builtin_title(scenario))) scenario.summary.clear();
  scenario.title = experiment_title(run);
  scenario.topic = kOwnTopic;
  title_steps(scenario);
  const Result<std::string> text = write_loadable_scenario(scenario);
  if (text) return scenario;
  if (narrated) return experiment_scenario(run, right, false);
  return fail(concat("This run cannot be saved as a file: ", text.error().text, ". Copy a link instead."));
}

Result<std::string> experiment_file(const Run& run) {
  const RunOptions& options = run.options();
  const bool is_new_experiment = !run.journal().empty() || experiment_title(run) != run.scenario().title;
  if (is_new_experiment && has_only_actions(run))
    if (const Result<Scenario> placed = placed_scenario(run)) return placed->edited_source;
  if (run.journal().empty() && right_inputs(run).protocol.empty() &&
      (run.beside() == nullptr || !only_left_lacks_rule(run, *run.beside()))) {
    // The script has not been changed, so its later steps are kept too.
    Scenario scenario = run.scenario();
    const bool is_same_run = options.protocol == scenario.protocols.front() && options.switches_off.empty();
    if (is_same_run && options.seed == scenario.seed && options.servers == 0) return std::string();
    scenario.seed = options.seed;
    if (!is_same_run) {
      use_protocols_of(run, run.beside(), scenario);
      scenario.lesson.reset();
    }
    if (Result<std::string> text = write_loadable_scenario(scenario)) return text;
  }
  const Result<Scenario> scenario = experiment_scenario(run, run.beside(), true);
  if (!scenario) return fail(scenario.error().text);
  // The steps that the run has not reached yet follow, because the file may replace the only copy of them.
  Scenario whole = *scenario;
  for (const Run* side : {&run, run.beside()}) {
    if (side == nullptr) continue;
    const RunState& last = side->simulation().last_state();
    const bool is_told = side == &run && (whole.lesson || !run.scenario().lesson);
    for (const ScenarioStep& step : last.director.remaining_steps(last.world.now_us(), last.world.event(),
                                                                  last.progress, run.beside() != nullptr))
      whole.steps.push_back(is_told ? step : without_narration(step));
  }
  if (Result<std::string> text = write_loadable_scenario(whole)) return text;
  return write_scenario(*scenario);
}

std::string file_stem(std::string_view title) {
  constexpr size_t kMaxBytes = 60;
  std::string stem;
  bool after_gap = false;
  while (!title.empty() && stem.size() < kMaxBytes) {
    uint32_t code = 0;
    const size_t length = decode_utf8(title, code);
    // U+2000 to U+2BFF are punctuation, arrows and symbols.
    const bool is_letter = length == 1 ? is_ascii_alphanumeric(title[0])
                                       : length > 1 && code >= 0xc0 && (code < 0x2000 || code >= 0x2c00);
    if (is_letter) stem += concat(after_gap && !stem.empty() ? "-" : "", title.substr(0, length));
    after_gap = !is_letter;
    title.remove_prefix(std::max<size_t>(length, 1));
  }
  return ascii_lowercase(stem);
}

}  // namespace paxoscope
