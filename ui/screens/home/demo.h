// The simulation on the home screen.
#pragma once

#include <memory>

#include "engine/run/run.h"
#include "ui/screens/common/run_player.h"

namespace paxoscope::ui {

/// Repeats a scripted run (a commit, a partition, an election, recovery) until the user acts on it.
class HomeDemo {
 public:
  /// Lets time pass. Call it only in frames in which the card is visible. Returns whether it is playing.
  bool advance(const Shell& shell);
  /// Draws the card. The context supplies the view state, and the demo its own frame.
  void draw(Context& context, const Rect& card, const Shell& shell);
  void apply(const Command& command, Shell& shell);

  /// Hands over the run, which the user has acted on, and returns to the script.
  std::unique_ptr<Run> take_run();
  /// Returns null before the first frame.
  [[nodiscard]] const Run* run() const { return run_.get(); }

 private:
  void show(std::unique_ptr<Run> run);
  void restart(bool reduced_motion);
  /// Replaces the run by one with the same past and no further script.
  void drop_script();
  void draw_caption(Context& context, const Rect& row) const;

  std::unique_ptr<Run> run_;
  RunPlayer player_;
  bool scripted_ = true;
  bool reduced_motion_ = false;
};

}  // namespace paxoscope::ui
