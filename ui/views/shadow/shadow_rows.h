// The shadow log of lessons and figures: each server's log with a shadow entry under every cell, and its
// pending entries beside it.
#pragma once

#include "ui/kit/view.h"

namespace paxoscope::ui {

struct ShadowStyle {
  float zoom = 1;                 ///< Multiplies every size.
  bool shows_overwritten = true;  ///< Hatches entries that contradict what is decided elsewhere.
  bool legend = true;             ///< A last line explains the symbols and lists the low-water marks.
};

/// Returns the height, in device pixels, that the rows have unless they are squeezed.
float shadow_rows_height(const Observation& seen, const ShadowStyle& style);
/// Draws the rows into `area`, and highlights every copy of the `selected` future's entries. It may be null.
void draw_shadow_rows(Context& context, const Rect& area, const ShadowStyle& style,
                      const FutureLife* selected);

}  // namespace paxoscope::ui
