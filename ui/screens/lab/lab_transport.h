// Moves the lab through its run and its story. A run that is too short for a move is extended.
#pragma once

#include "ui/screens/lab/lab_loader.h"

namespace paxoscope::ui {

class LabTransport {
 public:
  LabTransport(LabModel& lab, LabLoader& loader) : lab_(lab), loader_(loader) {}

  /// Lets time pass up to this frame, and carries out the presses of Next. Returns whether anything moves.
  bool advance();
  /// Tells a screen reader where the run has come to, and the user when it has come to its set length.
  void announce();

  void apply(const PlayerCommand& command);
  void seek_event(uint64_t event);
  void step_story(bool backwards);
  /// Plays the simulation again from its start, one action at a time, and stops where it is now.
  void replay_actions();
  /// Fills the stage with vector clocks, and asks the question of kClockExample, which must be the run.
  void present_clock_example();

 private:
  /// Carries out a press of Next, or one frame's share of it. Returns whether presses are left.
  bool follow_presses();
  /// Moves to the next stop, if it can be reached in this frame. Returns whether it has.
  bool reach_next_stop();
  /// Tells a story that has ended from its first step again, since only heartbeats would follow. Returns
  /// false if there is none.
  bool retell_story();
  void seek(const ComparedMoment& moment);
  /// Makes the run last until `time_us`, over several frames if need be. Returns whether it does already.
  bool lasts_until(TimeUs time_us);
  void announce_event();

  LabModel& lab_;
  LabLoader& loader_;
  bool announced_end_ = false;
};

}  // namespace paxoscope::ui
