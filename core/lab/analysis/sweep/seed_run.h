// Plays one seed of a sweep, and measures it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "analysis/availability/progress_check.h"
#include "analysis/availability/run_outcome.h"
#include "analysis/experiment/outcome_watch.h"
#include "engine/run/quick_run.h"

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
  TimeUs latency_us = 0;           ///< The median of the operations that succeeded, or 0 if none did.
  Outcomes outcomes = {};          ///< Empty unless they were asked for.

  bool operator==(const SeedResult&) const = default;
};

/// Plays the same events as a Run, up to the scenario's end or the first violation. If the cluster recovers
/// only then or later, the outcomes are those after that recovery.
class SeedRun {
 public:
  /// `scenario` must outlive this object.
  SeedRun(const Protocol<Command>& protocol, const Scenario& scenario, uint64_t seed,
          bool finds_outcomes = false);
  SeedRun(const SeedRun&) = delete;
  SeedRun& operator=(const SeedRun&) = delete;

  /// Plays up to `max_events` more events. Returns false when the result is complete.
  bool advance(uint64_t max_events);
  [[nodiscard]] const SeedResult& result() const { return result_; }

 private:
  /// Returns false at the end of the run.
  bool play_next(TimeUs until_us);
  [[nodiscard]] TimeUs end_us() const;
  void measure();
  void judge();
  /// Plays on after the scenario's end. Returns false when the recovery is over, and takes its outcomes.
  bool follow_recovery(uint64_t max_events);

  const Scenario& scenario_;
  QuickRun run_;
  const RunState& state_ = run_.state();
  std::optional<OutcomeWatch> watch_;
  std::optional<ProgressCheck> check_;
  std::optional<TimeUs> recovered_us_;  ///< When a late recovery serves its first request.
  SeedResult result_;
};

SeedResult play_seed(const Protocol<Command>& protocol, const Scenario& scenario, uint64_t seed,
                     bool finds_outcomes = false);

}  // namespace paxoscope
