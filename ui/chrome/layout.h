// Where each part of the screen stands: pure arithmetic on the size of the view.
#pragma once

#include <array>

#include "ui/views/panels/panels.h"

namespace paxoscope::ui {

/// The parts whose size a person may choose: the right column's width, the height of tabs and of the timeline.
enum class Part : uint8_t { side, tabs, timeline };
inline constexpr size_t kParts = 3;
/// CSS pixels by Part, 0: as designed. Whatever it says, a layout keeps it sensible for its view.
using PartSizes = std::array<int, kParts>;
/// What a size of a part may be at all.
inline constexpr int kLeastPart = 60, kMostPart = 1000;

/// A line that makes a part larger or smaller. `most` 0: there is none.
struct Boundary {
  ImVec2 from, to;     ///< device pixels
  float far_edge = 0;  ///< the line stands `size` before it, device pixels
  int size = 0, least = 0, most = 0;  ///< CSS pixels
};

/// Whether a part is collapsed. An automatic one collapses when the cluster needs its space.
enum class Fold : uint8_t { automatic, open, collapsed };

struct PartFolds {
  Fold side = Fold::automatic, inspector = Fold::automatic, timeline = Fold::automatic;
  bool operator==(const PartFolds&) const = default;
};

/// The height that the cluster gets before any other part gets more than its minimum, in CSS pixels.
inline constexpr float kClusterHeight = 300;

/// What a person has arranged.
struct Arrangement {
  bool drawer_open = false;  ///< counts only when narrow
  /// The panel speaks of entries, so one log stands above it and it has room for a list, where the stage can spare it.
  bool below_log = false;
  PhonePage page = PhonePage::stage;
  float sheet = 0;  ///< how far a phone's sheet is up, 0 to 1
  PartSizes sizes{};
  PartFolds folds = {};
  bool wide_panel = false;  ///< the panel spans the inspector's column as well
  float side_width = 0;     ///< what the left column's panel wants, CSS pixels; 0: the usual width
};

/// Rectangles in device pixels. An empty rectangle (width 0) means the part is not shown.
struct Layout {
  Rect view;
  Rect top_bar;
  Rect lesson;  ///< left column when wide; a strip under the top bar when narrow
  Rect stage;
  Rect log_strip;  ///< one log, over views that speak of its entries
  Rect logs;       ///< the tabs
  Rect inspector;  ///< right column, or all of the drawer
  Rect side_rail, inspector_rail;  ///< what is left of a collapsed column
  Rect drawer;                  ///< narrow: the column that slides over the stage
  Rect transport;
  Rect timeline;              ///< axis and lanes
  Rect sheet;                 ///< phone: the narration, over the stage when it is up
  Rect pages;                 ///< phone: what leads to its pages, a row at the foot or a column at the left
  Boundary boundaries[kParts];  ///< none on a phone
  bool phone = false;         ///< below 768 CSS pixels, or too low for anything else
  bool narrow = false;        ///< below 1200 CSS pixels
  bool lesson_strip = false;  ///< the lesson is one row
};

/// Lays out a view of this many device pixels. `servers` decides how many log rows and lanes there are.
Layout lay_out(float width, float height, int servers, const Arrangement& arrangement = {});
/// Lays out presenter mode: the cluster, with the narration above it and the panel beside it if they are wanted.
Layout lay_out_presenter(float width, float height, bool narration, bool panel);

}  // namespace paxoscope::ui
