// The panel of an experiment: its actions, and the questions about it.
#pragma once

#include "ui/kit/view.h"
#include "ui/screens/lab/experiment/experiment_editor.h"

namespace paxoscope::ui {

/// The frame must have the run that `editor` has been refreshed for. What does not fit into `area` scrolls.
void draw_experiment_panel(Context& context, const Rect& area, ExperimentEditor& editor);

}  // namespace paxoscope::ui
