// Where a lesson puts the shadow log, the election or the configurations, which need more room than plain
// logs.
#pragma once

#include "lesson/play.h"
#include "ui/screens/lesson/look.h"
#include "ui/views/subjects/focus/focus_view.h"

namespace paxoscope::ui {

/// Returns the view that the lesson has chosen for its present place.
StepFocus shown_focus(const LessonPlay& play);
/// Returns the view of the place at which `play` stands. Tasks and hooks keep the plain logs.
FocusStyle focus_style_of(const LessonPlay& play, const LessonLook& look);

/// Draws the cluster and the step's view into `body`. The view stands below the cluster, or beside it, or
/// takes its place: the first of these that is legible. `side_height` is what options or tools need, or 0.
/// Returns their area. The zoom in `style` is ignored. If `side_height` is 0, a view that has taken the
/// cluster's place gives it back while the user must choose a server.
Rect draw_focused_picture(Context& context, const Rect& body, float side_height, FocusStyle style,
                          LessonLook& look);

}  // namespace paxoscope::ui
