// The parts of the lab that show one run: its step, its cluster and its logs.
#pragma once

#include "ui/screens/lab/maximize.h"
#include "ui/views/cluster/stage.h"

namespace paxoscope::ui {

/// Draws the parts of `layout` that have a width. The cluster view shows `cluster`, which may lag behind the
/// frame. A click on a server opens the State tool, unless that would replace a maximized part. Returns the
/// magnification.
float draw_run_stage(Context& context, const RunLayout& layout, const Observation& cluster, StageStyle style,
                     const MaximizeButtons& buttons);

}  // namespace paxoscope::ui
