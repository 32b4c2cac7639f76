// Plays one simulation for its metrics alone, without the timeline and checkpoints of a Run.
#pragma once

#include <cstdint>
#include <vector>

#include "scenarios/metrics/fault_tracker.h"
#include "scenarios/metrics/metrics.h"
#include "scenarios/run/run.h"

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

/// A user's action in a form that applies to any seed: it has a time, and names a message by its type.
struct ScheduledAction {
  TimeUs time_us = 0;
  Action action;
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
  bool play_event();
  bool play_user_action(RunRecorder& recorder);
  /// Returns when the script or the simulator acts next, or INT64_MAX.
  TimeUs next_event_us();

  const MeasuredInputs& inputs_;
  TimeUs end_us_;
  uint64_t seed_;
  bool follows_journal_ = false;
  std::vector<ScheduledAction> actions_;
  size_t next_action_ = 0;
  RunState state_;
  FaultTracker faults_;
};

}  // namespace paxoscope
