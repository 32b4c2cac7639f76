#include "node/host/peers/address_gossip.h"

#include <string>

#include "base/assert.h"
#include "base/text.h"

namespace paxoscope::native {

void AddressGossip::exchange(ServerSet members, int64_t now_ms) {
  PAXO_ASSERT(now_ms >= deadline_ms_ && dialer_.state() == PeerDialer::State::dialing);
  deadline_ms_ = now_ms + AddressBook::kGossipIntervalMs;
  const std::string message = book_.gossip();
  for (const Identity::Server& server : roster_.identity().servers) {
    const ServerId id = server.address.id;
    if (id == roster_.self()) continue;
    if (!message.empty()) network_.send_apart(id, RecordKind::gossip, message);
    const auto address = book_.reroute(server.address, network_.accepted(id), now_ms);
    // A removed server is not followed. But its vote counts until the configuration has changed, and one that
    // is connected may have been added again without this server's knowledge.
    const bool is_needed = contains(roster_.wanted() | members, id) || network_.hears(id);
    if (!address || !dialer_.may_dial(*address) || !is_needed) continue;
    log_(concat("server ", id, " is not responding at ", text_of(server.address), "; trying ",
                text_of(*address)));
    paths_.count(HostPath::address_tried);
    roster_.change_address(*address);
  }
}

bool AddressGossip::receive(std::string_view message) {
  const bool changed = book_.receive(message);
  if (changed) paths_.count(HostPath::address_learned);
  return changed;
}

}  // namespace paxoscope::native
