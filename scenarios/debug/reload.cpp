#include "scenarios/debug/reload.h"

#include <algorithm>
#include <utility>

#include "scenarios/run/run.h"

namespace paxoscope {

Result<ReloadedRun> reload_run(Run& before, RunOptions options, std::string_view toml,
                               const std::string& name) {
  const Result<Scenario> scenario = load_scenario(toml, name);
  if (!scenario) return fail(scenario.error().text);
  if (scenario->seed != before.scenario().seed) options.seed = scenario->seed;
  if (scenario->right != before.scenario().right) options.right.reset();
  if (scenario->protocols != before.scenario().protocols) {
    options.protocol.clear();
    options.switches_off.clear();
  }
  auto created = Run::create(*scenario, options);
  if (!created) return fail(created.error().text);
  Run& run = **created;
  const size_t skipped = run.replay_actions_of(before).size();
  // Several events can share a time, so the new run goes as far among them as the old one had.
  const auto first_now = [&](const Run& side) {
    const std::vector<TimeUs>& times = side.timeline().event_times_us;
    return static_cast<uint64_t>(std::lower_bound(times.begin(), times.end(), before.simulation().now_us()) -
                                 times.begin());
  };
  run.seek(std::min(run.event(), first_now(run) + before.event() - first_now(before)));
  return ReloadedRun{std::move(*created), skipped};
}

}  // namespace paxoscope
