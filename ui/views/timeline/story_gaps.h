// The spacing of a tested run's events on the timeline in event order. Hundreds of events may lie between
// those of the story, and they are squeezed so that the whole story is in view.
#pragma once

#include "engine/recording/tested_run.h"
#include "ui/kit/view.h"

namespace paxoscope::ui {

class StoryGaps {
 public:
  /// `length` is the room for all columns.
  StoryGaps(Context& context, const TestedRun& test, float length, bool downwards);

  /// Returns the room that `event` needs before the next one.
  float operator()(uint64_t event) const;

 private:
  [[nodiscard]] float natural_gap(uint64_t event) const;

  const Frame& frame_;
  const TestedRun& test_;
  bool downwards_, heartbeats_;
  float zoom_;
  float story_gap_ = 0;  ///< After an event of the story.
  float squeeze_ = 1;    ///< Scales the other gaps within the story.
};

}  // namespace paxoscope::ui
