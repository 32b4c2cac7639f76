// The places of the lab's parts. They depend only on the size of the view, never on the run or the open tool.
#pragma once

#include <cstdint>

#include "ui/chrome/comparison_layout.h"
#include "ui/kit/geometry.h"

namespace paxoscope::ui {

/// The parts that show one run. The cluster's rectangle includes its heading.
struct RunLayout {
  Rect step;
  Rect cluster;
  Rect logs;
};

/// A part of the lab that can be maximized.
enum class LabPart : uint8_t { none, cluster, logs, tool, timeline };

/// Rectangles in device pixels. A part without width is not shown.
struct Layout {
  Rect view;
  Rect top_bar;
  Rect subject_tabs;
  RunLayout run;
  RunLayout right_run;  ///< The second run of a comparison.
  ComparisonLayout sides;  ///< The areas in which `run` and `right_run` then stand.
  Rect tabs;
  Rect tool;        ///< On a phone, a sheet that is drawn over the logs while it is open.
  Rect side_tools;  ///< A second column for Algorithm and Futures, if the user has opened it.
  Rect controls;
  Rect timeline;  ///< The timeline with its header. Without width, it is folded into `scrubber`.
  Rect scrubber;
  bool phone = false;
  bool narrow = false;  ///< The view is too narrow for three columns.
  bool fits_side_tools = false;
  LabPart maximized = LabPart::none;
  bool is_lecture = false;  ///< `run.step` has room for a lecture's type sizes.
  float zoom = 1;           ///< How much a step-by-step view is magnified.
  // These three exist only while a part is maximized, or in a step-by-step view.
  Rect stage;    ///< The room that the maximized part or the subject's picture fills.
  Rect picker;   ///< The servers to which an armed action can be applied.
  Rect actions;  ///< A phone's sheet of actions.

  [[nodiscard]] bool timeline_folded() const { return timeline.width() <= 0; }
  /// Returns the tool together with its tabs.
  [[nodiscard]] Rect tool_column() const { return {tabs.min, tool.max}; }
  /// Returns the area at whose foot the notice stands. It keeps clear of the controls.
  [[nodiscard]] Rect notice_area() const {
    return tool.width() > 0 ? tool : stage.width() > 0 ? stage : run.step;
  }
};

enum class LayoutMode : uint8_t {
  one_run,
  comparison,
  presenter,  ///< The cluster and the logs fill the width, and there is no tool.
  presenter_with_tool,
  with_side_tools,  ///< It equals `one_run` unless the view is large.
};

/// Lays out a view of this many device pixels. A phone's layout is the same in presenter mode. Neither has
/// room for the tabs of the step-by-step views.
Layout lay_out(float width, float height, LayoutMode mode = LayoutMode::one_run,
               bool with_subject_tabs = false);
/// The two parts of one side's scene.
struct SceneLayout {
  Rect cluster;
  Rect table;
};
/// Puts the cluster beside the table, or above it in an upright area.
SceneLayout lay_out_scene(const Rect& area, bool is_phone);

struct SubjectLayoutOptions {
  bool with_actions = false;  ///< A phone's sheet of actions is open.
  bool is_lecture = false;
  bool is_comparison = false;  ///< `stage` then has all the room for both sides.
  float strip_height = 0;      ///< In CSS pixels; 0 for the usual one.
};
/// Lays out a step-by-step view. Its headline is `run.step`, and its strip of stages is `scrubber`. A low
/// view has neither.
Layout lay_out_subject(float width, float height, const SubjectLayoutOptions& options);
/// Lets an upright phone's sheet cover everything between the top bar and the controls.
void extend_phone_sheet(Layout& layout);
/// Lowers an upright phone's sheet to three rows of buttons and puts the logs above it, if they then fit.
void lower_phone_sheet(Layout& layout);

/// Returns `usual` with everything between the top bar and the controls given to `part`, except for a server
/// picker of `picker_height` device pixels and a phone's sheet of actions. The cluster and the logs keep
/// their step unless the view is a phone's.
Layout maximize(const Layout& usual, LabPart part, float picker_height, bool with_actions);

}  // namespace paxoscope::ui
