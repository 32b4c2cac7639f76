#include "node/host/membership/removal_notifier.h"

#include "node/host/peers/peer_admission.h"

namespace paxoscope::native {

void RemovalNotifier::advance(ServerSet removed, int64_t now_ms) {
  // A removed server's data directory is not recorded, so one that is added again must repeat its hello.
  for (const ServerId id : servers_in(removed_ & ~removed)) network_.hang_up(id);
  removed_ = removed;
  if (now_ms < next_read_ms_) return;
  for (const ServerId id : servers_in(removed))
    if (network_.hears(id)) confirming_ |= server_bit(id);
  if (confirming_ == 0) return;
  next_read_ms_ = kNoDeadline;
  read_([this](const Ending& ending) { read_ended(ending.kind == Ending::Kind::done); });
}

void RemovalNotifier::read_ended(bool succeeded) {
  // A refusal gets time to arrive, because the next one closes the connection.
  constexpr int64_t kRetryMs = 100, kRefusalMs = 1'000;
  const ServerSet confirmed = std::exchange(confirming_, 0) & (succeeded ? removed_ : 0);
  next_read_ms_ = runtime_.now_ms() + (confirmed != 0 ? kRefusalMs : kRetryMs);
  for (const ServerId id : servers_in(confirmed)) {
    paths_.count(HostPath::refused_removed_server);
    network_.turn_away(id, PeerAdmission::kRemoved);
  }
}

}  // namespace paxoscope::native
