// The messages on the timeline in event order, and their names.
#pragma once

#include <vector>

#include "ui/views/timeline/spacetime/painter.h"
#include "ui/views/timeline/spacetime/run_scene.h"

namespace paxoscope::ui {

/// Returns the room that `event` needs before the next one: enough for the label of what it sends, and very
/// little if it only concerns heartbeats.
float event_gap(const Frame& frame, uint64_t event, bool downwards);

/// Adds the messages that have ended, and of those in flight the current step's and the selected one.
void add_event_arrows(Context& context, Scene& scene, const RunAxis& axis);
/// Names the scene's arrows. Those with one sender, name and value share a label. `of_story` chooses between
/// the messages of a failure's story and all others.
void add_event_arrow_labels(const Frame& frame, Scene& scene, const RunAxis& axis, bool of_story);
/// Tells screen readers about the arrows whose labels have found room.
void describe_named_arrows(Context& context, const Scene& scene, const PaintedScene& painted);

}  // namespace paxoscope::ui
