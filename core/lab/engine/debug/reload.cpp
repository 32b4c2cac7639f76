#include "engine/debug/reload.h"

#include <algorithm>
#include <utility>

#include "base/words.h"
#include "engine/file/writer.h"
#include "engine/run/run.h"

namespace paxoscope {

Result<ReloadedRun> reload_run(Run& before, RunOptions options, std::string_view old_toml,
                               std::string_view toml, const std::string& name) {
  Result<Scenario> scenario = load_scenario_file(toml, name);
  if (!scenario) return fail(scenario.error().text);
  const Scenario old = load_scenario(old_toml, name).value_or(before.scenario());
  // The run carries its text, because Undo can bring back one with another text under the same title.
  if (!scenario->lesson) scenario->edited_source = toml;
  // A run is extended to reach the same moment, as it is when the user plays past its end.
  if (!scenario->lesson && before.simulation().now_us() > scenario->duration_us) {
    scenario->duration_us = before.simulation().now_us();
    if (const Result<void> written = put(write_scenario(*scenario), scenario->edited_source); !written)
      return fail(written.error().text);
  }
  if (options.right && options.right->seed == options.seed) options.right->seed.reset();
  if (options.right && options.right->protocol == options.protocol) options.right->protocol.clear();
  if (scenario->seed != old.seed) options.seed = scenario->seed;
  if (scenario->right != old.right) options.right.reset();
  if (scenario->world.servers != old.world.servers) options.servers = 0;
  if (scenario->protocols != old.protocols) {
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
