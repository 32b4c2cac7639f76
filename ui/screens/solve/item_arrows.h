// The arrows of a typed question's diagram: its messages, and the order that an answer's evidence shows.
#pragma once

#include <vector>

#include "solve/solution.h"
#include "ui/views/timeline/spacetime/scene.h"

namespace paxoscope::ui {

/// Returns an arrow between two items, whose boxes are the scene's events. `between_discs` says that the
/// items are events, and not operations.
SceneArrow item_arrow(const Scene& scene, const solve::Diagram& diagram, const solve::DiagramArrow& link,
                      bool between_discs, ImU32 colour, float weight);

/// Numbers the scene's arrows, which must be `links`, and adds a label beside each number. Returns false if
/// one of them has no place.
bool number_arrows(Scene& scene, const std::vector<solve::DiagramArrow>& links, float row_pitch);

}  // namespace paxoscope::ui
