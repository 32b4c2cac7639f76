#include "ui/screens/lesson/lesson_playhead.h"

#include <algorithm>

#include "lesson/step_observation.h"
#include "ui/screens/lesson/traitor_tools.h"

namespace paxoscope::ui {
namespace {

constexpr double kLessonUsPerSecond = 12'500;  ///< A message that takes 10 ms is seen for 0.8 s.
constexpr double kMinMovementSeconds = 0.6, kMaxMovementSeconds = 4;

TimeUs length_of_way(const std::vector<LessonPlay::Stretch>& way) {
  TimeUs length = 0;
  for (const LessonPlay::Stretch& part : way) length += part.to_us - part.from_us;
  return length;
}

/// Returns the simulated time after `share` of the way.
TimeUs moment_at(const std::vector<LessonPlay::Stretch>& way, double share) {
  auto left = static_cast<TimeUs>(static_cast<double>(length_of_way(way)) * share);
  for (const LessonPlay::Stretch& part : way) {
    if (left <= part.to_us - part.from_us) return part.from_us + left;
    left -= part.to_us - part.from_us;
  }
  return way.back().to_us;
}

}  // namespace

void LessonPlayhead::stand(LessonPlay& play) {
  way_.clear();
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
  const TimeUs length = length_of_way(play.stretches());
  if (still_ || length <= 0) return false;
  way_ = play.stretches();
  start_s_.reset();
  length_s_ =
      std::clamp(static_cast<double>(length) / kLessonUsPerSecond, kMinMovementSeconds, kMaxMovementSeconds);
  return true;
}

bool LessonPlayhead::advance(LessonPlay& play, double now_s) {
  if (!start_s_) start_s_ = now_s;
  const double share = (now_s - *start_s_) / length_s_;
  if (share >= 1 || still_) return false;
  shown_us_ = moment_at(way_, share);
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
