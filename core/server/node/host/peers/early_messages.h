// Redelivers the messages that arrived before their configuration had started at this server.
//
// A protocol that seals its logs drops them, and resends only after an election timeout. The servers never
// start a configuration at the same moment, so most handovers would wait that long.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "node/host/common/deadline.h"
#include "replica/payload.h"
#include "replica/replica.h"

namespace paxoscope::native {

class EarlyMessages {
 public:
  /// These limit the memory of a server that is far behind. The protocol's resends cover the rest.
  static constexpr size_t kMaxMessages = 256;
  static constexpr int64_t kMaxAgeMs = 1'000;

  /// Takes each delivered message, with the epoch of its label.
  void keep_if_early(const Envelope& message, const Epoch& epoch) {
    if (epoch && started_ != 0 && epoch.configuration > started_ && messages_.size() < kMaxMessages)
      messages_.push_back(message);
  }
  /// Called after each step of the replica. Returns true if it delivered anything.
  bool redeliver(Replica<Payload>& replica, const Facts& facts, int64_t now_ms);

 private:
  std::vector<Envelope> messages_;
  ConfigurationId started_ = 0;  ///< The newest configuration whose messages the replica accepts.
  int64_t expires_ms_ = kNoDeadline;
};

}  // namespace paxoscope::native
