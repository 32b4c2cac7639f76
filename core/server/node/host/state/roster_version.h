// Makes a membership entry conditional: it takes effect only if the roster is still the one that it was
// planned for.
//
// A Wish names all members. One that was planned at a lagging server, or that was delayed, would otherwise
// undo the changes that it had not seen. So membership entries are numbered like the writes of a server with
// ID 0, and each takes the number after the last one that its proposer had applied. Of two entries with the
// same number, every server applies the first and skips the second (write_order.h).
#pragma once

#include <cstdint>
#include <string>

#include "node/host/state/log_entries.h"
#include "node/host/state/write_order.h"

namespace paxoscope::native {

/// The reply to a conditional entry that was skipped. The reply to one that took effect is empty.
inline constexpr const char* kRosterChanged = "the members changed while this change was being checked";

/// Returns the number of the last conditional entry that took effect.
inline uint64_t roster_version_of(const AppliedWrites& writes) {
  return writes.last(0, 0);
}

inline bool is_conditional(const WriteHeader& header) {
  return header.id.server == 0;
}

inline std::string make_conditional(const std::string& entry, uint64_t roster_version) {
  return encode_entry(kNumberedEntry, WriteHeader{{0, 0, roster_version + 1}, 0}) + entry;
}

}  // namespace paxoscope::native
