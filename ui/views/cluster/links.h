// Links on the stage: two directed links are one line; its look says what each direction does.
#pragma once

#include <string>
#include <vector>

#include "ui/kit/view.h"
#include "ui/views/cluster/cluster_style.h"
#include "ui/views/cluster/messages.h"
#include "ui/views/cluster/stage_layout.h"

namespace paxoscope::ui {

/// Both directions between two servers.
struct LinkPair {
  ServerId a = 0, b = 0;  ///< a < b
  bool up_ab = false, up_ba = false;
  bool in_use = false;  ///< a message that is no heartbeat is on it
  bool slow = false;
  TimeUs latency_us = 0;       ///< the larger one
  uint32_t loss_permille = 0;  ///< the larger one
  uint32_t duplication_permille = 0;  ///< the larger one
  TimeUs flap_us = 0;          ///< the larger one
  bool in_outage = false;      ///< Flapping has taken a direction down for now.

  bool cut() const { return !up_ab && !up_ba; }
  bool one_way() const { return up_ab != up_ba; }
  bool can_heal() const { return !up_ab || !up_ba || flap_us > 0; }
};

/// Returns false for a link to a client, or between a server and its twin, which never send to each other.
bool joins_servers(const LinkView& link);
/// Returns whether some link is cut or flaps.
bool has_link_to_heal(const Observation& seen);
/// Pairs ascending by (a, b). A direction that is not listed is down.
void merge_links(const std::vector<LinkView>& links, std::vector<LinkPair>& pairs);
/// "up", "cut", "only A to B", "slow, 180 ms", "loses 30 %"…
std::string link_state(const Observation& seen, const LinkPair& pair);
/// "Link A–B"
std::string link_name(const Observation& seen, ServerId a, ServerId b);

/// Lines and marks, below the messages; while nothing moves marks keep clear of capsules.
void draw_links(const Context& context, const StageLayout& layout, const std::vector<LinkPair>& pairs,
                const std::vector<Capsule>& capsules, const ClusterStyle& style, SymbolSet& symbols);
/// Draws the latencies and loss rates of unusual links. Call it after draw_trails(), which would hide them, and before
/// draw_messages(), whose crosses they would hide.
void draw_link_tags(const Context& context, const StageLayout& layout, const std::vector<LinkPair>& pairs,
                    const std::vector<Capsule>& capsules, const ClusterStyle& style, const std::vector<Rect>& obstacles);
/// Registers the links and reacts: a click cuts or heals, a right click opens the menu if `has_menu`. `taken`: the pointer
/// is on something above. Spots keep clear of capsules.
void react_to_links(Context& context, const StageLayout& layout, const std::vector<LinkPair>& pairs,
                    const std::vector<Capsule>& capsules, bool taken, bool has_menu);

}  // namespace paxoscope::ui
