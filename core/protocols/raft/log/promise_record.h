// How a server's write-ahead log stores RaftValues::lease_promise_ticks.
//
// The record follows the encoded Storage, or the encoded changes to it, and starts with a version mark. It is
// absent if the promise has not changed, as in every log of a server that has never used leases.
#pragma once

#include <cstdint>
#include <string>

#include "replica/codec.h"

namespace paxoscope::raft {

inline constexpr uint8_t kPromiseRecordVersion = 1;

/// Returns the record that changes the stored promise from `before` to `ticks`.
inline std::string promise_record(uint32_t before, uint32_t ticks) {
  if (ticks == before) return {};
  ByteWriter out;
  out(kPromiseRecordVersion, ticks);
  return out.take();
}

/// Reads the record into `ticks` if one follows. `in` is a Reader or a ChangeReader.
template <class In>
void read_promise_record(In& in, uint32_t& ticks) {
  if (in.done()) return;
  uint8_t version = 0;
  in(version, ticks);
  if (version != kPromiseRecordVersion) in.refuse();
}

}  // namespace paxoscope::raft
