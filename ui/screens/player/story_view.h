// What a screen shows of a player's moment: the words and the scene of each side. It draws nothing.
#pragma once

#include <array>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <tuple>

#include "analysis/story/prediction.h"
#include "analysis/story/step_text.h"
#include "ui/screens/player/step_scene.h"

namespace paxoscope::ui {

class StoryView {
 public:
  struct Side {
    std::string name;  ///< Empty in a single run.
    ToldStep told;
    std::string note;  ///< Says since when the step has been true, if it is not the present one.
    Observation seen;
    const Timeline* timeline = nullptr;
    StepScene scene;
    StageStyle stage;
  };

  struct Setting {
    Subject subject = Subject::logs;  ///< The open view.
    SideNames names = {};             ///< A single run with a name is described as one side of a comparison.
    std::array<const ProgressReport*, 2> reports = {};  ///< Null while there is no verdict.
    const Repair* repair = nullptr;
    std::span<const LessonStep> narration = {};
    float table_height = 0;  ///< In CSS pixels. Equal servers share a row if need be; 0 sets no limit.
    bool is_playing = false;
    bool is_start = false;    ///< The run only waits for the user, so no step is told.
    bool is_opening = false;  ///< The user has not moved the run here, so a heartbeat is no news.
    bool has_motion = true;
    double now_s = 0;
  };

  /// The run must have subjects, and must outlive the view.
  StoryView(Run& run, const StepChoice& choice) : run_(&run), player_(run, choice) {}
  StoryView(const Recording& recording, const SubjectCatalogue& catalogue) : player_(recording, catalogue) {}

  StoryPlayer& player() { return player_; }
  [[nodiscard]] const StoryPlayer& player() const { return player_; }
  /// Works on the stories, and then on a comparison's outcome, for one frame. Returns whether there is more
  /// to do.
  bool work(uint64_t max_events);

  /// Lets the view follow the step at the run's current event, once the story has it. That does nothing while
  /// the player keeps to one subject.
  void follow_step() { followed_ = player_.events(); }
  /// Shows with motion how the run has come from `from` to its current event.
  void arrive(const StoryPlayer::Events& from);
  /// The same for the action that the user has just performed.
  void arrive_at_action();
  /// Forgets how the run has come here, so that nothing moves and the view stays.
  void stand_still();
  /// Ends the motion. Returns whether Next had begun one.
  bool finish_motion();
  /// Describes the run's moment if that has changed, and moves on to the frame at `now_s`. Returns whether it
  /// has changed.
  bool refresh(const Setting& setting);

  [[nodiscard]] std::span<const Side> sides() const { return std::span(sides_).first(player_.sides()); }
  /// Returns the view that is open after the last refresh().
  [[nodiscard]] Subject subject() const { return subject_; }
  /// Returns what is new at this moment, on either side.
  [[nodiscard]] const ToldStep& told() const { return told_; }
  /// A screen may add to those words after refresh().
  ToldStep& told() { return told_; }
  [[nodiscard]] bool is_at_rest() const { return is_at_rest_; }
  [[nodiscard]] bool is_moving() const { return sides_[0].scene.is_moving() || sides_[1].scene.is_moving(); }
  /// Returns a question about what happens next, if there is one with a single right answer.
  [[nodiscard]] std::optional<Prediction> prediction() const;

 private:
  /// All that the description depends on: the revisions of the run and the player, the events, rest, the
  /// subject, the room for rows, whether the run plays or waits at its start, and whether the outcome is
  /// known.
  using Moment = std::tuple<uint64_t, uint64_t, StoryPlayer::Events, bool, Subject, size_t, bool, bool, bool>;
  struct Arrival {
    StoryPlayer::Events from;
    StoryPlayer::Events to;
    bool is_by_next = false;
    bool has_begun = false;
  };

  [[nodiscard]] std::pair<uint64_t, TimeUs> outcome_inputs() const {
    return {player_.stories_revision(), run_->end_us()};
  }
  [[nodiscard]] bool knows_outcome() const {
    return outcome_ && outcome_->is_complete() && measured_ == outcome_inputs();
  }
  /// Returns the part of the logs that the scene shows.
  LogWindow observe(size_t side, const StoryStep* step);
  void describe_run(const Setting& setting, size_t max_rows);
  [[nodiscard]] ToldStep tell_event(const Setting& setting) const;
  void describe_side(size_t side, const Setting& setting);
  /// Moves the run there and back if the step is not at its side's current event.
  ToldStep tell_side(size_t side, const StoryStep& step);
  void describe_scene(size_t side, const StoryStep* step, Subject subject, const LogWindow& window,
                      size_t max_rows, const Setting& setting);

  Run* run_ = nullptr;  ///< Null for a recording.
  StoryPlayer player_;
  std::optional<ComparisonOutcome> outcome_;
  std::pair<uint64_t, TimeUs> measured_;  ///< What `outcome_` is for.
  std::optional<Moment> described_;
  std::optional<StoryPlayer::Events> followed_;
  std::optional<Arrival> arrival_;
  /// What the user had been reading when they acted, by the event's number and title, since branches share
  /// numbers. The story no longer has a step there.
  std::map<std::pair<uint64_t, std::string>, ToldStep> before_actions_;
  std::array<Side, 2> sides_;
  Subject subject_ = Subject::logs;
  ToldStep told_;
  bool is_at_rest_ = false;
};

}  // namespace paxoscope::ui
