// The card of the course map on which a student picks a revision route and sees its lessons.
#pragma once

#include "ui/chrome/search/page_scroll.h"
#include "ui/screens/common/progress.h"
#include "ui/screens/common/revision.h"

namespace paxoscope::ui {

/// Draws the card from `at` downward and returns the y at which it ends. The user may change `selected`,
/// which is null if no route is selected.
float draw_route_card(Context& context, PageScroll& scroll, ImVec2 at, float width, const Progress& progress,
                      const RevisionRoute*& selected);

}  // namespace paxoscope::ui
