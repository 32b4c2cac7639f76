// The lab's label beside a server: its role, and under it the chip of its term or ballot.
#pragma once

#include <vector>

#include "ui/views/cluster/cluster_style.h"
#include "ui/views/cluster/stage_layout.h"
#include "ui/views/logs/request_colours.h"

namespace paxoscope::ui {

/// Returns whether labels show who is quorum-connected: on request, or while that is in doubt.
bool shows_quorum_marks(const Frame& frame, const ClusterStyle& style);

/// Draws as much of a server's label as fits into `place.facts`. A label that is only one row high has no
/// role, and a leader's crown then sits on its disc.
void draw_status_label(const Context& context, const NodePlace& place, float radius, const ServerView& server,
                       bool quorum_marks, const RequestColours& colours);

/// On a crowded ring, returns the places inside it for the full labels of the leaders and the selected
/// server.
std::vector<NodePlace> place_inner_labels(const Observation& seen, const StageLayout& layout,
                                          ServerId selected);
/// Draws one of those labels on a card that points at its server.
void draw_inner_label(const Context& context, const NodePlace& place, float radius, const ServerView& server,
                      bool quorum_marks, const RequestColours& colours);

}  // namespace paxoscope::ui
