// The history view for a recorded history of any length: lanes that can be zoomed and panned, under an
// overview.
#pragma once

#include <optional>

#include "engine/history_picture/history_layout.h"
#include "ui/kit/scroll.h"

namespace paxoscope::ui {

class RecordedHistoryView {
 public:
  /// Shows the operations on `key`, or all of them, starting at the conflict. `checked` must outlive the
  /// view.
  RecordedHistoryView(const histories::CheckedHistory& checked, std::optional<uint64_t> key)
      : checked_(checked), layout_(checked, key) {}

  /// Draws the view and handles the pointer and the keyboard.
  void draw(Context& context, const Rect& area);

  [[nodiscard]] std::optional<uint64_t> key() const { return layout_.key(); }
  /// Returns the operation under the pointer, or else the one that was selected last.
  [[nodiscard]] std::optional<uint32_t> inspected() const { return hovered_ ? hovered_ : selected_; }
  [[nodiscard]] std::optional<uint32_t> selected() const { return selected_; }

  /// Zooms in around the middle, or out if `factor` is below 1.
  void zoom(double factor) { zoom_around(factor, (viewport_.from + viewport_.to) / 2); }
  void fit() { show_range(0, layout_.extent()); }
  /// Selects an operation, and moves to it in the next frame.
  void reveal(uint32_t operation) { selected_ = to_reveal_ = operation; }

 private:
  void show_range(double from, double length);
  void zoom_around(double factor, double position);
  void move_to_revealed(Context& context);
  void handle_input(Context& context, const Rect& field, bool wheel_zooms);
  void draw_overview(Context& context, const Rect& strip);
  void draw_axis_and_faults(Context& context, const Rect& field, float top) const;
  void draw_lanes(Context& context, const Rect& field);
  void draw_bar(Context& context, const Rect& field, const histories::PlacedBar& bar);
  void draw_order(Context& context, const Rect& field) const;
  [[nodiscard]] float bar_top(size_t lane) const;

  const histories::CheckedHistory& checked_;
  histories::HistoryLayout layout_;
  histories::HistoryViewport viewport_;
  bool opened_ = false;  ///< The viewport has been chosen, which needs the view's width.
  Scroll scroll_;
  std::optional<uint32_t> hovered_, selected_, to_reveal_;
  size_t offered_bars_ = 0;  ///< How many are in this frame's accessibility tree.
};

}  // namespace paxoscope::ui
