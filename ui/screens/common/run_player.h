// Plays a run on the screen: moves through it, and keeps what the views read of the current moment.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "engine/run/run_source.h"
#include "ui/chrome/playback.h"
#include "ui/screens/common/screen.h"

namespace paxoscope::ui {

/// One moment as plain values, shown in place of a run by tests and pictures.
struct StillFrame {
  Observation observation;
  Timeline timeline;
  Scenario scenario;
  std::vector<LessonStep> lesson;
  TimeUs shown_us = 0;
  TimeUs end_us = 0;
  TimeUs view_from_us = -1, view_to_us = -1;  ///< The timeline's window; -1 lets the timeline choose.
  std::vector<GivenAnswer> answers = {};
};

class RunPlayer {
 public:
  /// Chooses which log entries to read, given the state that was read last.
  using WindowChoice = std::function<LogWindow(const Observation&)>;

  /// Shows `source` at its current position. Null shows nothing.
  void show(std::unique_ptr<RunSource> source);
  void show_still(StillFrame still);
  /// Hands over the source. Call show() next.
  std::unique_ptr<RunSource> take_source() { return std::move(source_); }
  [[nodiscard]] RunSource* source() const { return source_.get(); }
  [[nodiscard]] Run* simulator() const { return source_ ? source_->simulator() : nullptr; }
  [[nodiscard]] bool empty() const { return !source_ && !still_; }

  /// Lets time pass up to the frame at `now_s`. Returns whether the playhead was moving.
  bool advance(double now_s);
  /// Reads the run again if it has moved or `choose` wants other entries. Returns whether it did.
  bool refresh(const WindowChoice& choose);
  /// Makes the next refresh() read the run.
  void invalidate() { stale_ = true; }
  /// Moves the playhead to the run's position, after the run was moved directly.
  void follow_run();

  /// Starts or stops playing. At the end of the run, playing starts over.
  void play(bool on);
  /// Carries out a command that moves the playhead or acts on the simulation.
  void apply(const PlayerCommand& command, Shell& shell);

  [[nodiscard]] const Observation& observation() const { return observation_; }
  /// Returns the state that the cluster view shows: the previous one while messages glide to the new moment.
  [[nodiscard]] const Observation& cluster_observation() const;
  [[nodiscard]] const LogWindow& window() const { return window_; }
  [[nodiscard]] const Timeline& timeline() const;
  [[nodiscard]] TimeUs end_us() const;
  /// Returns the narration as last read. The caller may blank out steps until the next refresh().
  std::vector<LessonStep>& narration() { return narration_; }
  /// Returns this moment as a frame, which is valid until the player is changed.
  [[nodiscard]] Frame frame(const Shell& shell) const;

  Playback& playback() { return playback_; }
  [[nodiscard]] const Playback& playback() const { return playback_; }

 private:
  void act(const cmd::Perform& command, Shell& shell);
  /// Puts the playhead where `command` has moved the run.
  void show_move(const PlayerCommand& command, bool reduced_motion);
  void go_to_narration_step(uint64_t step);

  std::unique_ptr<RunSource> source_;
  std::optional<StillFrame> still_;
  Playback playback_;
  LogWindow window_;
  std::vector<LogIndex> differing_indexes_;
  Observation observation_, before_glide_;
  std::vector<LessonStep> narration_;
  std::vector<Violation> violations_;
  std::vector<ExpectationResult> expectations_;
  bool has_begun_choice_ = false;  ///< An action of the user's latest choice has succeeded.
  bool stale_ = true;
};

/// Turns Space, the arrows, Home, End and Ctrl+Z or Cmd+Z into commands.
void handle_transport_keys(Context& context);
/// Returns the help card's lines for those keys.
std::vector<KeyLine> transport_key_lines();

}  // namespace paxoscope::ui
