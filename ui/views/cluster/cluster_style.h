// How much the cluster view shows, how large it draws, and what the user can do in it.
#pragma once

#include <cstdint>
#include <span>

#include "base/types.h"
#include "ui/kit/action_picker.h"
#include "ui/kit/geometry.h"
#include "view/timeline.h"

namespace paxoscope::ui {

/// Sizes are in CSS pixels. The defaults are the lab's.
struct ClusterStyle {
  /// What stands beside each server.
  enum class Labels : uint8_t {
    status,        ///< Its role and term, on a regular ring.
    one_entry,     ///< Its role unless it is a follower, and its copy of the entry at `entry_index`.
    last_entries,  ///< Its role and the last `cell_count` entries of its log.
  };
  /// Which links stand out.
  enum class Links : uint8_t {
    busy,          ///< Those that carry a message.
    faint,         ///< The same, and idle links can hardly be seen.
    leader,        ///< Those of the leader too. The others are faint.
    only_working,  ///< All that work. Cut links are left out.
    bold,          ///< All of them, thick enough to be seen from the back of a room.
  };
  enum class Timers : uint8_t { none, election, all };
  enum class Input : uint8_t {
    aim,    ///< The user can only pick what `aim` names.
    links,  ///< A click cuts or heals a link.
    all,    ///< Selection, menus, gestures and zoom.
  };

  /// As `entry_index`, this stands for each server's own last entry.
  static constexpr LogIndex kLastEntry = UINT64_MAX;

  Labels labels = Labels::status;
  Links links = Links::busy;
  Timers timers = Timers::all;
  Input input = Input::all;
  Aim aim = Aim::nothing;
  InstanceSet picked = {};  ///< With `aim`: the servers that have been clicked for a partition.

  float max_radius = 32;
  float min_radius = 0;  ///< Labels are dropped before servers get smaller than this.
  float label_size = 13;
  float message_size = 12;
  ImVec2 cell{40, 24};
  uint32_t cell_count = 0;
  LogIndex entry_index = 0;  ///< If 0, no cell is drawn, but its space is kept.
  float top_margin = 0;      ///< The part of the area that the caller's title takes.
  Rect keep_clear{};  ///< A part of the area, in device pixels, in which the caller draws something else.
  bool crown_in_label = false;  ///< Saves the height that a crown above the top server would take.

  bool epochs = false;           ///< Writes each server's ballot or term on its lower edge.
  ServerSet hidden_tallies = 0;  ///< These servers' labels leave out "2 of 3 votes".
  bool messages = true;
  bool heartbeats = true;
  bool labels_heartbeats = false;  ///< Labels the current event's heartbeats, as Labels::status does anyway.
  std::span<const ArrowRecord> lost =
      {};  ///< Each ends in a cross, as do those that the current event has lost.
  bool outlines_configurations = true;  ///< With Labels::status.
  bool decisions = true;
  /// Draws messages for a lesson: a label names the commands that it carries instead of their indexes.
  bool explains_messages = false;
  bool clients = false;
  bool clients_wait = false;  ///< A pending request reads "waiting" instead of "sent".
  bool shows_overwritten = true;

  bool follows_links = false;      ///< Servers leave the ring for the shape of their network.
  bool click_opens_menu = false;   ///< A click on a server opens its menu.
  bool glides = false;             ///< Servers move smoothly to their new places when the area changes.
  int instance = 0;                ///< Tells apart several cluster views that share one `Memory`.
  bool quorum_marks = false;       ///< Shows who is quorum-connected even while no link is cut.
  bool explains_progress = false;  ///< Marks what the Progress tool says.
};

/// Returns the style of a lesson, with servers of up to `radius` and labels of `label_size`.
ClusterStyle teaching_cluster_style(float radius, float label_size);
/// Returns the style of a self-contained card, in which each server shows the end of its log.
ClusterStyle card_cluster_style();

}  // namespace paxoscope::ui
