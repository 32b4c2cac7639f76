// The lab's step-by-step views: the cluster beside one large picture, moved through the run's story.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "analysis/story/demonstrations.h"
#include "analysis/story/suggestions.h"
#include "ui/chrome/layout.h"
#include "ui/chrome/phone.h"
#include "ui/chrome/subject_bars.h"
#include "ui/screens/common/run_player.h"
#include "ui/screens/lab/beside.h"
#include "ui/screens/lab/class_vote.h"
#include "ui/screens/lab/experiment/experiment_editor.h"
#include "ui/screens/lab/reading_pace.h"
#include "ui/screens/player/decision_strip.h"
#include "ui/screens/player/story_column.h"
#include "ui/screens/player/story_view.h"
#include "ui/views/menus/run_menu.h"

namespace paxoscope::ui {

class SubjectWorkspace {
 public:
  /// Returns the open subject. It is empty while the lab shows Everything.
  [[nodiscard]] std::optional<Subject> subject() const { return subject_; }
  [[nodiscard]] bool has_subjects() const { return catalogue_ != nullptr; }
  [[nodiscard]] bool has(Subject subject) const {
    return has_subjects() && find_subject(*catalogue_, subject) != nullptr;
  }
  /// Returns the start and the things to try, for the run's protocol.
  [[nodiscard]] std::span<const Demonstration> demonstrations() const {
    return paxoscope::demonstrations(has_subjects() ? catalogue_->storyline : Storyline::led_log);
  }
  /// Requires has_subjects().
  StoryView& view() { return *view_; }
  /// Returns the headline and the reason: those of the step, or of an edit. Requires has_subjects().
  [[nodiscard]] const ToldStep& told() const {
    return experiment_.verdict() != nullptr ? *experiment_.verdict() : view_->told();
  }
  /// Returns the steps at which Next stops.
  [[nodiscard]] StepChoice choice() const;
  ExperimentEditor& experiment() { return experiment_; }
  /// Opens or closes the list of a simulation's actions.
  void show_experiment(const cmd::ShowExperiment& command);
  ClassVote& vote() { return vote_; }
  /// Returns whether toggle_vote() would begin one.
  [[nodiscard]] bool offers_vote() const { return subject_ && !vote_.is_shown() && prediction_; }
  void toggle_vote();

  /// Opens a subject, or Everything. If the protocol lacks the subject, its first one opens.
  void open(std::optional<Subject> subject);
  /// Opens the subject that the run's first fault is most likely to be about. Requires a simulation.
  void open_likeliest();
  /// While the view follows the story, each step opens its own. Otherwise Next keeps to the open subject.
  void set_follows(bool follows);
  /// Returns whether the view follows the story, or nothing if that is as the run would open.
  [[nodiscard]] std::optional<bool> chosen_following() const;
  /// Lets the view follow the step at the run's current event.
  void follow_step();
  /// Shows the action that the user has just performed, and follows its story.
  void show_action();
  /// Shows `source`, which may be null, in the same view if possible. Call it whenever the run is replaced.
  void attach(const RunSource* source);
  /// Works on the story for one frame. Returns whether there is more to do.
  bool work(bool is_playing);
  /// Describes the player's moment, if that has changed, and moves on to the frame at `shell.now_s`.
  /// `progress` is the verdict, or null while there is none.
  void refresh(RunPlayer& player, const ProgressReport* progress, const Repair* repair, BesideLab& beside,
               const Layout& layout, const Shell& shell);

  /// Lets Play press Next whenever a step has been read. Returns false if the story has nothing more to tell.
  bool start_telling();
  /// Goes on telling after a press, which has stopped it like any other move.
  void resume_telling() { pace_.start(); }
  void stop_telling() { pace_.stop(); }
  [[nodiscard]] bool is_telling() const { return pace_.is_on(); }
  /// Returns whether it is time for that press.
  bool wants_next(double now_s, float speed);

  // These require an open subject.
  void go_forward(const StoryPlayer::Stop& stop, const StoryPlayer::Seek& seek);
  void go_back(const StoryPlayer::Seek& seek);
  /// Returns whether the run is the untouched start, which offers the demonstrations.
  [[nodiscard]] bool invites() const;
  /// Lets the start show all of its offers and controls from now on.
  void show_more_to_try() { shows_more_ = true; }
  /// Returns the position of the demonstration that Next opens now, or 0 if it opens none.
  [[nodiscard]] size_t due_demonstration(const Selection& selection) const;
  /// Returns whether the run is a demonstration in which the user has not acted, at the moment that it opens.
  [[nodiscard]] bool is_at_opening() const { return is_at_opening_; }

  [[nodiscard]] Layout layout(const Rect& view, bool is_lecture) const;
  /// Draws everything below the top bar. `cluster` may lag behind the frame.
  void draw(Context& context, const Layout& layout, const Observation& cluster, BesideLab& beside,
            RunMenu& menu);
  /// Draws the tabs, also for Everything.
  void draw_tabs(Context& context, const Rect& row, bool offers_lesson) const;
  void draw_tab_menu(Context& context, const Rect& view) const;

 private:
  [[nodiscard]] bool compares() const { return view_->player().sides() == 2; }
  [[nodiscard]] bool follows_by_default() const;
  /// Returns the subject that Next keeps to, if it does not follow the story.
  [[nodiscard]] std::optional<Subject> only_subject() const { return follows_ ? std::nullopt : subject_; }
  /// Adds what only the lab shows of the moment that the view has described.
  void describe(const SideNames& names, bool is_playing);
  void list_steps();
  [[nodiscard]] ClassVote::Place vote_place() const;
  /// Returns whether the start shows only a few things to try.
  [[nodiscard]] bool is_calm() const { return invites() && !shows_more_ && !experiment_.is_open(); }
  /// Returns the demonstrations, or else the ready-made comparisons, if the run is the untouched start.
  [[nodiscard]] std::vector<Invitation> invitations(bool of_comparisons) const;
  void draw_run(Context& context, const Layout& layout, const Observation& cluster);
  void draw_strip(Context& context, const Layout& layout);
  /// Returns where the list of actions stands. It has no width unless it is shown.
  [[nodiscard]] Rect experiment_area(const Context& context, const Layout& layout) const;

  const Run* run_ = nullptr;  ///< Null for a recording.
  const SubjectCatalogue* catalogue_ = nullptr;
  std::optional<Subject> subject_;
  bool follows_ = true;
  const Demonstration* demonstration_ = nullptr;
  std::unique_ptr<StoryView> view_;  ///< Null unless the run has subjects.

  ReadingPace pace_;
  std::string read_headline_;  ///< The one whose time for reading has begun.
  std::vector<Suggestion> suggestions_;
  StoryStrip strip_;
  DecisionStrip decisions_;  ///< In a comparison, it takes the place of `strip_`.
  std::optional<Prediction> prediction_;
  ExperimentEditor experiment_;
  Memory experiment_memory_;  ///< The screen's memory is cleared with each edit, which would scroll the list.
  ClassVote vote_;
  uint64_t vote_revision_ = 0;  ///< The run's revision and number of actions when the vote began.
  size_t vote_actions_ = 0;
  bool is_at_opening_ = false;
  bool shows_more_ = false;
  std::optional<ImVec2> resting_pointer_;  ///< Where the pointer has been since the last step.
  PhoneSheet sheet_ = PhoneSheet::none;
};

}  // namespace paxoscope::ui
