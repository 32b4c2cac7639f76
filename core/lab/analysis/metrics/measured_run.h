// Plays one simulation for its metrics alone, without the timeline and checkpoints of a Run.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "analysis/availability/progress_check.h"
#include "analysis/metrics/fault_tracker.h"
#include "analysis/metrics/metrics.h"
#include "engine/run/run.h"

namespace paxoscope {

/// Everything but the seed that determines one side of a run.
struct MeasuredInputs {
  explicit MeasuredInputs(const Run& run);

  Scenario scenario;
  RunOptions options;
  const Protocol<Command>* protocol = nullptr;
  SwitchSet switches;
  std::vector<JournalEntry> journal;
};

class MeasuredRun {
 public:
  /// Repeats the run of `inputs` event for event, up to `end_us`. `inputs` must outlive this object.
  MeasuredRun(const MeasuredInputs& inputs, TimeUs end_us);
  /// Plays another seed, with `actions` in place of the journal. An action that is impossible there is
  /// skipped.
  MeasuredRun(const MeasuredInputs& inputs, TimeUs end_us, uint64_t seed,
              std::vector<ScheduledAction> actions);

  /// Plays up to `max_events` more events. Returns false when the run has ended.
  bool advance(uint64_t max_events);
  [[nodiscard]] TimeUs now_us() const { return state_.world.now_us(); }
  /// Returns the metrics of a run that has ended.
  [[nodiscard]] RunMetrics metrics(TimeUs window_us) const;
  /// Returns the user's actions. Those of a journal are known once they have been played.
  [[nodiscard]] const std::vector<ScheduledAction>& actions() const { return actions_; }

 private:
  [[nodiscard]] bool at_limit() const;
  // Each performs the user's next action if it is due, and returns whether it did.
  bool play_journal_action(RunRecorder& recorder);
  bool play_scheduled_action(RunRecorder& recorder);

  const MeasuredInputs& inputs_;
  TimeUs end_us_;
  uint64_t seed_;
  bool follows_journal_ = false;
  std::vector<ScheduledAction> actions_;
  size_t next_action_ = 0;
  RunState state_;
  FaultTracker faults_;
  std::optional<ProgressCheck> check_;  ///< Begins at the last event, and decides the outcome.
};

}  // namespace paxoscope
