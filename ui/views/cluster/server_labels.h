// The labels that show a server's role and log entries beside it. The lab's status labels are in
// status_label.h.
#pragma once

#include <array>
#include <string>
#include <vector>

#include "ui/views/cluster/cluster_style.h"
#include "ui/views/cluster/stage_layout.h"
#include "ui/views/logs/legend/legend.h"
#include "ui/views/logs/request_colours.h"

namespace paxoscope::ui {

/// One line of text, log cell or crown of a server's label.
struct LabelPart {
  enum class Kind : uint8_t { role, byzantine, support, cell, crown, epoch };
  Kind kind = Kind::role;
  const ServerView* server = nullptr;
  Rect rect;
  std::string text = {};
  float text_size = 0;
  const LogCell* cell = nullptr;  ///< Null if the server has no entry at that index.
};

/// Returns the space that a label needs at each level of detail, in CSS pixels.
std::array<ImVec2, 3> entry_label_sizes(const ClusterStyle& style);
/// Appends the parts of a server's label to `parts`. They point into `server`.
void place_entry_label(const Observation& seen, const ServerView& server, const StageLayout& layout,
                       const NodePlace& place, const ClusterStyle& style, std::vector<LabelPart>& parts);
void draw_label_part(const Context& context, const LabelPart& part, const ClusterStyle& style,
                     const RequestColours& colours, SymbolSet& symbols);

/// Returns "leader", "candidate", "primary" or the like, and nothing for a follower.
std::string role_word(const ServerView& server);
/// Returns a server's role and term, as in "leader, term 1".
std::string brief_server_state(const ServerView& server, const Observation& seen);

/// Returns `cell` as the server's label shows it. A Paxos server may have learned a value other than the one
/// that it accepted. Its accepted ballot does not belong to the learned value, and is then left out.
LogCell cell_for_label(const ServerView& server, LogCell cell);

}  // namespace paxoscope::ui
