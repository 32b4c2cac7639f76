// The top bar of a tested run, which keeps the test's verdict in view wherever the playhead is.
#pragma once

#include "engine/recording/tested_run.h"
#include "ui/chrome/topbar.h"

namespace paxoscope::ui {

/// On a phone the bar says only whether the run passed, and the Failure tool has the rest.
void draw_verdict_bar(Context& context, const Rect& area, const TestedRun& test, TopBarView& view);

}  // namespace paxoscope::ui
