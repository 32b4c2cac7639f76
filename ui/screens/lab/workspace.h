// The arrangement of the lab's views: which panels are open, which parts are collapsed, and how large they
// are.
#pragma once

#include "ui/chrome/dividers.h"
#include "ui/chrome/phone.h"

namespace paxoscope::ui {

class Workspace {
 public:
  /// Returns the places of the views for `frame`. `drawer_open` applies to narrow views.
  [[nodiscard]] Layout layout(const Rect& view, const Frame& frame, bool drawer_open) const;
  /// Moves a phone's sheet. Returns whether it is still moving.
  bool animate(double now_s, bool reduced_motion);
  /// Draws the views of one run. The cluster view shows `cluster`, which may lag behind the frame.
  void draw(Context& context, const Layout& layout, const Observation& cluster, float speed, RunMenu& menu);

  /// Opens the panel at `position` in panels().
  void show_panel(size_t position);
  /// Opens the Script tab, or on a phone the page that has the script.
  void show_script();
  /// Returns to the first panel if the one at `position` is open.
  void close_panel(size_t position);
  [[nodiscard]] bool shows_panel(size_t position) const { return panel_ == position; }

  PhoneView phone;
  PartSizes sizes{};
  PartFolds folds;
  bool presenting = false;
  bool presenter_panel = false;  ///< Presenter mode shows the panel beside the cluster.
  [[nodiscard]] const Panel& open_panel(const Frame& frame, bool has_side_column) const;

 private:
  [[nodiscard]] const Panel* open_side_panel(const Frame& frame) const;
  void draw_panel(Context& context, const Layout& layout) const;
  void draw_side_column(Context& context, const Layout& layout);
  void draw_inspector_column(Context& context, const Layout& layout);
  void draw_time_controls(Context& context, const Layout& layout, float speed, RunMenu& menu);

  size_t panel_ = 0;                   ///< The panel that was opened last, wherever its place is.
  size_t lower_panel_ = 0;             ///< The last one whose place is under the cluster.
  const Panel* side_panel_ = nullptr;  ///< Null for the script.
  DividerHand divider_;
};

}  // namespace paxoscope::ui
