// Finds out which peers are running, by probing them again and again.
//
// An open connection proves little, because a frozen process keeps it open.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <utility>

#include "node/host/common/ports.h"

namespace paxoscope::native {

using SendProbe = std::function<void(ServerId to, uint64_t number)>;

class PeerLiveness {
 public:
  PeerLiveness(SendProbe send_probe, HostRuntime& runtime)
      : send_probe_(std::move(send_probe)), runtime_(runtime) {}

  /// Sends the probes that are due to `peers`, and forgets all other servers.
  void probe(ServerSet peers, int64_t now_ms);
  void forget_all() { peers_.clear(); }
  /// Returns false unless this is the answer to an open probe.
  bool record_answer(ServerId from, uint64_t number, int64_t now_ms);
  /// Reports other bytes from `from`, after which its answer may be queued.
  void record_traffic(ServerId from, int64_t now_ms);

  /// Returns the peers that have answered at least once.
  [[nodiscard]] ServerSet answered() const;
  /// Returns the peers that have left a probe unanswered, and sent nothing else, for at least `wait_ms`.
  [[nodiscard]] ServerSet silent(int64_t wait_ms, int64_t now_ms) const;
  /// Returns how long the peer's last answer took, or 0.
  [[nodiscard]] int64_t round_trip_ms(ServerId peer) const;

 private:
  struct Peer {
    uint64_t open_probe = 0;  ///< Its number, or 0 if it has been answered.
    int64_t first_sent_ms = 0;
    int64_t last_sent_ms = 0;
    int64_t last_traffic_ms = 0;
    int64_t round_trip_ms = 0;
    bool has_answered = false;
  };

  SendProbe send_probe_;
  HostRuntime& runtime_;
  std::map<ServerId, Peer> peers_;
};

}  // namespace paxoscope::native
