// Two runs under one clock in the lab. What the user does on either side is done on both.
#pragma once

#include <array>
#include <functional>
#include <string>
#include <vector>

#include "ui/screens/lab/maximize.h"
#include "ui/screens/lab/side_analysis.h"
#include "ui/screens/lab/standing.h"
#include "ui/views/cluster/stage.h"
#include "ui/views/tools/panels.h"
#include "ui/views/timeline/timeline.h"

namespace paxoscope::ui {

class BesideLab {
 public:
  /// Reads the right side of `run` if the run has `moved` or other log entries are wanted. `left` is what was
  /// read of the left side.
  void refresh(const Run& run, const Observation& left, bool moved);
  /// Returns the right side's analysis, which the caller keeps up to date.
  SideAnalysis& analysis() { return analysis_; }
  const std::array<std::string, 2>& names() const { return names_; }

  // For these, the frame's run must have another one beside it, and must have been read.

  /// Draws each side's step, cluster and logs. If the layout has room for one side only, it gets the side on
  /// which the user last opened a tool. Returns the magnification.
  float draw_runs(Context& context, const Layout& layout, StageStyle style, const MaximizeButtons& buttons);
  void draw_tool(Context& context, const Rect& area, const Panel& panel);
  /// Calls `draw` with the context of one side.
  void on_side(Context& context, size_t side, const std::function<void(Context&)>& draw);
  /// Draws the right side's context menu, if it is open.
  void draw_right_menus(Context& context);

 private:
  /// Translates the right side's commands into those of the left run.
  void hand_on(Context& context, std::vector<Command> commands);
  void draw_side_tool(Context& context, const Rect& area, const Panel& panel, size_t side);

  std::array<std::string, 2> names_;
  std::array<Standing, 2> standings_;
  size_t tool_side_ = 0;
  SideAnalysis analysis_;

  // The right side's state. The left side has the screen's.
  Observation right_;
  LogWindow window_;
  std::vector<Violation> violations_;
  std::vector<LogIndex> differing_indexes_;
  Selection selection_;
  Memory memory_;
  TimelineView timeline_;
};

}  // namespace paxoscope::ui
