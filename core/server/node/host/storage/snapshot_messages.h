// The records with which one server fetches a snapshot from another, one part at a time.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/types.h"
#include "node/host/common/ports.h"
#include "replica/codec.h"

namespace paxoscope::native {

/// A request for a part of the snapshot at this index, which no snapshot has, is a probe.
inline constexpr LogIndex kProbeIndex = 0;

/// Returns an odd number for a probe. It is random, so that a late answer to another probe does not count.
inline uint64_t draw_probe_number(HostRuntime& runtime) {
  return runtime.random() | 1;
}

/// Asks for part `number` of the snapshot at index `position`. Number 0 begins a transfer, for which the
/// sender may choose a newer snapshot.
struct PartRequest {
  LogIndex position = 0;
  uint64_t number = 0;
};
template <class A>
void fields(A& a, PartRequest& m) {
  a(m.position, m.number);
}

struct PartAnswer {
  PartRequest to;
  bool known = false;     ///< False if the transfer has to start over.
  std::string_view part;  ///< Empty after the last part.
};
template <class A>
void fields(A& a, PartAnswer& m) {
  a(m.to, m.known, m.part);
}

inline void send_part_request(PeerNetwork& network, ServerId to, const PartRequest& request) {
  ByteWriter bytes;
  bytes.value(request);
  network.send_apart(to, RecordKind::ask, bytes.bytes());
}

inline void send_part_answer(PeerNetwork& network, ServerId to, const PartAnswer& answer) {
  ByteWriter bytes;
  bytes.value(answer);
  network.send_apart(to, RecordKind::answer, bytes.bytes());
}

}  // namespace paxoscope::native
