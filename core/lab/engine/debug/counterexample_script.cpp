#include "engine/debug/counterexample_script.h"

#include <algorithm>

#include "base/text.h"
#include "base/words.h"
#include "engine/run/run.h"

namespace paxoscope {
namespace {

bool is_written_for(const CounterexampleScript& script, std::string_view protocol) {
  const std::vector<std::string> protocols = split_at(script.protocols, ' ');
  return std::find(protocols.begin(), protocols.end(), protocol) != protocols.end();
}

/// Returns the cluster in which `script` plays, without any steps.
Result<Scenario> script_scenario(const CounterexampleScript& script, const std::string& protocol) {
  std::string toml = concat("title = 'Counterexample'\nduration = '1min'\nprotocols = ['", protocol,
                            "']\nnetwork.latency = '", kCounterexampleStepUs, "us'\n");
  if (is_quorum_switch(script.switches)) toml += concat("without = ['", script.switches, "']\n");
  return load_scenario(concat(toml, script.settings), "counterexample");
}

Result<void> play_script_step(Run& run, const std::string& step) {
  if (step == "wait") {
    if (!run.seek(run.event() + 1)) return fail("there is no event to wait for");
    return {};
  }
  const bool names_message = !step.empty() && step.front() >= 'A' && step.front() <= 'Z';
  auto action = parse_action(names_message ? "deliver " + step : step);
  if (!action) return tl::unexpected<Error>(action.error());
  action->hold_us = kCounterexampleStepUs;
  return run.perform(*action);
}

}  // namespace

bool is_textbook_script(const CounterexampleScript& script) {
  return std::string_view(script.settings).find("options.textbook = true") != std::string_view::npos;
}

const CounterexampleScript* find_counterexample_script(std::string_view protocol,
                                                       const std::vector<std::string>& switches_off,
                                                       bool textbook) {
  for (const CounterexampleScript& script : counterexample_scripts()) {
    const std::vector<std::string> needed = split_at(script.switches, ' ');
    if (std::is_permutation(needed.begin(), needed.end(), switches_off.begin(), switches_off.end()) &&
        is_written_for(script, protocol) && is_textbook_script(script) == textbook)
      return &script;
  }
  return nullptr;
}

std::vector<std::string> companion_switches(std::string_view protocol, std::string_view switch_id) {
  for (const CounterexampleScript& script : counterexample_scripts()) {
    std::vector<std::string> switches = split_at(script.switches, ' ');
    if (switches.front() != switch_id || !is_written_for(script, protocol)) continue;
    switches.erase(switches.begin());
    return switches;
  }
  return {};
}

Result<std::unique_ptr<Run>> play_counterexample_script(const CounterexampleScript& script,
                                                        const RunOptions& options, const ProtocolMode* mode) {
  auto scenario = script_scenario(script, options.protocol);
  if (!scenario) return tl::unexpected<Error>(scenario.error());
  if (mode != nullptr) mode->apply_to(scenario->world);
  auto run = Run::create(*scenario, options);
  if (!run) return run;
  for (const std::string& step : split_at(script.steps, ';'))
    if (const Result<void> played = play_script_step(**run, step); !played)
      return fail(concat("step ", (*run)->event() + 1, ", ", quote(step), ": ", played.error().text));
  return run;
}

bool is_quorum_switch(std::string_view switch_id) {
  return switch_id.ends_with(".intersect");
}

}  // namespace paxoscope
