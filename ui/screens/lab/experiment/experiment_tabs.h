// The tabs of the experiment's panel. What does not fit into `area` scrolls.
#pragma once

#include "ui/kit/view.h"
#include "ui/screens/lab/experiment/experiment_editor.h"

namespace paxoscope::ui {

void draw_actions_tab(Context& context, const Rect& area, ExperimentEditor& editor);
/// These two require ExperimentEditor::has_experiment(). Each also plays its runs, in a part of the frame.
void draw_luck_tab(Context& context, const Rect& area, ExperimentEditor& editor);
void draw_vary_tab(Context& context, const Rect& area, ExperimentEditor& editor);

}  // namespace paxoscope::ui
