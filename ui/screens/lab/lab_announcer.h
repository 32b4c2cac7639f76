// Decides what a screen reader says when the lab's run moves, so that it hears each moment once.
#pragma once

#include <string>
#include <vector>

#include "analysis/story/step_text.h"
#include "engine/run/run_types.h"

namespace paxoscope::ui {

/// Each method that returns words returns none if there is no news.
class LabAnnouncer {
 public:
  /// Leaves out the title of `event`, which would replace another announcement.
  void skip(uint64_t event) { event_ = event; }
  /// For a step-by-step view. New words at the same event do not interrupt a notice.
  std::string words_for_step(uint64_t event, const ToldStep& told, bool shows_notice);
  /// For Everything: the event's title, and the step of the narration that it has reached.
  std::string words_for_event(const EventView& event, const std::vector<LessonStep>& narration);

 private:
  uint64_t event_ = 0;
  std::string step_text_;
  size_t narration_step_ = 0;  ///< Counted from 1; 0 before the first step.
};

}  // namespace paxoscope::ui
