// Clients in the cluster view: each server's newest request and its outcome, in a pill near that server.
#pragma once

#include <string>
#include <vector>

#include "ui/views/cluster/cluster_style.h"
#include "ui/views/cluster/stage_layout.h"

namespace paxoscope::ui {

struct ClientPill {
  const OperationView* operation = nullptr;
  std::string command;  ///< Empty if there is no room for it.
  std::string outcome;
  float text_size = 0;
  Rect rect;
};

/// Places the pills inside `area`, clear of servers, `obstacles` and each other, and off the links if
/// possible. A pill that has no room even in its smallest form gets an empty rectangle.
std::vector<ClientPill> place_clients(const Frame& frame, const StageLayout& layout, const Rect& area,
                                      const ClusterStyle& style, std::vector<Rect> obstacles);
/// Draws a pill and registers it for screen readers.
void draw_client(Context& context, const ClientPill& client, const StageLayout& layout);

}  // namespace paxoscope::ui
