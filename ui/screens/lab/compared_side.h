// One side of a comparison's story on the screen: its headline, its cluster and the table that decides.
#pragma once

#include <optional>
#include <string>

#include "analysis/story/comparison_story.h"
#include "analysis/story/step_text.h"
#include "ui/kit/canvas.h"
#include "ui/screens/lab/step_scene.h"

namespace paxoscope::ui {

class ComparedSide {
 public:
  struct Moment {
    const Run& run;  ///< The side's own.
    const StoryCursor& cursor;
    Subject subject;
    const StoryStep* step = nullptr;     ///< The one at the run's current event, if there is one.
    std::optional<uint64_t> since = {};  ///< What has changed since this event is marked.
  };

  /// `note` says since when the step has been true, if it is not the present one.
  void set_words(std::string name, ToldStep told, std::string note);
  void describe(const Moment& moment);
  /// Moves on to the frame at `now_s`.
  void advance(double now_s) { scene_.advance(now_s, seen_); }

  StepScene& scene() { return scene_; }
  [[nodiscard]] const StepScene& scene() const { return scene_; }
  [[nodiscard]] const ToldStep& told() const { return told_; }
  [[nodiscard]] const std::string& name() const { return name_; }

  /// Returns the height that its words take, and the least that its picture needs.
  [[nodiscard]] float words_height(float width) const;
  [[nodiscard]] float min_picture_height(float width) const;
  void draw_words(Context& context, const Rect& area) const;
  void draw_picture(Context& context, const Rect& area, bool ignores_pointer) const;

 private:
  float write(Canvas* target, const Rect& area) const;

  std::string name_;
  ToldStep told_;
  std::string note_;
  Observation seen_;
  StepScene scene_;
  bool shows_election_ = false;
};

}  // namespace paxoscope::ui
