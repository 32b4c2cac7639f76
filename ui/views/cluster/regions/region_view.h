// Regions in the cluster view: their boxes, and one line with its latency for all links between two of them.
#pragma once

#include <vector>

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// A region that has servers.
struct ShownRegion {
  size_t position = 0;  ///< In WorldConfig::regions.
  ServerSet servers = 0;
  Rect box = {};
};

/// Returns the scenario's regions with the servers that exist in this frame, without boxes.
std::vector<ShownRegion> shown_regions(const Frame& frame);

/// Returns the places of the latencies, which messages should keep clear of.
std::vector<Rect> region_latency_tags(const Observation& seen, const std::vector<ShownRegion>& regions);
/// Draws the lines and the boxes, which belong under servers and messages.
void draw_regions(const Context& context, const std::vector<ShownRegion>& regions);
/// Draws the latencies, which belong above the dots of messages.
void draw_region_latencies(const Observation& seen, const std::vector<ShownRegion>& regions);
/// Draws the partition buttons, and handles clicks on them, on the lines and on the latencies.
/// `pointer_taken`: the pointer is on a server or a message.
void react_to_regions(Context& context, const std::vector<ShownRegion>& regions, bool pointer_taken);

/// The two regions whose latency the user has clicked, kept in Context::memory for the menu that edits it.
struct RegionPair {
  size_t earlier = 0;
  size_t later = 0;
};
inline constexpr char kEditedRegionPair[] = "edited region pair";
/// The menu that edits the latency of kEditedRegionPair.
inline constexpr Item kRegionLatencyMenu{Item::Kind::server, 0, 0, 2};

}  // namespace paxoscope::ui
