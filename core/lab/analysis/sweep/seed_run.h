// Plays one seed of a timed script for its outcome alone, which is several times faster than a Run.
#pragma once

#include <cstdint>
#include <optional>

#include "analysis/availability/progress_check.h"
#include "analysis/availability/run_outcome.h"
#include "check/checker.h"
#include "engine/file/scenario.h"
#include "engine/run/properties/downtime.h"
#include "engine/run/properties/progress.h"

namespace paxoscope {

struct SeedResult {
  uint64_t seed = 0;
  RunOutcome outcome = RunOutcome::recovers;
  TimeUs downtime_us = 0;  ///< Only a lower bound if the run is stuck.
  uint32_t leader_changes = 0;
  uint64_t last_event = 0;  ///< At this event, the lab shows the outcome.
  uint32_t requests = 0;
  uint32_t completed_requests = 0;
  uint32_t refused_actions = 0;  ///< For example a reconfiguration, if the protocol has fixed members.
  bool truncated = false;        ///< The run reached its limit of events or of client history.
  bool is_inconclusive = false;  ///< The outcome rests on a trial run that reached its limit of events.

  bool operator==(const SeedResult&) const = default;
};

/// Plays the same events as a Run, up to the scenario's end or the first violation.
class SeedRun {
 public:
  /// `scenario` must outlive this object, and none of its steps may have a condition.
  SeedRun(const Protocol<Command>& protocol, const Scenario& scenario, uint64_t seed);

  /// Plays up to `max_events` more events. Returns false when the result is complete.
  bool advance(uint64_t max_events);
  [[nodiscard]] const SeedResult& result() const { return result_; }

 private:
  /// Returns false at the end of the run.
  bool play_next();
  void perform_next_action();
  void observe(bool is_action);
  [[nodiscard]] TimeUs end_us() const;
  void measure();

  const Scenario& scenario_;
  World world_;
  Checker checker_;
  Progress progress_;
  DowntimeMeter downtime_;
  std::array<Epoch, kMaxServers + 1> leads_;  ///< By server: the epoch in which it was last seen to lead.
  size_t step_ = 0;
  size_t action_ = 0;
  TimeUs previous_step_us_ = 0;
  std::optional<ProgressCheck> check_;
  SeedResult result_;
};

SeedResult play_seed(const Protocol<Command>& protocol, const Scenario& scenario, uint64_t seed);

}  // namespace paxoscope
