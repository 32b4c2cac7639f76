// A tested run on the timeline: the numbers of its story, and what its program printed.
#pragma once

#include <span>
#include <vector>

#include "engine/recording/tested_run.h"
#include "ui/views/timeline/spacetime/painter.h"
#include "ui/views/timeline/spacetime/run_scene.h"

namespace paxoscope::ui {

class StoryMarks {
 public:
  /// Adds the story's numbers among the events `first` to `last` to `scene`. Each leads to its event.
  StoryMarks(Context& context, Scene& scene, const RunAxis& axis, uint64_t first, uint64_t last);

  /// Labels the prints of the story's events and of the current one.
  void add_story_prints() { add_prints(true); }
  /// Labels the prints of the other events, unless there are too many lanes for that.
  void add_other_prints();
  /// Shows all of an event's prints if the pointer is on their label.
  void show_pointed_prints(const PaintedScene& painted) const;

 private:
  struct PrintLabel {
    size_t label = 0;  ///< Its position in the scene.
    std::span<const RecordedPrint> prints;
  };

  [[nodiscard]] ImVec2 place(uint64_t event, ServerId server) const;
  void add_prints(bool important);
  void add_print_label(std::span<const RecordedPrint> prints);

  Context& context_;
  Scene& scene_;
  const RunAxis& axis_;
  uint64_t first_, last_;
  std::vector<PrintLabel> labels_;
};

}  // namespace paxoscope::ui
