// The scene of a lesson that was made from a story, which is the lab's own at each step.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "ui/screens/player/story_view.h"

namespace paxoscope::ui {

/// A lesson's run has an extra event wherever it pauses, and remarks that a story would tell. This run has
/// the same actions without either, and so has the story that the lab has told.
struct UnnarratedRun {
  std::unique_ptr<Run> run;
  StepChoice choice;                  ///< Keeps to the lesson's steps.
  std::vector<ComparedMoment> steps;  ///< Where each of them stands in `run`.
};
/// Returns nothing unless `lesson` was made from a story.
std::optional<UnnarratedRun> without_narration(const Run& lesson);

/// Follows a lesson in its UnnarratedRun.
class LessonStory {
 public:
  /// Returns null unless `lesson` was made from a story. It must be made again if the lesson's actions
  /// change.
  static std::unique_ptr<LessonStory> of(const Run& lesson);

  /// Goes to the moment at which `lesson` stands, in the view of its latest step.
  void follow(const Run& lesson);
  /// Plays how the previous step has led to this one.
  void replay();
  /// Describes the scene for the frame at `now_s`. `table_height` is as in StoryView::Setting.
  void refresh(double now_s = 0, bool has_motion = false, float table_height = 0);

  StoryView& view() { return view_; }
  [[nodiscard]] std::span<const StoryView::Side> sides() const { return view_.sides(); }

 private:
  LessonStory(std::unique_ptr<Run> experiment, const StepChoice& choice)
      : experiment_(std::move(experiment)), view_(*experiment_, choice) {}

  void choose_subject(StepView view);

  std::unique_ptr<Run> experiment_;
  StoryView view_;
  Subject subject_ = Subject::logs;
};

}  // namespace paxoscope::ui
