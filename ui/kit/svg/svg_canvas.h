// The SVG back end of Canvas.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "ui/kit/canvas.h"

namespace paxoscope::ui {

/// Is told of each colour that an SvgCanvas writes, in order. `property` is "fill", "stroke" or "stop-color".
/// Returns further attributes for that element, each after a space.
using SvgColourHook = std::function<std::string(std::string_view property, ImU32 colour)>;

/// Writes what is drawn on it as SVG elements. Device pixels become CSS pixels, so a figure's size does not
/// depend on the display. Text stays text. Icon-font glyphs are left out, because viewers lack that font.
class SvgCanvas final : public Canvas {
 public:
  /// `id_suffix` is appended to every id, which keeps the ids of several figures in one document apart.
  explicit SvgCanvas(std::string id_suffix = {}, SvgColourHook hook = {})
      : id_suffix_(std::move(id_suffix)), hook_(std::move(hook)) {}

  /// Returns a complete document that shows `view` on `background`. Screen readers announce `title` and
  /// `description`.
  std::string document(const Rect& view, ImU32 background, std::string_view title,
                       std::string_view description) const;

  void AddLine(ImVec2 from, ImVec2 to, ImU32 colour, float thickness) override;
  void AddRectFilled(ImVec2 min, ImVec2 max, ImU32 colour, float radius, ImDrawFlags corners) override;
  void AddRectOutline(const Rect& rect, ImU32 colour, float radius, float thickness) override;
  void AddCircle(ImVec2 centre, float radius, ImU32 colour, int segments, float thickness) override;
  void AddCircleFilled(ImVec2 centre, float radius, ImU32 colour, int segments) override;
  void AddPolyline(const ImVec2* points, int count, ImU32 colour, ImDrawFlags flags,
                   float thickness) override;
  void AddDashedPolyline(const ImVec2* points, int count, ImU32 colour, float thickness, float on,
                         float off) override;
  void AddConvexPolyFilled(const ImVec2* points, int count, ImU32 colour) override;
  void AddStarPolyFilled(ImVec2 centre, const ImVec2* points, int count, ImU32 colour) override;
  void AddFade(ImVec2 from, float from_half, ImVec2 to, float to_half, ImU32 colour) override;
  void AddText(const TextRun& run) override;
  void PushClipRect(ImVec2 min, ImVec2 max, bool intersect_with_current) override;
  void PopClipRect() override;
  bool KeepsGroups() const override { return true; }
  void BeginGroup(std::string_view name) override;
  void EndGroup() override;

 private:
  /// Appends an element without content, unless `colour` is fully transparent.
  void add_element(ImU32 colour, const std::string& name_and_attributes);
  std::string new_id(std::string_view kind);
  [[nodiscard]] std::string colour_attribute(std::string_view property, ImU32 colour) const;
  /// `property` is "fill" or "stroke".
  [[nodiscard]] std::string paint(std::string_view property, ImU32 colour) const;
  [[nodiscard]] std::string outline(ImU32 colour, float thickness) const;

  std::string id_suffix_;
  SvgColourHook hook_;
  std::string body_;
  int id_count_ = 0;
};

}  // namespace paxoscope::ui
