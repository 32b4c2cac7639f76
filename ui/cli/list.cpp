#include "ui/cli/list.h"

#include <algorithm>
#include <cstring>
#include <span>
#include <vector>

#include "base/json_writer.h"
#include "scenarios/builtin.h"
#include "ui/cli/command.h"

namespace paxoscope::command {

namespace {

using BuiltinScenarios = std::span<const BuiltinScenario>;

std::string heading_of(const BuiltinScenario& scenario) {
  return concat(scenario.minutes != 0 ? "Lessons: " : "Lab: ", scenario.topic);
}

void print_scenario_table(BuiltinScenarios scenarios) {
  std::vector<std::string> headings;
  size_t id_width = 0, protocol_width = 0;
  for (const BuiltinScenario& scenario : scenarios) {
    std::string heading = heading_of(scenario);
    if (std::ranges::find(headings, heading) == headings.end()) headings.push_back(std::move(heading));
    id_width = std::max(id_width, std::strlen(scenario.id));
    protocol_width = std::max(protocol_width, std::strlen(scenario.protocol));
  }
  const auto column = [](std::string text, size_t width) {
    return text.append(width + 2 - text.size(), ' ');
  };
  for (const std::string& heading : headings) {
    say(heading);
    for (const BuiltinScenario& scenario : scenarios)
      if (heading_of(scenario) == heading)
        say("  ", column(scenario.id, id_width), column(scenario.protocol, protocol_width), scenario.title);
    say();
  }
  say("View one with 'paxoscope open ID', or simulate it with 'paxoscope run ID'.");
}

void print_scenario_lines(BuiltinScenarios scenarios) {
  for (const BuiltinScenario& scenario : scenarios)
    say(json_line({{"id", scenario.id},
                   {"title", scenario.title},
                   {"topic", scenario.topic},
                   {"protocol", scenario.protocol},
                   {"lesson", scenario.minutes != 0}}));
}

}  // namespace

int list_scenarios(const ListArguments& arguments) {
  const BuiltinScenarios scenarios = all_builtins();
  arguments.json ? print_scenario_lines(scenarios) : print_scenario_table(scenarios);
  return kHeld;
}

}  // namespace paxoscope::command
