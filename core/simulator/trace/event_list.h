// Reads the event lists that `paxoscope run --trace` writes by default. They have titles, notes and
// deliveries, but no state.
#pragma once

#include <map>

#include "base/json_parser.h"
#include "trace/trace_line.h"

namespace paxoscope::traces {

/// The first line's "version". Version 1 had none, and had a "state_hash" on every line instead of the last.
inline constexpr uint64_t kEventListVersion = 2;

/// Collects the lines of one file.
class EventListReader {
 public:
  explicit EventListReader(TextPool& texts) : texts_(texts) {}

  static bool recognizes(const JsonValue& json);
  Result<void> add(const JsonValue& json, uint32_t file, uint32_t file_line);
  TracePart finish();

 private:
  TextPool& texts_;
  std::map<uint64_t, std::vector<TraceLine>>
      events_;  ///< By number. A delivery adds a send to the event that caused it.
};

}  // namespace paxoscope::traces
