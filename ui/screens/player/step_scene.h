// What a step-by-step view shows of one run at one moment: its cluster and its picture, and how they have
// changed.
#pragma once

#include <optional>

#include "analysis/subjects/describe_subject.h"
#include "ui/screens/player/step_motion.h"
#include "ui/views/cluster/stage.h"
#include "ui/views/subjects/subject_view.h"

namespace paxoscope::ui {

class StepScene {
 public:
  /// Describes the run's current event. What has changed since `since_event`, if there is one, is marked.
  void describe(const SubjectRequest& request, const LogWindow& window, std::optional<uint64_t> since_event);
  /// Plays those changes, from the next frame on.
  void start_motion() { motion_.start(); }
  void finish_motion() { motion_.finish(); }
  /// Moves on to the frame at `now_s`. `seen` must be the observation that was described.
  void advance(double now_s, const Observation& seen);
  [[nodiscard]] bool is_moving() const { return motion_.is_moving(); }

  [[nodiscard]] SubjectPicture& picture() { return picture_; }
  [[nodiscard]] const SubjectPicture& picture() const { return picture_; }
  [[nodiscard]] PictureChange change() const {
    return {before_ ? &before_->picture : nullptr, motion_.change_share()};
  }

  /// Draws the cluster of `context`'s frame. A pointer that rests on it during a talk would cover it with
  /// tooltips, so that can be ignored.
  ClusterResult draw_cluster(Context& context, const Rect& area, StageStyle style,
                             bool ignores_pointer) const;

 private:
  struct EarlierStep {
    Observation seen;
    SubjectPicture picture;
  };

  void tidy_cluster(const SubjectRequest& request);

  SubjectPicture picture_;
  std::optional<EarlierStep> before_;
  StepMotion motion_;
  Timeline
      colours_;  ///< The timeline without the run's own messages, which would mix with the travelling ones.
  std::optional<Observation>
      cluster_;  ///< What the cluster view shows, if that is not the whole observation.
  bool is_thinned_ = false;
};

}  // namespace paxoscope::ui
