#include "ui/views/timeline/spacetime/lane_order.h"

#include <algorithm>
#include <cmath>

#include "base/address.h"
#include "ui/kit/canvas.h"
#include "ui/views/logs/byzantine_marks.h"
#include "ui/views/logs/request_colours.h"

namespace paxoscope::ui {

std::vector<ServerId> lane_addresses(const Observation& seen) {
  std::vector<ServerId> lanes;
  if (seen.byzantine.is_signed) lanes.push_back(kClientAddressBase);
  for (const ServerView* server : servers_in_display_order(seen)) lanes.push_back(server->id);
  return lanes;
}

size_t lane_position(const std::vector<ServerId>& lanes, ServerId address) {
  if (address >= 1 && address <= lanes.size() && lanes[address - 1] == address)
    return address - 1;  // The usual order.
  auto lane = std::find(lanes.begin(), lanes.end(), is_client(address) ? kClientAddressBase : address);
  if (lane == lanes.end()) lane = std::find(lanes.begin(), lanes.end(), identity_of(address));
  return static_cast<size_t>(lane - lanes.begin());
}

EpochColours lane_colours(const Frame& frame, const Epoch& epoch) {
  return RequestColours(frame.observation, frame.timeline).of(0, epoch);
}

float lane_magnification(const Rect& area, float css_height) {
  const float fitting = std::min(area.width() / px(800), area.height() / px(css_height));
  return drawing_on_screen() ? std::clamp(std::floor(fitting * 4) / 4, 1.0f, 2.5f) : 1;
}

}  // namespace paxoscope::ui
