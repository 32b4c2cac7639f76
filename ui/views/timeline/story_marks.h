// A tested run on the timeline: the numbers of its story, and what its program printed.
#pragma once

#include <functional>
#include <span>
#include <vector>

#include "scenarios/recording/tested_run.h"
#include "ui/views/timeline/event_plane.h"

namespace paxoscope::ui {

class StoryMarks {
 public:
  /// Returns where an event of a server is drawn.
  using Place = std::function<ImVec2(uint64_t event, ServerId server)>;

  /// Takes the room for the story's numbers among the events `first` to `last`. Draws nothing.
  StoryMarks(Context& context, uint64_t first, uint64_t last, Place place, LabelRoom& room);

  /// Labels the prints of the story's events and of the current one, where there is room.
  void draw_story_prints() { draw_prints(true); }
  /// Labels the prints of the other events, unless there are too many lanes for that.
  void draw_other_prints();
  /// Draws the numbers, which lead to their events.
  void draw_numbers();

 private:
  struct Number {
    size_t position = 0;  ///< In the story.
    ImVec2 centre;
  };

  void draw_prints(bool important);
  void draw_print_label(std::span<const RecordedPrint> prints);

  Context& context_;
  uint64_t first_, last_;
  Place place_;
  LabelRoom& room_;
  std::vector<Number> numbers_;
};

}  // namespace paxoscope::ui
