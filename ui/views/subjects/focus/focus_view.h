// The view that a lesson step has chosen in place of the plain logs: the shadow log, the election, the
// configurations or the certificates. Lessons, lectures, handouts and exported figures all draw it through
// these functions.
#pragma once

#include <memory>
#include <optional>

#include "analysis/subjects/subject_picture.h"
#include "replica/subjects.h"
#include "ui/kit/view.h"
#include "ui/views/logs/legend/legend.h"

namespace paxoscope::ui {

struct FocusStyle {
  StepFocus focus;
  float zoom = 1;               ///< Multiplies every size.
  bool hides = false;           ///< Leaves out what only an outside view knows, as while a question is open.
  bool verdict = true;          ///< The shadow log shows the comparison that decides its future.
  bool merges_logs = false;     ///< Under the shadow log, other servers with equal logs share a row.
  bool shows_marks = false;     ///< The shadow log shows the low-water mark of the focused future's proposer.
  bool shows_own_mark = false;  ///< That mark is the one for its next proposal, and not the decided one.
  std::shared_ptr<const SubjectPicture> picture = nullptr;  ///< See with_picture().
  const Run* run = nullptr;  ///< with_picture() sets it, for the views that play other runs.
};

/// Returns `style` with the lab's picture, if its view is one that needs the simulator. Without it, such a
/// view draws nothing. `seen` describes the run's current event, and `emphasis` may be null.
FocusStyle with_picture(FocusStyle style, const Run& run, const Observation& seen, const Emphasis* emphasis);
/// Returns the lab's view that shows the same as `view`, or nothing if only Everything does.
std::optional<Subject> subject_of(StepView view);
/// Returns the newest future with the focus's ID, or null.
const FutureLife* focused_life(const Observation& seen, const StepFocus& focus);
/// Whether `focus` asks for more than the plain logs, and the observed protocol has that view.
bool has_focus_view(const Observation& seen, const StepFocus& focus);
/// Returns the height, in device pixels, that the view needs at this width.
float focus_view_height(const Context& context, float width, const FocusStyle& style);
/// Draws the view from the top of `area` down, and returns the symbols of the logs that it has used.
SymbolSet draw_focus_view(Context& context, const Rect& area, const FocusStyle& style);

}  // namespace paxoscope::ui
