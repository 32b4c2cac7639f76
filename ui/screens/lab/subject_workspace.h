// The lab's step-by-step views: the cluster beside one large picture, moved through the run's story.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "analysis/story/step_text.h"
#include "analysis/story/story_cursor.h"
#include "analysis/story/suggestions.h"
#include "analysis/subjects/describe_subject.h"
#include "ui/chrome/layout.h"
#include "ui/chrome/phone.h"
#include "ui/chrome/subject_bars.h"
#include "ui/screens/common/run_player.h"
#include "ui/screens/lab/class_vote.h"
#include "ui/screens/lab/comparison_view.h"
#include "ui/screens/lab/demonstrations.h"
#include "ui/screens/lab/reading_pace.h"
#include "ui/screens/lab/step_scene.h"
#include "ui/screens/lab/story_column.h"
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
    return ui::demonstrations(has_subjects() ? catalogue_->storyline : Storyline::led_log);
  }
  [[nodiscard]] const ToldStep& told() const { return comparison_ ? comparison_->told() : told_; }
  /// Returns null unless the run has two sides, both with subjects.
  ComparisonView* comparison() { return comparison_ ? &*comparison_ : nullptr; }
  /// Returns the steps at which Next stops.
  [[nodiscard]] StepChoice choice() const;
  ClassVote& vote() { return vote_; }
  /// Returns whether toggle_vote() would begin one.
  [[nodiscard]] bool offers_vote() const { return subject_ && !vote_.is_shown() && prediction(); }
  void toggle_vote();

  /// Opens a subject, or Everything. If the protocol lacks the subject, its first one opens.
  void open(std::optional<Subject> subject);
  /// Opens the subject that the run's first fault is most likely to be about. Requires a simulation.
  void open_likeliest();
  /// While the view follows the story, each step opens its own. Otherwise Next keeps to the open subject.
  void set_follows(bool follows) { follows_ = follows; }
  /// Lets the view follow the step at `event`, once the run is there and the story has it.
  void follow_to(uint64_t event);
  /// Shows `source`, which may be null, in the same view if possible. Call it whenever the run is replaced.
  void attach(const RunSource* source);
  /// Works on the story for one frame. Returns whether there is more to do.
  bool work(bool is_playing);
  /// Describes the player's moment, if that has changed, and moves on to the frame at `shell.now_s`.
  /// `progress` is the verdict, or null while there is none.
  void refresh(RunPlayer& player, const ProgressReport* progress, const Repair* repair, BesideLab& beside,
               const Layout& layout, const Shell& shell);
  /// Shows with motion how the run has come from event `from` to event `to`, once it is there.
  void arrive(uint64_t from, uint64_t to) { arrival_ = Arrival{from, to}; }
  /// Ends the motion that Next has begun. Returns false if there is none.
  bool finish_motion();

  /// Lets Play press Next whenever a step has been read. Returns false if the story has nothing more to tell.
  bool start_telling();
  /// Goes on telling after a press, which has stopped it like any other move.
  void resume_telling() { pace_.start(); }
  void stop_telling() { pace_.stop(); }
  [[nodiscard]] bool is_telling() const { return pace_.is_on(); }
  /// Returns whether it is time for that press.
  bool wants_next(double now_s, float speed);

  // These require an open subject, and the first three a single run.
  /// Returns where Next leads, or nothing while that is not known yet.
  [[nodiscard]] std::optional<StoryCursor::Place> next_place() { return cursor().next(only_subject()); }
  /// Notes that the run is about to go there.
  void go_forward(const StoryCursor::Place& place);
  /// Returns the event to which Back leads.
  uint64_t go_back();
  /// Returns whether the run is the untouched start, which offers the demonstrations.
  [[nodiscard]] bool invites() const;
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
  /// All that the description depends on: the revisions of the run and its story, the event, the step, the
  /// subject and whether it is followed, the log window, whether the run plays, and the room for rows.
  using Moment = std::tuple<uint64_t, uint64_t, uint64_t, const StoryStep*, Subject, bool, LogIndex, uint32_t,
                            bool, size_t>;
  struct Arrival {
    uint64_t from = 0;
    uint64_t to = 0;
    bool is_by_next = false;
    bool has_begun = false;
  };

  [[nodiscard]] ObservedRun observed() const {
    return recording_ != nullptr ? ObservedRun(*recording_) : ObservedRun(run_->simulation());
  }
  StoryCursor& cursor();
  /// Returns the subject that Next keeps to, if it does not follow the story.
  [[nodiscard]] std::optional<Subject> only_subject() const { return follows_ ? std::nullopt : subject_; }
  void tell(RunPlayer& player, const StoryStep* step, const ProgressReport* progress, const Repair* repair);
  void describe_scene(const RunPlayer& player, const StoryStep* step, size_t max_rows);
  /// Returns the event with which the current one is compared, if any.
  std::optional<uint64_t> previous_event(const StoryStep* step);
  void list_steps();
  [[nodiscard]] bool is_at_rest() const {
    return comparison_ ? comparison_->is_at_rest() : stage_ == Stage::rest;
  }
  [[nodiscard]] bool is_moving() const { return comparison_ ? comparison_->is_moving() : scene_.is_moving(); }
  [[nodiscard]] const std::optional<Prediction>& prediction() const {
    return comparison_ ? comparison_->prediction() : prediction_;
  }
  [[nodiscard]] ClassVote::Place vote_place() const;
  void refresh_run(RunPlayer& player, const ProgressReport* progress, const Repair* repair,
                   const Layout& layout, const Shell& shell);
  /// Returns the demonstrations, or else the ready-made comparisons, if the run is the untouched start.
  [[nodiscard]] std::vector<Invitation> invitations(bool of_comparisons) const;
  void draw_run(Context& context, const Layout& layout, const Observation& cluster);
  void draw_strip(Context& context, const Layout& layout);

  const Run* run_ = nullptr;  ///< Null for a recording.
  const Recording* recording_ = nullptr;
  const SubjectCatalogue* catalogue_ = nullptr;
  std::optional<Subject> subject_;
  bool follows_ = true;
  std::optional<uint64_t> followed_event_;
  const Demonstration* demonstration_ = nullptr;
  std::optional<StoryCursor> cursor_;
  std::optional<ComparisonView> comparison_;  ///< It takes the place of the cursor and the scene.

  std::optional<Moment> described_;
  ToldStep told_;
  std::optional<Stage> stage_;  ///< What the headline is about; empty if it is a single event's.
  bool tells_heartbeat_ = false;
  StepScene scene_;
  std::optional<Arrival> arrival_;
  ReadingPace pace_;
  std::vector<Suggestion> suggestions_;
  StoryStrip strip_;
  std::optional<Prediction> prediction_;
  ClassVote vote_;
  uint64_t vote_revision_ = 0;  ///< The run's revision and number of actions when the vote began.
  size_t vote_actions_ = 0;
  bool is_at_opening_ = false;
  std::optional<ImVec2> resting_pointer_;  ///< Where the pointer has been since the last step.
  PhoneSheet sheet_ = PhoneSheet::none;
};

}  // namespace paxoscope::ui
