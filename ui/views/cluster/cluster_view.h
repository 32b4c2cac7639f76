// The cluster view: servers, links, messages in flight and clients. The lab, lessons, lectures, practice
// questions, comparisons and exported figures all use it, with different styles.
#pragma once

#include <optional>

#include "ui/kit/view.h"
#include "ui/views/cluster/cluster_style.h"
#include "ui/views/logs/legend/legend.h"

namespace paxoscope::ui {

struct ClusterResult {
  SymbolSet symbols;           ///< What was drawn, for the legend.
  std::optional<Item> picked;  ///< What the user picked in this frame, if the style has an aim.
};

/// Draws `context.frame` into `area`. Whatever the user does to the run is added to `context.commands`.
ClusterResult draw_cluster(Context& context, const Rect& area, const ClusterStyle& style);

/// Registers a server that is drawn as a disc at `centre`, and marks it if `aim` includes it.
void offer_server(Context& context, const ServerView& server, ImVec2 centre, float radius, Aim aim,
                  const InstanceSet& picked, ClusterResult& result);

}  // namespace paxoscope::ui
