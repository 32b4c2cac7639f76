// Configurations on the ring: an outline around the members of each of the newest two, and a key to them.
#pragma once

#include <string>
#include <vector>

#include "ui/views/cluster/stage_layout.h"

namespace paxoscope::ui {

/// A convex polygon, clockwise, in device pixels.
using Outline = std::vector<ImVec2>;

struct ShownConfiguration {
  const ConfigurationView* configuration = nullptr;
  /// One outline around all members, or one around each if that would touch another server.
  std::vector<Outline> outlines = {};
  Rect key = {};           ///< Its row in the key; empty if there is no room.
  std::string state = {};  ///< As much of its state as fits into the key.
};

/// Returns the configurations to draw, the newest last. There are none while all servers form the only one.
/// The result points into `seen`.
std::vector<ShownConfiguration> place_configurations(const Observation& seen, const StageLayout& layout);
void draw_configurations(const std::vector<ShownConfiguration>& shown);
/// Adds every configuration, with its members and state, to the accessibility tree.
void describe_configurations(Context& context, const std::vector<ShownConfiguration>& shown,
                             const Rect& area);

}  // namespace paxoscope::ui
