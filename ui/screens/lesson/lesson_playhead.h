// What a lesson shows of its run: the current moment, and the animation to the next one.
#pragma once

#include <optional>

#include "lesson/play.h"
#include "ui/kit/motion.h"

namespace paxoscope::ui {

class LessonPlayhead {
 public:
  /// Ends any animation, and shows `play`'s current moment.
  void stand(LessonPlay& play);
  /// Starts the animation to that moment. Returns false, and does nothing, if there is nothing to play.
  bool begin_moving(const LessonPlay& play);
  /// Continues the movement. Returns false once it is over; the caller then calls stand().
  bool advance(LessonPlay& play, double now_s);
  /// With reduced motion, nothing is played.
  void set_still(bool still) { still_ = still; }

  [[nodiscard]] bool moving() const { return motion_.is_moving(); }
  [[nodiscard]] bool still() const { return still_; }
  /// Returns how long the movement lasts; 0 if there is none.
  [[nodiscard]] double length_s() const { return motion_.seconds(); }
  [[nodiscard]] TimeUs shown_us() const { return shown_us_; }
  [[nodiscard]] const Observation& seen() const { return seen_; }
  /// Returns the right side of a comparison, or null.
  [[nodiscard]] const Observation* beside() const { return beside_ ? &*beside_ : nullptr; }

 private:
  void observe(const LessonPlay& play);

  Motion motion_;
  bool still_ = false;
  TimeUs shown_us_ = 0;
  Observation seen_;
  std::optional<Observation> beside_;
};

}  // namespace paxoscope::ui
