// The picture of a lesson's run: on the screen, and as a figure.
#pragma once

#include "ui/screens/lesson/shown_lesson.h"
#include "ui/screens/lesson/sides.h"
#include "ui/views/figures/figure.h"

namespace paxoscope::ui {

/// Returns what the picture shows of the run, or of the right side of a comparison.
LessonLook lesson_look(const ShownLesson& lesson, LessonForm form, const LessonSizes& sizes,
                       bool right_side = false);
/// Returns the look of the whole screen.
LessonLook screen_look(const ShownLesson& lesson, LessonForm form);
/// Requires a comparison.
SideNames lesson_side_names(const ShownLesson& lesson);
/// Returns where the heading begins, and its width. In a compact look, the text must also end within it.
Rect lesson_head_area(const ShownLesson& lesson, const LessonLook& look, const Rect& view);

/// Draws the picture below `head`, and returns the layout. The caller draws the layout's `side`. If the task
/// uses a traitor's tray, the caller also draws everything between the header and the footer.
LessonLayout draw_lesson_picture(Context& context, const Rect& view, float head, const ShownLesson& lesson,
                                 LessonLook& look);

/// The figure is valid until the lesson moves on.
Figure lesson_figure(const ShownLesson& lesson);

}  // namespace paxoscope::ui
