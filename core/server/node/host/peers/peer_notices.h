// Notices: records that tell a peer something, and get no answer.
//
// A notice has the form of the answer to a probe, but its number is even, which no probe's is. A server
// ignores the notices that it does not know.
#pragma once

#include <cstdint>

#include "node/host/state/log_entries.h"
#include "node/host/storage/snapshot_messages.h"

namespace paxoscope::native {

/// The values are part of the peer protocol.
enum class PeerNotice : uint8_t {
  take_over = 4,  ///< Carries the number of the sender's epoch: the recipient is to campaign at once.
  founding = 6,   ///< Carries a FoundingReport.
  progress = 8,   ///< Carries the sender's DirectoryProgress.
  reminder = 10,  ///< Carries the recipient's DirectoryProgress, as the sender remembers it.
};

template <class Value>
void send_notice(PeerNetwork& network, ServerId to, PeerNotice notice, const Value& value) {
  ByteWriter bytes;
  bytes.value(value);
  send_part_answer(network, to, {{kProbeIndex, static_cast<uint64_t>(notice)}, false, bytes.bytes()});
}

inline bool is_notice(const PartAnswer& answer) {
  return answer.to.position == kProbeIndex && answer.to.number % 2 == 0;
}

/// Returns false unless `answer` is this notice.
template <class Value>
bool read_notice(const PartAnswer& answer, PeerNotice notice, Value& value) {
  return answer.to.position == kProbeIndex && answer.to.number == static_cast<uint64_t>(notice) &&
         decode_exactly(answer.part, value);
}

}  // namespace paxoscope::native
