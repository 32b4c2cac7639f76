// Plays a script that nobody watches, which is several times faster than a Run. Whatever needs many runs uses
// this: the test on all protocols, its curves, and the questions about an experiment.
#pragma once

#include <cstddef>
#include <cstdint>

#include "engine/run/run_state.h"

namespace paxoscope {

/// It has the same events as a Run. It is a value, so a copy continues from the same event.
class QuickRun {
 public:
  /// `scenario` must outlive this object and its copies.
  QuickRun(const Protocol<Command>& protocol, const Scenario& scenario, const SwitchSet& switches,
           uint64_t seed);

  /// Plays the next event, and returns false if there is none by `end_us`. `listener` may be null. It is told
  /// of every action, but not of every other event.
  bool play_next(TimeUs end_us, Recorder* listener = nullptr);
  /// Performs `action` as a user would, which must be possible.
  void perform(const Action& action, Recorder* listener = nullptr);
  /// After the script's last step, only the world is kept up to date, and no invariant is checked.
  void skip_final_checks() { skips_final_checks_ = true; }

  /// Of its progress, only the leaders and the disturbances are kept up to date.
  [[nodiscard]] const RunState& state() const { return state_; }
  [[nodiscard]] bool has_finished_script() const {
    return state_.director.reached().size() == scenario_->steps.size();
  }

 private:
  void follow_event();

  const Scenario* scenario_;
  RunState state_;
  size_t placed_steps_ = 0;  ///< No later step has a condition, so the script needs to watch no more events.
  bool skips_final_checks_ = false;
};

}  // namespace paxoscope
