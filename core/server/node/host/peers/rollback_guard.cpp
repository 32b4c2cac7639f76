#include "node/host/peers/rollback_guard.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "node/host/peers/peer_notices.h"

namespace paxoscope::native {

RollbackGuard::RollbackGuard(HostContext& context, const Identity& identity, const LocalReplica& replica,
                             const std::vector<DirectoryProgress>& stored)
    : context_(context), identity_(identity), replica_(replica) {
  for (const DirectoryProgress& progress : stored) {
    if (progress.server != identity.id)
      peers_[progress.server] = progress;
    else if (progress.directory == identity.folder)
      exposing_reminder_ = progress;
    else
      register_position_ = progress.position;
  }
  const uint64_t position = context.traits.has_log ? replica->durable().facts().decided : register_position_;
  own_ = {identity.id, identity.folder, context.runtime.random(), position, position};
}

// --- From the network

void RollbackGuard::peer_connected(ServerId peer) {
  is_outdated_ = is_outdated_ || exposing_reminder_;
  uninformed_ |= server_bit(peer);
  remind(peer);
}

void RollbackGuard::remind(ServerId peer) {
  if (const auto known = peers_.find(peer); known != peers_.end())
    send_notice(context_.network, peer, PeerNotice::reminder, known->second);
}

void RollbackGuard::receive_progress(ServerId from, DirectoryProgress progress) {
  if (progress.server != from) return;
  DirectoryProgress& known = peers_[from];
  if (progress.has_lost(known)) {
    if (std::exchange(reported_copies_[from], progress.process) != progress.process)
      context_.options.tell(
          concat("server ", from, " was started from an older copy of its data directory; keep ",
                 context_.options.data, ", which may hold writes that no other server has"));
    return remind(from);
  }
  // Copies that have built a longer log without this server must not make it refuse the current directories.
  if (context_.traits.has_log)
    progress.position = std::min<uint64_t>(progress.position, replica_->durable().facts().length);
  peers_changed_ = peers_changed_ || progress.position != known.position;
  known = progress;
}

void RollbackGuard::receive_reminder(const DirectoryProgress& progress) {
  if (!own_.has_lost(progress)) return;
  is_outdated_ = true;
  // A copy that has taken writes may have a high enough position at its next start to pass for the original.
  if (own_.position > own_.initial_position) exposing_reminder_ = progress;
}

// --- In a round

bool RollbackGuard::take_changed(int64_t now_ms) {
  const bool has_log = context_.traits.has_log;
  const uint64_t write = has_log ? replica_.last_facts().length : replica_.last_output().write;
  // The first round's write only records the start.
  const bool is_writing = std::exchange(last_write_, write).value_or(write) < write;
  if (!is_writing) return false;
  const bool advances = !has_log && now_ms >= next_record_ms_;
  if (advances) {
    next_record_ms_ = now_ms + kIntervalMs;
    ++register_position_;
  }
  return std::exchange(peers_changed_, false) || advances;
}

void RollbackGuard::announce(LogIndex committed, int64_t now_ms) {
  const uint64_t position = context_.traits.has_log ? committed : register_position_;
  if (position > own_.position && now_ms >= next_announcement_ms_) {
    next_announcement_ms_ = now_ms + kIntervalMs;
    own_.position = position;
    uninformed_ |= identity_.wanted & ~server_bit(identity_.id);
  }
  for (const ServerId peer : servers_in(std::exchange(uninformed_, 0)))
    send_notice(context_.network, peer, PeerNotice::progress, own_);
}

// --- Queries

std::vector<DirectoryProgress> RollbackGuard::record() const {
  std::vector<DirectoryProgress> all;
  if (register_position_ != 0) all.push_back({.server = identity_.id, .position = register_position_});
  if (exposing_reminder_) all.push_back(*exposing_reminder_);
  for (const auto& [id, progress] : peers_)
    if (progress.position != 0 && contains(identity_.wanted, id)) all.push_back(progress);
  return all;
}

}  // namespace paxoscope::native
