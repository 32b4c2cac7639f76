// The lanes that all diagrams of a run share.
#pragma once

#include <vector>

#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Returns the address of each lane, in order. If clients send messages, they share the first lane, whose
/// address is kClientAddressBase. A twin follows its server.
std::vector<ServerId> lane_addresses(const Observation& seen);
/// Returns the position in `lanes` of the lane on which `address` is drawn, or their number if it has none. A
/// twin that has not been started yet is drawn on its server's lane.
size_t lane_position(const std::vector<ServerId>& lanes, ServerId address);

/// Returns the colours of a lane or a leader's bar in `epoch`. They are neutral while colour stands for
/// requests.
EpochColours lane_colours(const Frame& frame, const Epoch& epoch);

/// Returns by how much a diagram that needs `css_height` is magnified in `area`. It is 1 unless the diagram
/// has most of the stage.
float lane_magnification(const Rect& area, float css_height);

/// Returns whether the message had not left a played server's tray by the newest event.
inline bool is_in_tray(const ArrowRecord& arrow) {
  return arrow.tray == TrayState::waiting || arrow.tray == TrayState::withheld;
}

}  // namespace paxoscope::ui
