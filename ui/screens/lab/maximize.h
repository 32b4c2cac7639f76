// The lab's Maximize and Restore buttons, and how much a maximized part is magnified.
#pragma once

#include <string_view>

#include "ui/chrome/layout.h"
#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Draws one frame's buttons. A press changes `wanted`, from which the next frame is laid out.
struct MaximizeButtons {
  const Layout& layout;
  LabPart& wanted;

  /// Draws the button for `part` at the right end of `row`, and returns where the rest of the row ends.
  /// While a part is maximized, this only leaves room for Restore. `name` completes "Maximize ".
  float draw(Context& context, LabPart part, const Rect& row, std::string_view name) const;
  /// Draws Restore at the stage's top right, in a heading that is magnified by `zoom`.
  void draw_restore(Context& context, float zoom) const;
  /// Returns the largest magnification at which `area` still measures `needed` CSS pixels, but at least 1.
  /// It is 1 unless a part is maximized.
  [[nodiscard]] float zoom(const Rect& area, ImVec2 needed) const;
};

}  // namespace paxoscope::ui
