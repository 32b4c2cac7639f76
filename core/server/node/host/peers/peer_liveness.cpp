#include "node/host/peers/peer_liveness.h"

#include <algorithm>

#include "node/host/peers/quorum_probe.h"
#include "node/host/storage/snapshot_messages.h"

namespace paxoscope::native {

void PeerLiveness::probe(ServerSet peers, int64_t now_ms) {
  constexpr int64_t kIntervalMs = 10;
  std::erase_if(peers_, [peers](const auto& peer) { return !contains(peers, peer.first); });
  for (const ServerId id : servers_in(peers)) {
    const auto [found, is_new] = peers_.try_emplace(id);
    Peer& peer = found->second;
    const int64_t wait_ms = peer.open_probe != 0 ? QuorumProbe::kResendMs : kIntervalMs;
    if (!is_new && now_ms < peer.last_sent_ms + wait_ms) continue;
    if (peer.open_probe == 0) {
      peer.open_probe = draw_probe_number(runtime_);
      peer.first_sent_ms = now_ms;
    }
    peer.last_sent_ms = now_ms;
    send_probe_(id, peer.open_probe);
  }
}

bool PeerLiveness::record_answer(ServerId from, uint64_t number, int64_t now_ms) {
  const auto found = peers_.find(from);
  if (found == peers_.end() || number == 0 || found->second.open_probe != number) return false;
  Peer& peer = found->second;
  peer.open_probe = 0;
  peer.round_trip_ms = now_ms - peer.first_sent_ms;
  peer.has_answered = true;
  return true;
}

void PeerLiveness::record_traffic(ServerId from, int64_t now_ms) {
  if (const auto found = peers_.find(from); found != peers_.end()) found->second.last_traffic_ms = now_ms;
}

ServerSet PeerLiveness::answered() const {
  ServerSet servers = 0;
  for (const auto& [id, peer] : peers_)
    if (peer.has_answered) servers |= server_bit(id);
  return servers;
}

ServerSet PeerLiveness::silent(int64_t wait_ms, int64_t now_ms) const {
  ServerSet servers = 0;
  for (const auto& [id, peer] : peers_)
    if (peer.open_probe != 0 && now_ms - std::max(peer.first_sent_ms, peer.last_traffic_ms) >= wait_ms)
      servers |= server_bit(id);
  return servers;
}

int64_t PeerLiveness::round_trip_ms(ServerId peer) const {
  const auto found = peers_.find(peer);
  return found != peers_.end() ? found->second.round_trip_ms : 0;
}

}  // namespace paxoscope::native
