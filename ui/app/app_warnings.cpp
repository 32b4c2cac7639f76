// Tells the user about the parts of a scenario that the chosen protocol ignores.
#include <algorithm>

#include "base/text.h"
#include "scenarios/file/warnings.h"
#include "ui/app/app.h"

namespace paxoscope::ui {
namespace {

bool is_written_for(const Scenario& scenario, const Run* side) {
  if (side == nullptr) return true;
  const std::string& protocol = side->options().protocol;
  return (scenario.right && scenario.right->protocol == protocol) ||
         std::find(scenario.protocols.begin(), scenario.protocols.end(), protocol) !=
             scenario.protocols.end();
}

}  // namespace

void App::show_warnings() {
  constexpr size_t kMaxListed = 4;
  if (run() == nullptr) return;
  Scenario scenario = run()->scenario();
  const Run* right = run()->beside();
  // A built-in scenario for several protocols deliberately sets keys that only some of them use.
  const bool builtin =
      std::any_of(top_bar_.scenarios.begin(), top_bar_.scenarios.end(), [&](const ScenarioChoice& choice) {
        return choice.id == scenario.id && choice.title == scenario.title;
      });
  if (builtin && is_written_for(scenario, run()) && is_written_for(scenario, right)) return;
  scenario.right.reset();
  if (right != nullptr) scenario.right = RightSide{right->options().protocol, right->options().switches_off};
  const std::vector<std::string> warnings = scenario_warnings(scenario, run()->options().protocol);
  if (warnings.empty()) return;
  std::string message;
  for (size_t i = 0; i < std::min(warnings.size(), kMaxListed); ++i)
    message += concat(i == 0 ? "" : " ", "Warning: ", warnings[i], ".");
  if (warnings.size() > kMaxListed)
    message +=
        concat(" Save the scenario and use 'paxoscope run' to list all ", warnings.size(), " warnings.");
  show_notice(message);
}

}  // namespace paxoscope::ui
