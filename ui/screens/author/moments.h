// The moments of a lesson in the making on their timeline: each card hangs from a diamond, which can be
// dragged.
#pragma once

#include <optional>

#include "lesson/draft.h"
#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Which cards have room in their row, [first, last), and where each stands.
struct CardRow {
  /// What does not fit goes out of sight at the left, but never the present one. There is room for one more
  /// behind them.
  CardRow(const Rect& row, size_t count, size_t present);
  Rect place(size_t card) const;
  Rect row;
  size_t first, last;
};

/// The whole run, without its quiet stretches; a person may look closer until it has grown.
void show_whole_run(Context& context, const Draft& draft, const Run& run);
/// The card whose diamond is dragged.
std::optional<size_t> dragged_card(const Context& context);
/// Dragging a diamond leads the run along; the card tells the moment at which it is let go.
void draw_moments(Context& context, const CardRow& cards, const Rect& timeline, Draft& draft,
                  std::optional<size_t> present, const Run& run);

}  // namespace paxoscope::ui
