// The box that stands for all clients of a protocol whose clients send messages of their own. It lists their
// newest requests, and how many matching replies each has.
#pragma once

#include <string>
#include <vector>

#include "ui/views/cluster/cluster_style.h"
#include "ui/views/cluster/stage_layout.h"

namespace paxoscope::ui {

/// Returns the room that the box needs in CSS pixels, or zero if this view has no box.
ImVec2 client_box_size(const Observation& seen, const ClusterStyle& style);

/// Returns "x=1: 0 of 2 replies", "x=1: done" or "get x: got 1".
std::string request_progress(const ClientProgress& progress);
/// Returns the replies grouped by result, as in "A: 9; B, C: 1". It is empty if there are none.
std::string replies_by_result(const ClientProgress& progress, const std::vector<std::string>& names = {});

/// Draws the links between the box and the servers that exchange a message with a client at the moment.
void draw_client_links(const Frame& frame, const StageLayout& layout);
/// Draws the box into `layout.clients`, and registers each client for screen readers.
void draw_client_box(Context& context, const StageLayout& layout, const ClusterStyle& style);

}  // namespace paxoscope::ui
