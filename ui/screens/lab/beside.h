// Two runs under one clock in the lab: a stage, logs and a timeline each, and how far both have come. What is done on either side is
// done on both.
#pragma once

#include <array>
#include <string>
#include <vector>

#include "ui/kit/view.h"
#include "ui/screens/lab/standing.h"
#include "ui/views/menus/run_menu.h"
#include "ui/views/timeline/timeline.h"

namespace paxoscope::ui {

/// Where its parts stand, device pixels; width 0: there is no room for it.
struct BesideLayout {
  struct Part {
    Rect stage, logs, timeline, waits;
  };
  Rect headline, standings, transport;
  std::array<Part, 2> parts;
  bool stacked = false;  ///< one side above the other
};
/// `area`: below the top bar. `servers`: of one side.
BesideLayout lay_out_beside(const Rect& area, size_t servers);

/// "Raft + PreVote", and what makes it differ from one of the same protocol: "Raft, without R5.term".
std::string name_of_side(const Run& side, const Run& other);

class BesideLab {
 public:
  /// Looks at the present moment of both sides; `left`: what was seen there.
  void read(const Run& run, const Observation& left, const LogWindow& window);
  /// The frame's run has another one beside it, and was read. `speed`: of the transport.
  void draw(Context& context, const Rect& area, float speed, RunMenu& menu);
  /// Draws only the cluster of one side, under a row that chooses the side. The Metrics panel leaves no room for both.
  void draw_one_side(Context& context, const Rect& area);

 private:
  void draw_headline(Context& context, const Rect& row);
  void draw_right(Context& context, const BesideLayout::Part& part);
  /// What was pressed on the right, in terms of the left run.
  void hand_on(Context& context, std::vector<Command> commands);
  void draw_waits(Context& context, const Rect& row, size_t side) const;
  void draw_standings(Context& context, const Rect& area) const;

  std::array<std::string, 2> names_;
  std::array<Standing, 2> standings_;
  Observation left_, right_;  ///< with the side's name as the event's title
  // Of the views on the right; those on the left have the App's.
  Selection selection_;
  Memory memory_;
  TimelineView timeline_;
  size_t shown_side_ = 0;  ///< For draw_one_side().
};

}  // namespace paxoscope::ui
