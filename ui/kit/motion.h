// The one way in which the shown moment of a run moves: to the next event, a lesson's step or a story's.
#pragma once

#include <optional>
#include <vector>

#include "base/types.h"

namespace paxoscope::ui {

/// A way through simulated time, as a function of the time on the screen. It never moves a run.
class Motion {
 public:
  struct Leg {
    TimeUs from_us = 0;
    TimeUs to_us = 0;
    double seconds = 0;  ///< How long it takes on the screen.
  };

  /// The first leg begins at the next advance(), so that a slow frame skips nothing.
  void start(std::vector<Leg> legs);
  void finish() { legs_.clear(); }
  /// Moves on to the frame at `now_s`. Returns whether the motion goes on.
  bool advance(double now_s);

  [[nodiscard]] bool is_moving() const { return !legs_.empty(); }
  /// Returns the length of all legs, or 0 at rest.
  [[nodiscard]] double seconds() const;
  // These require is_moving().
  [[nodiscard]] size_t leg() const { return leg_; }
  /// Returns how much of that leg has been covered, from 0 to 1.
  [[nodiscard]] double share() const { return share_; }
  /// Returns the moment at `share` of that leg.
  [[nodiscard]] TimeUs moment_us(double share) const;

 private:
  std::vector<Leg> legs_;
  std::optional<double> start_s_;
  size_t leg_ = 0;
  double share_ = 0;
};

}  // namespace paxoscope::ui
