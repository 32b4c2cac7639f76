// Which moment of a run is shown, from frame to frame: in slow motion while it plays, gliding to where a step led. The moment may
// lie between two events.
#pragma once

#include "engine/run/run_source.h"
#include "ui/kit/motion.h"

namespace paxoscope::ui {

class Playback {
 public:
  /// Lets time pass up to the frame at `now_s`, real time in seconds. Playing computes the run on, and ends at a violation, a
  /// pause and the run's end. Returns whether the run came to another event. `run` null: time only passes.
  bool advance(RunSource* run, double now_s);
  /// Of the last frame.
  double now_s() const { return now_s_; }

  void play(const RunSource& run);
  void stop() {
    playing_ = false;
    glide_.finish();
  }
  /// Shows this moment at once.
  void show(TimeUs moment_us);
  /// Glides to this moment if it is far enough away for that. Returns whether it does.
  bool glide_to(TimeUs moment_us);

  TimeUs shown_us() const { return static_cast<TimeUs>(shown_us_); }
  bool playing() const { return playing_; }
  bool gliding() const { return glide_.is_moving(); }

  float speed = 1;  ///< one of kSpeeds

  /// The events up to this one are played at a steady pace, because they are actions between which no time passes.
  uint64_t last_paced_event = 0;

 private:
  bool advance_paced(RunSource& run, double passed_s);

  double due_events_ = 0;
  double now_s_ = -1;
  double shown_us_ = 0;
  bool playing_ = false;
  Motion glide_;
};

}  // namespace paxoscope::ui
