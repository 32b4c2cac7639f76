// The menu that exports a lesson's current step as a figure.
#pragma once

#include "ui/screens/lesson/screen.h"

namespace paxoscope::ui {

/// Draws the open menu under the right end of the navigation bar. Its check marks change `options` and leave
/// it open; exporting closes it.
void draw_figure_menu(Context& context, const Rect& view, TopBarView& bar, const LessonScreen& lesson,
                      FigureOptions& options);

}  // namespace paxoscope::ui
