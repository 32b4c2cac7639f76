// The surface that views draw on. The same drawing code fills the screen and exported SVG figures.
#pragma once

#include <string_view>

#include "ui/kit/geometry.h"
#include "ui/kit/theme.h"

namespace paxoscope::ui {

enum class Align { left, centre, right };

/// One line of text that has been measured and placed.
struct TextRun {
  std::string_view text;
  Font face = Font::regular;
  float css_size = 13;
  ImU32 colour = 0;
  float left = 0;
  float baseline = 0;
  float width = 0;
  Align anchor = Align::left;  ///< The edge that stays in place if a viewer substitutes another font.
  bool truncated = false;      ///< The text was shortened with an ellipsis to fit.
};

/// A drawing surface in device pixels. Shapes are painted in call order, and their methods follow ImDrawList
/// in name and arguments. `ui/kit/draw.h` builds text, dashes and symbols on top of these primitives.
class Canvas {
 public:
  Canvas() = default;
  Canvas(const Canvas&) = delete;
  Canvas& operator=(const Canvas&) = delete;
  virtual ~Canvas() = default;

  virtual void AddLine(ImVec2 from, ImVec2 to, ImU32 colour, float thickness = 1) = 0;
  /// `corners` selects the corners that are rounded; 0 means all of them.
  virtual void AddRectFilled(ImVec2 min, ImVec2 max, ImU32 colour, float radius = 0,
                             ImDrawFlags corners = 0) = 0;
  /// Draws an outline that is centred on the rectangle's edge.
  virtual void AddRectOutline(const Rect& rect, ImU32 colour, float radius, float thickness) = 0;
  /// `segments` is a hint for back ends that approximate circles; 0 lets them choose.
  virtual void AddCircle(ImVec2 centre, float radius, ImU32 colour, int segments = 0,
                         float thickness = 1) = 0;
  virtual void AddCircleFilled(ImVec2 centre, float radius, ImU32 colour, int segments = 0) = 0;
  /// `flags` is ImDrawFlags_Closed or ImDrawFlags_None.
  virtual void AddPolyline(const ImVec2* points, int count, ImU32 colour, ImDrawFlags flags,
                           float thickness) = 0;
  /// Draws an open path with dashes of length `on` and gaps of length `off`.
  virtual void AddDashedPolyline(const ImVec2* points, int count, ImU32 colour, float thickness, float on,
                                 float off) = 0;
  virtual void AddConvexPolyFilled(const ImVec2* points, int count, ImU32 colour) = 0;
  /// Fills a polygon whose whole outline is visible from `centre`. Its edge may be jagged, so outline it too.
  virtual void AddStarPolyFilled(ImVec2 centre, const ImVec2* points, int count, ImU32 colour) = 0;
  /// Fills a band that has `colour` and half-width `from_half` at `from`, and fades to transparent with
  /// half-width `to_half` at `to`.
  virtual void AddFade(ImVec2 from, float from_half, ImVec2 to, float to_half, ImU32 colour) = 0;
  virtual void AddText(const TextRun& run) = 0;

  void AddTriangleFilled(ImVec2 a, ImVec2 b, ImVec2 c, ImU32 colour) {
    const ImVec2 points[] = {a, b, c};
    AddConvexPolyFilled(points, 3, colour);
  }
  void AddTriangle(ImVec2 a, ImVec2 b, ImVec2 c, ImU32 colour, float thickness = 1) {
    const ImVec2 points[] = {a, b, c};
    AddPolyline(points, 3, colour, ImDrawFlags_Closed, thickness);
  }

  /// Returns the width of one line of text. All back ends measure with the bundled fonts, so that a figure
  /// has the same layout as the screen.
  static float TextWidth(Font face, float css_size, std::string_view text);

  /// Restricts drawing to a rectangle until the matching PopClipRect.
  virtual void PushClipRect(ImVec2 min, ImVec2 max, bool intersect_with_current = true) = 0;
  virtual void PopClipRect() = 0;

  /// Returns whether the back end keeps the names of groups. Use `CanvasGroup` instead of these three.
  virtual bool KeepsGroups() const { return false; }
  virtual void BeginGroup(std::string_view /*name*/) {}
  virtual void EndGroup() {}
};

/// Returns the canvas that views draw on: the screen, unless a `CanvasRedirect` is in scope.
Canvas& canvas();
/// Returns the canvas above all views, for menus, tooltips and focus rings.
Canvas& overlay();
/// Returns whether `canvas()` is the screen. Anywhere else, views get no pointer or keyboard input.
bool drawing_on_screen();

/// Sends everything that views draw to `target` while it is in scope.
class CanvasRedirect {
 public:
  explicit CanvasRedirect(Canvas& target);
  ~CanvasRedirect();
  CanvasRedirect(const CanvasRedirect&) = delete;
  CanvasRedirect& operator=(const CanvasRedirect&) = delete;

 private:
  Canvas* previous_;
};

/// Names the shapes that are drawn while it is in scope, so that a figure can be edited and read aloud object
/// by object. `make_name` is called only if the canvas keeps names.
class CanvasGroup {
 public:
  template <class MakeName>
  explicit CanvasGroup(const MakeName& make_name) : canvas_(canvas()) {
    if (canvas_.KeepsGroups()) canvas_.BeginGroup(make_name());
  }
  ~CanvasGroup() { canvas_.EndGroup(); }
  CanvasGroup(const CanvasGroup&) = delete;
  CanvasGroup& operator=(const CanvasGroup&) = delete;

 private:
  Canvas& canvas_;
};

}  // namespace paxoscope::ui
