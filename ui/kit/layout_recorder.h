// The rectangles that views register while they draw, which the layout test checks. Text registers itself,
// and controls are taken from the accessibility tree. Nothing is stored unless a recorder exists.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "ui/kit/canvas.h"

namespace paxoscope::ui {

/// One registered rectangle, in device pixels.
struct LayoutBox {
  enum class Kind : uint8_t { text, label, server, cluster, scroll_area, sheet, diagram_label, arrowhead };
  Kind kind = Kind::text;
  Rect rect;
  std::string name = {};
  Rect clip = {};          ///< For text: the clip rectangle that it was drawn in.
  float size = 0;          ///< For text: the font size. For a cluster: the radius of its servers.
  bool truncated = false;  ///< For text: it was shortened, and the whole is not available in a tooltip.
  bool on_overlay = false;
};

/// Collects the boxes that are registered during its lifetime, in drawing order. Only one may exist at a
/// time.
class LayoutRecorder {
 public:
  LayoutRecorder();
  ~LayoutRecorder();
  LayoutRecorder(const LayoutRecorder&) = delete;
  LayoutRecorder& operator=(const LayoutRecorder&) = delete;

  std::vector<LayoutBox> boxes;
};

/// Registers a line of text. The screen's canvas calls this.
void register_text(const TextRun& run, const Rect& clip, bool on_overlay);
/// Registers a framed label, such as a message or a log cell. No other label or server may overlap it, and
/// text must lie wholly inside or outside it.
void register_label(const Rect& rect, std::string_view name);
/// Registers a label of a space-time diagram, also in a figure. It may cover no arrowhead or other label.
void register_diagram_label(const Rect& rect, std::string_view name);
/// Returns whether a recorder exists, so that a caller can skip the work of measuring.
bool has_layout_recorder();
/// Registers the end of an arrow in such a diagram.
void register_arrowhead(const Rect& rect);
/// Registers a server's disc.
void register_server(ImVec2 centre, float radius);
/// Registers the area that a cluster view was given, and the radius of its servers.
void register_cluster(const Rect& area, float server_radius);
/// Registers an area whose content scrolls, so that its edges may cut through text.
void register_scroll_area(const Rect& area);
/// Registers an opaque sheet or card that hides whatever was drawn under it before.
void register_sheet(const Rect& area);

}  // namespace paxoscope::ui
