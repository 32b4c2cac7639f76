#include "ui/views/timeline/spacetime/lane_plane.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "ui/kit/draw.h"
#include "view/lookup.h"

namespace paxoscope::ui {
namespace {

void add_server_lane(const Context& context, Scene& scene, ServerId id, float across, const Rect& head) {
  const Observation& seen = context.frame.observation;
  SceneLane& lane = scene.lanes.emplace_back(SceneLane{across, ink.line2, 0, head});
  const ServerView* server = server_of(seen, id);
  if (server == nullptr) {
    // A narrow head alternates with its neighbours, and has room only for the k of k1.
    lane.name.first = {head.width() < px(24) ? "k" : "Clients", Font::semibold, 11, ink.text2};
    scene.targets.push_back({head, "lane clients", "Timeline row for the clients"});
    return;
  }
  const Item item{Item::Kind::server, id, 0, 0};
  const bool lit = context.selection.server == id || context.selection.hovered == item;
  const std::string name = server_name(seen, id);
  const ImU32 colour = contains(seen.byzantine.marked, id) ? ink.danger : lit ? ink.text : ink.text2;
  lane.name.first = {name, Font::semibold, fitting_size(Font::semibold, 13, 11, name, head.width()), colour};
  if (lit) lane.name.box = {.fill = with_alpha(ink.accent, 0.16f), .radius = px(4)};
  scene.targets.push_back({.area = head,
                           .key = "lane " + name,
                           .name = "Timeline row for server " + name,
                           .value = server->role_text,
                           .press = SceneTarget::Press::select_server,
                           .number = id,
                           .role = SemanticRole::button,
                           .item = item});
}

}  // namespace

LanePlane::LanePlane(const Rect& area, std::vector<ServerId> addresses, bool runs_downwards)
    : plot(area),
      lanes(std::move(addresses)),
      downwards(runs_downwards),
      pitch((downwards ? area.width() : area.height()) /
            static_cast<float>(std::max<size_t>(lanes.size(), 1))) {}

float LanePlane::across(ServerId id) const {
  const auto position = static_cast<float>(lane_position(lanes, id));
  return std::round((downwards ? plot.min.x : plot.min.y) + pitch * (position + 0.5f));
}

float LanePlane::span_half() const {
  return std::clamp(std::floor(pitch / 2 - px(1)), px(3), px(downwards ? 5 : 8));
}

Scene scene_with_lanes(const Context& context, const LanePlane& plane, float heads_from, float head_length) {
  Scene scene{.plot = plane.plot, .downwards = plane.downwards};
  // Where the lanes are closer than a letter is high, their names alternate between two columns.
  const bool staggered = !plane.downwards && plane.pitch < px(16);
  const float half = staggered ? plane.pitch : std::min(std::floor(plane.pitch / 2), px(12));
  for (size_t i = 0; i < plane.lanes.size(); ++i) {
    const float across = plane.across(plane.lanes[i]),
                from = heads_from + px(staggered && i % 2 == 1 ? 16 : 0);
    add_server_lane(context, scene, plane.lanes[i], across,
                    plane.band(from, from + (staggered ? px(16) : head_length), across, half));
  }
  return scene;
}

}  // namespace paxoscope::ui
