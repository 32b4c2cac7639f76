// The shadow log: each server's log with a shadow entry under every cell, and its pending entries beside it.
#pragma once

#include "ui/kit/view.h"

namespace paxoscope::ui {

struct ShadowStyle {
  float zoom = 1;           ///< Multiplies every size; lessons and lectures draw larger than the lab.
  bool inspectable = true;  ///< The lab's look: ballots beside the rows, tooltips, selection and scrolling.
  bool shows_overwritten = true;  ///< Hatches entries that contradict what is decided elsewhere.
  ServerId only_server = 0;       ///< If not 0, the only row; its pending entries stand below it.
  bool legend = true;             ///< A last line explains the symbols and lists the low-water marks.
};

/// Returns the height, in device pixels, that the rows have unless they are squeezed.
float shadow_rows_height(const Observation& seen, const ShadowStyle& style);
/// Returns the least height at which the rows stay legible.
float shadow_rows_min_height(const Observation& seen, const ShadowStyle& style);
/// Draws the rows into `area`, and highlights every copy of the `selected` future's entries. It may be null.
void draw_shadow_rows(Context& context, const Rect& area, const ShadowStyle& style,
                      const FutureLife* selected);

}  // namespace paxoscope::ui
