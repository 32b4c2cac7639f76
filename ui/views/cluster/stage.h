// The lab's cluster square: the cluster view under a heading that describes the network.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "ui/kit/view.h"
#include "ui/views/cluster/cluster_view.h"

namespace paxoscope::ui {

/// The menu of clients, reconfiguration and log compaction.
inline constexpr Item kManageMenu{Item::Kind::server, 0, 0, 1};
/// Where there is room, these two menus take its place.
inline constexpr Item kClientsMenu{Item::Kind::server, 0, 0, 3},
    kReconfigureMenu{Item::Kind::server, 0, 0, 4};

/// The height of the heading, in CSS pixels.
inline constexpr float kStageHeading = 44;

struct StageStyle {
  std::string_view name = {};  ///< The run's name in a comparison. It replaces the network's description.
  float heading_right = 0;     ///< Where the heading ends if the caller draws the rest of the row; else 0.
  bool quorum_marks = false;   ///< Shows who is quorum-connected even while no link is cut.
  bool explains_progress = false;  ///< Marks what the Progress tool says.
  bool has_heading = true;
  bool is_step_by_step = false;            ///< Uses larger type, and leaves out timers and heartbeats.
  bool shows_election = false;             ///< Keeps the timers and heartbeats of a step-by-step view.
  bool tells_heartbeat = false;            ///< Keeps its heartbeats, and labels those of the current event.
  std::span<const ArrowRecord> lost = {};  ///< The messages that were lost on the way to the step.
  bool is_passive = false;                 ///< The user cannot act on it, and its heading has no buttons.
  Aim aim = Aim::nothing;                  ///< What can still be picked in a passive one.
  int instance = 0;                        ///< As in ClusterStyle.
};

ClusterResult draw_stage(Context& context, const Rect& area, const StageStyle& style = {});

/// Describes the links from the longest wording to the shortest: "Partition A, B | C, D, E", "Partitioned".
std::vector<std::string> network_headings(const Frame& frame);

/// Draws what the server in `Selection::eyes` believes, and where it is wrong, at the foot of `area`. Returns
/// the height that this takes.
float draw_beliefs(Context& context, const Rect& area);
/// Returns what colours need of a timeline, without the messages of other servers.
Timeline colours_only(const Timeline& timeline);

}  // namespace paxoscope::ui
