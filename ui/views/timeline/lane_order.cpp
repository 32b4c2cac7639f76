#include "ui/views/timeline/lane_order.h"

#include <algorithm>
#include <cmath>
#include <string>

#include "base/address.h"
#include "ui/kit/widgets.h"
#include "ui/views/log_view/byzantine_marks.h"
#include "ui/views/log_view/request_colours.h"
#include "view/lookup.h"

namespace paxoscope::ui {

std::vector<ServerId> lane_addresses(const Observation& seen) {
  std::vector<ServerId> lanes;
  if (seen.byzantine.is_signed) lanes.push_back(kClientAddressBase);
  for (const ServerView* server : servers_in_display_order(seen)) lanes.push_back(server->id);
  return lanes;
}

size_t lane_position(const std::vector<ServerId>& lanes, ServerId address) {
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

void draw_lane_name(Context& context, const Rect& cell, ServerId lane) {
  const Observation& seen = context.frame.observation;
  const ServerView* server = server_of(seen, lane);
  if (server == nullptr) {
    // A narrow cell alternates with its neighbours, and has room only for the k of k1.
    text(canvas(), cell.middle(), Align::centre, Font::semibold, 11, ink.text2,
         cell.width() < px(24) ? "k" : "Clients");
    context.semantics.add("lane clients", SemanticRole::text, "Timeline row for the clients", "", cell);
    return;
  }
  const Item item{Item::Kind::server, lane, 0, 0};
  if (hovered(cell)) context.selection.hovering = item;
  const bool lit = context.selection.server == lane || context.selection.hovered == item;
  if (lit) canvas().AddRectFilled(cell.min, cell.max, with_alpha(ink.accent, 0.16f), px(4));
  const std::string name = server_name(seen, lane);
  const ImU32 colour = contains(seen.byzantine.marked, lane) ? ink.danger : lit ? ink.text : ink.text2;
  text(canvas(), cell.middle(), Align::centre, Font::semibold,
       fitting_size(Font::semibold, 13, 11, name, cell.width()), colour, name);
  if (hot_area(context, "lane " + name, cell, "Timeline row for server " + name, server->role_text))
    ask(context, cmd::SelectServer{lane});
}

}  // namespace paxoscope::ui
