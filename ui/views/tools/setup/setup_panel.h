// The lab's Setup panel, which edits a copy of the scenario's setup and reruns the scenario with it.
#pragma once

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// `context.frame.run` must not be null.
void draw_setup(Context& context, const Rect& area);
/// Returns whether the panel has edits that have not been applied. `memory` is that of its screen.
bool has_unapplied_setup(Memory& memory);

}  // namespace paxoscope::ui
