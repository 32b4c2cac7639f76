// How every view marks a Byzantine server.
#pragma once

#include <vector>

#include "base/address.h"
#include "ui/kit/geometry.h"
#include "view/observation.h"

namespace paxoscope::ui {

/// Returns whether a server or twin is marked as Byzantine, so that the invariants do not cover it.
inline bool is_byzantine(const Observation& seen, ServerId address) {
  return contains(seen.byzantine.marked, address);
}
inline bool is_played(const Observation& seen, ServerId address) {
  return contains(seen.byzantine.played, address);
}
/// Returns whether a message has not left the tray of a server that the user plays.
inline bool is_in_tray(const MessageView& message) {
  return message.tray == TrayState::waiting || message.tray == TrayState::withheld;
}

/// Returns a key that orders the servers by letter, with each twin directly after its server.
constexpr uint32_t display_order(ServerId address) {
  return 2 * identity_of(address) + (is_twin(address) ? 1 : 0);
}
/// Returns the servers in that order.
std::vector<const ServerView*> servers_in_display_order(const Observation& seen);

/// Returns "Traitor (you)", "Byzantine" or "Byzantine twin", and an empty text for a correct server.
const char* byzantine_label(const Observation& seen, ServerId address);

/// Returns the clause that ends the description of a Byzantine server's state, and nothing for a correct one.
inline const char* exemption_words(const Observation& seen, ServerId address) {
  return is_byzantine(seen, address) ? "; Byzantine, so the invariants do not cover it" : "";
}

/// Draws two horns on the disc with this centre and radius. They end 1.34 radii above its centre.
void draw_horns(ImVec2 centre, float radius);
/// Draws a small ring with horns, for legends and for the corner of an altered message.
void draw_liar_symbol(ImVec2 centre, float radius);

}  // namespace paxoscope::ui
