#include "engine/run/rest_outlook.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "base/hash.h"
#include "engine/run/properties/trial_pace.h"
#include "engine/run/run_state.h"

namespace paxoscope {
namespace {

uint64_t standing_hash(const World::Host& host, bool with_log) {
  if (!host.server) return 0;
  const Facts& facts = host.facts;
  return hash_of(facts.leads, facts.runs, facts.standing, host.server->aims().follows,
                 with_log ? facts.decided : 0, with_log ? facts.length : 0);
}

}  // namespace

uint64_t find_rest_event(RunState trial, const std::function<bool(RunState&)>& visit) {
  constexpr TimeUs kCalmPeriods = 10, kMaxCalmSpans = 4;
  World& world = trial.world;
  const TrialPace pace = trial_pace(world);
  const TimeUs calm_us = kCalmPeriods * pace.period_us, start_us = world.now_us();
  const uint64_t last_event = world.event() + pace.max_events;
  const bool with_logs = std::all_of(world.clients().begin(), world.clients().end(),
                                     [](const World::Client& client) { return client.gone; });
  std::vector<uint64_t> standings;
  standings.reserve(world.hosts().size());
  for (const World::Host& host : world.hosts()) standings.push_back(standing_hash(host, with_logs));

  uint64_t rest_event = world.event(), restless_event = world.event();
  for (TimeUs changed_us = start_us; world.event() < last_event;) {
    const TimeUs next_us = world.next_event_us();
    if (next_us < 0 || next_us - changed_us > calm_us) return rest_event;
    if (next_us - start_us > kMaxCalmSpans * calm_us) break;
    RunRecorder recorder(world.protocol(), trial.director, nullptr, nullptr);
    if (!step_world(trial, recorder)) return rest_event;
    bool changes = (after_event(trial, recorder) & kFlagSettled) != 0 && with_logs;
    if (!visit(trial)) return UINT64_MAX;
    for (size_t i = 0; i < standings.size(); ++i) {
      if (world.hosts()[i].id != world.touched()) continue;
      const uint64_t standing = standing_hash(world.hosts()[i], with_logs);
      changes |= std::exchange(standings[i], standing) != standing;
    }
    if (world.now_us() - start_us <= calm_us) restless_event = world.event();
    if (!changes) continue;
    rest_event = world.event();
    changed_us = world.now_us();
  }
  return std::min(rest_event, restless_event);
}

}  // namespace paxoscope
