// Plays one seed of a script for its outcome alone, which is several times faster than a Run.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "analysis/availability/progress_check.h"
#include "analysis/availability/run_outcome.h"
#include "engine/run/run_state.h"

namespace paxoscope {

struct SeedResult {
  uint64_t seed = 0;
  RunOutcome outcome = RunOutcome::recovers;
  TimeUs downtime_us = 0;  ///< Only a lower bound if the run is stuck.
  uint32_t leader_changes = 0;
  uint64_t last_event = 0;  ///< At this event, the lab shows the outcome.
  uint32_t requests = 0;
  uint32_t completed_requests = 0;
  uint32_t refused_actions =
      0;  ///< Those that it could not place, or perform: a protocol may have fixed members.
  std::string first_refusal = {};  ///< A sentence about the first of them.
  bool truncated = false;          ///< The run reached its limit of events or of client history.
  bool is_inconclusive = false;    ///< The outcome rests on a trial run that reached its limit of events.

  bool operator==(const SeedResult&) const = default;
};

/// Plays the same events as a Run, up to the scenario's end or the first violation.
class SeedRun {
 public:
  /// `scenario` must outlive this object, and no condition in it may be about a rule or a message.
  SeedRun(const Protocol<Command>& protocol, const Scenario& scenario, uint64_t seed);

  /// Plays up to `max_events` more events. Returns false when the result is complete.
  bool advance(uint64_t max_events);
  [[nodiscard]] const SeedResult& result() const { return result_; }

 private:
  /// Returns false at the end of the run.
  bool play_next();
  /// Plays the simulator's next event, and follows only what the result needs.
  void play_quickly();
  [[nodiscard]] TimeUs end_us() const;
  void measure();

  const Scenario& scenario_;
  RunState state_;
  size_t placed_steps_ = 0;  ///< No later step has a condition, so the script needs to watch no more events.
  std::optional<ProgressCheck> check_;
  SeedResult result_;
};

SeedResult play_seed(const Protocol<Command>& protocol, const Scenario& scenario, uint64_t seed);

}  // namespace paxoscope
