// The view that a lesson step has chosen in place of the plain logs: the shadow log, the election, the
// configurations or the certificates. Lessons, lectures, handouts and exported figures all draw it through
// these functions.
#pragma once

#include "ui/kit/view.h"
#include "ui/views/legend/legend.h"

namespace paxoscope::ui {

struct FocusStyle {
  StepFocus focus;
  float zoom = 1;       ///< Multiplies every size.
  bool hides = false;   ///< Leaves out what only an outside view knows, as while a question is open.
  bool verdict = true;  ///< A future's life ends with "Why now?".
  bool legend = true;   ///< The shadow log explains its symbols.
  /// Where the life of the focused future stands, relative to the shadow log.
  enum class Life : uint8_t { below, beside, hidden } life = Life::below;
};

/// Returns the newest future with the focus's ID, or null.
const FutureLife* focused_life(const Observation& seen, const StepFocus& focus);
/// Whether `focus` asks for more than the plain logs, and the observed protocol has that view.
bool has_focus_view(const Observation& seen, const StepFocus& focus);
/// Returns the height, in device pixels, that the view needs at this width.
float focus_view_height(const Context& context, float width, const FocusStyle& style);
/// Draws the view from the top of `area` down, and returns the symbols of the logs that it has used.
SymbolSet draw_focus_view(Context& context, const Rect& area, const FocusStyle& style);

}  // namespace paxoscope::ui
