// Servers on the stage: discs, role rings, crowns, timer arcs.
#pragma once

#include "ui/kit/view.h"
#include "ui/views/cluster/cluster_style.h"
#include "ui/views/cluster/stage_layout.h"
#include "ui/views/logs/request_colours.h"

namespace paxoscope::ui {

/// Over the servers; below the messages, which may pass there.
void draw_crowns(const Context& context, const StageLayout& layout, const RequestColours& colours);
bool wears_crown(const ServerView& server);
/// Draws a leader's filled crown or an old leader's outlined one.
void draw_crown(const ServerView& server, ImVec2 centre, float width, const RequestColours& colours);
/// Marks each server of the quorum that chose the entry that is lit.
void draw_chosen_rings(const Context& context, const StageLayout& layout);
/// Marks the servers that differ from the marked moment.
void draw_difference_marks(const Context& context, const StageLayout& layout);
/// Disc, rings and timer. `ring_share` ≥ 0: the ring of a ballot raised just now, from 0 to 1.
void draw_node(const Context& context, const StageLayout& layout, const NodePlace& place,
               const ServerView& server, float ring_share, const ClusterStyle& style, const RequestColours& colours);
/// "Leader", "Leader, paused", "down"…
std::string role_words(const ServerView& server);
/// Registers the servers and reacts; returns whether the pointer is on one.
/// With `opens_menu`, a click also offers what can be done to the server.
bool react_to_nodes(Context& context, const StageLayout& layout, bool opens_menu);

/// "stores"
const char* round_word(RoundPhase phase);
/// The round that a server works on; null: none.
const RoundView* running_round(const ServerView& server);
/// How much of its quorum has answered, 0 to 1.
float round_share(const RoundView& round);

/// "Leader, ballot 5·A, decided up to index 7, quorum-connected"
std::string server_state(const ServerView& server, const Observation& seen, const std::string& quorum_fact = "");

}  // namespace paxoscope::ui
