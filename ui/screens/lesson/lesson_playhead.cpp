#include "ui/screens/lesson/lesson_playhead.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "lesson/step_observation.h"
#include "ui/screens/lesson/traitor_tools.h"

namespace paxoscope::ui {
namespace {

constexpr double kLessonUsPerSecond = 12'500;  ///< A message that takes 10 ms is seen for 0.8 s.
constexpr double kMinMovementSeconds = 0.6, kMaxMovementSeconds = 4;

}  // namespace

void LessonPlayhead::stand(LessonPlay& play) {
  motion_.finish();
  const bool solved = play.judged() == LessonPlay::Judged::reached;
  play.run().seek(play.moment());
  observe(play);
  if (solved) withhold_waiting_messages(seen_);
  if (const Emphasis* emphasis = play.emphasis()) {
    add_emphasized(*emphasis, play.run(), seen_);
    if (beside_) add_emphasized(*emphasis, *play.run().beside(), *beside_);
  }
  shown_us_ = play.run().now_us();
}

bool LessonPlayhead::begin_moving(const LessonPlay& play) {
  TimeUs length_us = 0;
  for (const LessonPlay::Stretch& part : play.stretches()) length_us += part.to_us - part.from_us;
  if (still_ || length_us <= 0) return false;
  const auto length = static_cast<double>(length_us);
  const double seconds = std::clamp(length / kLessonUsPerSecond, kMinMovementSeconds, kMaxMovementSeconds);
  std::vector<Motion::Leg> legs;
  for (const LessonPlay::Stretch& part : play.stretches())
    legs.push_back(
        {part.from_us, part.to_us, seconds * static_cast<double>(part.to_us - part.from_us) / length});
  motion_.start(std::move(legs));
  return true;
}

bool LessonPlayhead::advance(LessonPlay& play, double now_s) {
  if (still_ || !motion_.advance(now_s)) return false;
  shown_us_ = motion_.moment_us(motion_.share());
  play.run().seek_time(shown_us_);
  observe(play);
  return true;
}

void LessonPlayhead::observe(const LessonPlay& play) {
  seen_ = observe_log_end(play.run());
  if (play.place() != LessonPlace::task) show_as_scripted(seen_);
  beside_.reset();
  if (const Run* right = play.run().beside()) beside_ = observe_log_end(*right);
}

}  // namespace paxoscope::ui
