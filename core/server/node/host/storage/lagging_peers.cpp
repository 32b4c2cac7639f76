#include "node/host/storage/lagging_peers.h"

#include <algorithm>
#include <utility>

#include "node/host/storage/snapshot_messages.h"

namespace paxoscope::native {

void LaggingPeers::probed_by(ServerId peer) {
  if (const auto offer = offers_.extract(peer)) renew(peer, offer.mapped());
}

void LaggingPeers::part_sent(ServerId peer, LogIndex index, uint64_t bytes) {
  renew(peer, index).need.sent_bytes += bytes;
}

void LaggingPeers::progressed(ServerId peer, LogIndex progress, LogIndex applied) {
  const auto found = peers_.find(peer);
  if (found == peers_.end()) return;
  // Under load a peer is never quite level, so it has caught up once it lags by less than one interval.
  if (progress >= std::exchange(found->second.target, applied)) {
    peers_.erase(found);
    offers_.erase(peer);
  } else if (progress > found->second.need.after) {
    renew(peer, progress);
  }
}

LaggingPeers::Peer& LaggingPeers::renew(ServerId id, LogIndex index) {
  const int64_t now_ms = runtime_.now_ms();
  Peer& peer = peers_.try_emplace(id, Peer{.next_probe_ms = now_ms + kProbeIntervalMs}).first->second;
  peer.need.after = std::max(peer.need.after, index);
  peer.expires_ms = now_ms + idle_timeout_ms_;
  return peer;
}

void LaggingPeers::maintain() {
  if (peers_.empty()) return;
  const int64_t now_ms = runtime_.now_ms();
  // A broken connection is no reason to give up: a busy peer that loads its snapshot may seem silent.
  std::erase_if(peers_, [now_ms](const auto& peer) { return now_ms >= peer.second.expires_ms; });
  for (auto& [id, peer] : peers_) {
    if (now_ms < peer.next_probe_ms) continue;
    peer.next_probe_ms = now_ms + kProbeIntervalMs;
    send_part_request(network_, id, {kProbeIndex, draw_probe_number(runtime_)});
  }
}

std::vector<SnapshotCatalog::Need> LaggingPeers::needs() const {
  std::vector<SnapshotCatalog::Need> needs;
  needs.reserve(peers_.size());
  for (const auto& [id, peer] : peers_) needs.push_back(peer.need);
  return needs;
}

}  // namespace paxoscope::native
