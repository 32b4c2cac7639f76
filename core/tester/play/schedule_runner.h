// Plays a case's aimed schedule, strike after strike.
#pragma once

#include <memory>
#include <vector>

#include "play/schedules.h"

namespace paxoscope::testing {

class ScheduleRunner {
 public:
  /// Does nothing if the case has no schedule.
  ScheduleRunner(const TestCase& test_case, Testbed& testbed);

  /// Advances the schedule after an event. Returns whether it has held or dropped `sent`, which may be null.
  bool observe(const Message* sent);
  /// Ends the current strike, unless it has left servers out for good, and begins no other.
  void stop();

  [[nodiscard]] bool pauses_client() const { return strike_ != nullptr && strike_->pauses_client; }
  /// Returns whether it has a schedule and has used all of its strikes.
  [[nodiscard]] bool finished() const {
    return schedule_ != nullptr && strike_ == nullptr && begun_ >= case_.strikes;
  }
  /// Returns the servers that the current strike has left out for good, and the cut that does so.
  [[nodiscard]] ServerSet outsiders() const { return strike_ != nullptr ? strike_->outsiders() : 0; }
  [[nodiscard]] std::optional<Testbed::CutId> lasting_cut() const {
    return outsiders() != 0 ? strike_->cut() : std::nullopt;
  }
  [[nodiscard]] bool reached_last_step() const { return reached_last_step_; }
  [[nodiscard]] uint32_t strikes_begun() const { return begun_; }
  [[nodiscard]] uint32_t faults() const {
    return earlier_faults_ + (strike_ != nullptr ? strike_->faults() : 0);
  }

 private:
  void tick();
  void begin_step();
  void end_strike();

  const TestCase& case_;
  Testbed& testbed_;
  const ScheduleInfo* schedule_;
  std::unique_ptr<Strike> strike_;
  std::vector<ScheduleStep> steps_;
  size_t step_ = 0;
  uint32_t begun_ = 0;
  uint32_t stable_ticks_ = 0;  ///< For how many ticks there has been a leader and no strike.
  uint32_t earlier_faults_ = 0;
  bool reached_last_step_ = false;
  bool stopped_ = false;
};

}  // namespace paxoscope::testing
