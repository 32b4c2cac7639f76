#include "node/host/peers/rollback_guard.h"

#include <utility>

#include "node/host/peers/peer_notices.h"

namespace paxoscope::native {

void RollbackGuard::peer_connected(ServerId peer) {
  uninformed_ |= server_bit(peer);
  remind(peer);
}

void RollbackGuard::remind(ServerId peer) {
  if (const auto known = peers_.find(peer); known != peers_.end())
    send_notice(network_, peer, PeerNotice::reminder, known->second);
}

void RollbackGuard::receive_progress(ServerId from, const DirectoryProgress& progress) {
  DirectoryProgress& known = peers_[from];
  if (progress.has_lost(known)) return remind(from);
  known = progress;
}

void RollbackGuard::receive_reminder(const DirectoryProgress& progress) {
  is_outdated_ = is_outdated_ || own_.has_lost(progress);
}

void RollbackGuard::announce(LogIndex committed, int64_t now_ms) {
  if (committed > own_.committed && now_ms >= next_announcement_ms_) {
    next_announcement_ms_ = now_ms + kIntervalMs;
    own_.committed = committed;
    uninformed_ |= identity_.wanted & ~server_bit(identity_.id);
  }
  for (const ServerId peer : servers_in(std::exchange(uninformed_, 0)))
    send_notice(network_, peer, PeerNotice::progress, own_);
}

}  // namespace paxoscope::native
