#include "engine/run/stepper.h"

#include <algorithm>

#include "base/assert.h"
#include "base/words.h"
#include "engine/run/early_warnings.h"

namespace paxoscope {

bool Stepper::meets(const Stop& stop, uint64_t event) const {
  PAXO_ASSERT(event <= simulation_.last_event());
  if (!stop.guard.empty()) {
    Stop plain = stop, guard(StepUnit::event);
    plain.guard.swap(guard.guard);
    return meets(plain, event) && watchpoint(guard).is_hit_at(event);
  }
  if (stop.server != 0 && stop.unit != StepUnit::watch && simulation_.actor_at(event) != stop.server)
    return false;
  switch (stop.unit) {
    case StepUnit::event:
      return true;
    case StepUnit::delivery:
      return simulation_.has_flag(event, kFlagDelivery);
    case StepUnit::change:
      return simulation_.has_flag(event, kFlagChange);
    case StepUnit::decided:
      return simulation_.has_flag(event, kFlagDecided);
    case StepUnit::leader:
      return simulation_.has_flag(event, kFlagLeader);
    case StepUnit::narration:
      return simulation_.has_flag(event, kFlagNarration);
    case StepUnit::settled:
      return simulation_.has_flag(event, kFlagSettled);
    case StepUnit::violation:
      return simulation_.has_flag(event, kFlagViolation) &&
             (stop.message.empty() || violates(stop.message, event));
    case StepUnit::message:
      return sends(stop.message, event);
    case StepUnit::line:
      return code_.executes(stop.message, event);
    case StepUnit::breakpoint:
      return hits_breakpoint(event);
    case StepUnit::number:
      return read_number(stop.message, UINT32_MAX) == event;
    case StepUnit::condition:
    case StepUnit::watch:
      return watchpoint(stop).is_hit_at(event);
  }
  return true;
}

Watchpoint& Stepper::watchpoint(const Stop& stop) const {
  for (const std::unique_ptr<Watchpoint>& known : watchpoints_)
    if (known->stop() == stop) return *known;
  // Each holds a copy of the run, so there is room only for the breakpoints and one search, with their
  // guards.
  if (watchpoints_.size() >= 2 * (breakpoints_.size() + 1)) watchpoints_.clear();
  return *watchpoints_.emplace_back(std::make_unique<Watchpoint>(simulation_, stop));
}

std::optional<uint64_t> Stepper::find(const Stop& stop, bool backwards) {
  const uint64_t from = simulation_.event();
  std::optional<uint64_t> found;
  for (uint64_t event = from; !found && (!backwards || event > 1);) {
    event = backwards ? event - 1 : event + 1;
    if (event > simulation_.last_event()) simulation_.seek(event);
    if (event > simulation_.last_event()) break;
    if (meets(stop, event)) found = event;
  }
  simulation_.go_to(from);
  return found;
}

std::vector<Violation> Stepper::violations_at(uint64_t event) const {
  const size_t earlier = event == 0 ? 0 : simulation_.state_at(event - 1).checker.violations().size();
  const RunState after = simulation_.state_at(event);
  const std::vector<Violation>& all = after.checker.violations();
  return {all.begin() + static_cast<std::ptrdiff_t>(earlier), all.end()};
}

bool Stepper::violates(std::string_view check_id, uint64_t event) const {
  const std::vector<Violation> violations = violations_at(event);
  return std::any_of(violations.begin(), violations.end(),
                     [&](const Violation& violation) { return violation.check == check_id; });
}

bool Stepper::stops_for_violation(uint64_t event) const {
  if (!simulation_.has_flag(event, kFlagViolation)) return false;
  return !passes_early_warnings(simulation_.scenario()) ||
         !is_early_warning(main_violation(simulation_.scenario(), violations_at(event)).check);
}

bool Stepper::sends(std::string_view message, uint64_t event) const {
  const std::vector<ArrowRecord>& arrows = simulation_.timeline().arrows;  // Ascending by sent_event.
  auto arrow = std::partition_point(arrows.begin(), arrows.end(),
                                    [&](const ArrowRecord& record) { return record.sent_event < event; });
  for (; arrow != arrows.end() && arrow->sent_event == event; ++arrow)
    if (type_of(*arrow) == message) return true;
  return false;
}

bool Stepper::hits_breakpoint(uint64_t event) const {
  if (pauses_at_tray_ && simulation_.has_flag(event, kFlagHeld)) return true;
  return std::any_of(breakpoints_.begin(), breakpoints_.end(), [&](const Stop& stop) {
    return stop.unit != StepUnit::breakpoint && meets(stop, event);
  });
}

bool Stepper::step(const Stop& to) {
  const uint64_t from = simulation_.event();
  for (uint64_t next = from + 1;; ++next) {
    if (next > simulation_.last_event()) {
      simulation_.go_to(next - 1);
      if (!simulation_.advance(to.unit == StepUnit::event)) return simulation_.event() != from;
    }
    const bool violation = stops_for_violation(next);
    if (!meets(to, next) && !violation && !hits_breakpoint(next)) continue;
    simulation_.go_to(next);
    return !violation;
  }
}

bool Stepper::step_back(const Stop& to) {
  if (simulation_.event() == 0) return false;
  uint64_t target = simulation_.event() - 1;
  while (target > 0 && !meets(to, target)) --target;
  simulation_.go_to(target);
  return true;
}

bool Stepper::run_until(TimeUs until_us) {
  const uint64_t from = simulation_.event();
  const std::vector<TimeUs>& times = simulation_.timeline().event_times_us;
  for (uint64_t next = from + 1;; ++next) {
    if (next > simulation_.last_event()) {
      simulation_.go_to(next - 1);
      if (!simulation_.is_event_due(until_us) || !simulation_.advance()) return simulation_.event() != from;
    }
    if (times[next] > until_us) {  // An action that begins with a hold is due before it happens.
      simulation_.go_to(next - 1);
      return simulation_.event() != from;
    }
    if (!stops_for_violation(next) && !hits_breakpoint(next)) continue;
    simulation_.go_to(next);
    return false;
  }
}

bool Stepper::seek_time(TimeUs time_us) {
  const uint64_t from = simulation_.event();
  const std::vector<TimeUs>& times = simulation_.timeline().event_times_us;
  if (time_us >= times.back()) {
    simulation_.go_to(simulation_.last_event());
    run_until(std::min(time_us, simulation_.scenario().duration_us));
  } else {
    const auto after = std::upper_bound(times.begin(), times.end(), std::max<TimeUs>(time_us, 0));
    simulation_.go_to(static_cast<uint64_t>(after - times.begin()) - 1);
  }
  return simulation_.event() != from;
}

void Stepper::catch_up(TimeUs time_us) {
  seek_time(time_us);
  for (uint64_t before = UINT64_MAX; simulation_.event() != before;) {
    before = simulation_.event();
    run_until(time_us);
  }
}

}  // namespace paxoscope
