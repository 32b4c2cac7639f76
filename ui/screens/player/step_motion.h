// The motion from one step to the next: its messages travel, and then its values change.
#pragma once

#include <span>
#include <vector>

#include "analysis/story/step_messages.h"
#include "ui/kit/motion.h"

namespace paxoscope::ui {

/// A Motion with a leg for each wave of messages, and one for the change. The run is at the new step
/// throughout.
class StepMotion {
 public:
  /// The cluster while one wave of messages travels.
  struct Flight {
    Observation seen;
    TimeUs shown_us = 0;
  };

  /// Sets the messages that have led to the step. Those that were lost stay on the screen after the motion.
  void set_waves(std::vector<MessageWave> waves);
  /// Begins the motion in the next frame.
  void start();
  void finish() { motion_.finish(); }
  /// Moves on to the frame at `now_s`. `before` and `after` describe the two steps.
  void advance(double now_s, const Observation& before, const Observation& after);

  [[nodiscard]] bool is_moving() const { return motion_.is_moving(); }
  /// Returns how far the values have changed, from 0 to 1.
  [[nodiscard]] float change_share() const;
  /// Returns null unless messages are travelling.
  [[nodiscard]] const Flight* flight() const {
    return is_moving() && wave_ < waves_.size() ? &flight_ : nullptr;
  }
  /// Returns the messages that have been lost so far.
  [[nodiscard]] std::span<const ArrowRecord> lost() const;

 private:
  std::vector<MessageWave> waves_;
  std::vector<ArrowRecord> lost_;  ///< In the order of the waves.
  Motion motion_;
  size_t wave_ = SIZE_MAX;  ///< The one that `flight_` shows, if it is one.
  Flight flight_;
};

/// Returns a message of the timeline as the cluster view draws it, without its times.
MessageView message_view_of(const ArrowRecord& message, const Observation& seen);

}  // namespace paxoscope::ui
