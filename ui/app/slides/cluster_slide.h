// The picture that lessons and runs share in an animation.
#pragma once

#include "ui/screens/lesson/look.h"

namespace paxoscope::ui {

/// The width of an animation's layout in CSS pixels.
inline constexpr float kAnimationWidth = 1152;

/// Draws the cluster on the left, and what its servers hold on the right.
void draw_cluster_beside_logs(Context& context, const Rect& area, LessonLook& look);

}  // namespace paxoscope::ui
