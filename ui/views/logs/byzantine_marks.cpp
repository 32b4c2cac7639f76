#include "ui/views/logs/byzantine_marks.h"

#include "ui/kit/canvas.h"

namespace paxoscope::ui {

std::vector<const ServerView*> servers_in_display_order(const Observation& seen) {
  std::vector<const ServerView*> servers;
  servers.reserve(seen.servers.size());
  for (const ServerView& server : seen.servers) {
    auto place = servers.end();
    while (place != servers.begin() && display_order(place[-1]->id) > display_order(server.id)) --place;
    servers.insert(place, &server);
  }
  return servers;
}

const char* byzantine_label(const Observation& seen, ServerId address) {
  if (!is_byzantine(seen, address)) return "";
  if (is_played(seen, address)) return "Traitor (you)";
  return is_twin(address) ? "Byzantine twin" : "Byzantine";
}

void draw_horns(ImVec2 centre, float radius) {
  for (const float side : {-1.0f, 1.0f}) {
    const auto at = [&](float x, float y) {
      return ImVec2{centre.x + side * x * radius, centre.y - y * radius};
    };
    const ImVec2 inner = at(0.26f, 0.92f), outer = at(0.78f, 0.56f);
    // The corners must run clockwise, or the edges are not smoothed.
    canvas().AddTriangleFilled(side > 0 ? inner : outer, at(0.84f, 1.34f), side > 0 ? outer : inner,
                               ink.danger);
  }
}

void draw_liar_symbol(ImVec2 centre, float radius) {
  draw_horns(centre, radius * 1.15f);
  canvas().AddCircleFilled(centre, radius, ink.bg0);
  canvas().AddCircle(centre, radius, ink.danger, 0, line_width(2));
}

}  // namespace paxoscope::ui
