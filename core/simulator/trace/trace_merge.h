// Merges the parts of a recording into one sequence in which every message is received after it is sent.
#pragma once

#include <span>

#include "trace/trace_line.h"

namespace paxoscope::traces {

struct MergedLine {
  uint32_t part = 0;
  uint32_t position = 0;  ///< In its part.
};

struct MergedTrace {
  std::vector<MergedLine> lines;  ///< Each part's lines keep their order.
  std::vector<TimeUs>
      offsets_us;  ///< For each part: what to add to its times to get those of the common clock.
  std::optional<TimeUs> utc_offset_us;  ///< What to add to the common clock to get UTC.
  /// These servers have a part that is dated after one with a higher incarnation.
  std::vector<ServerId> with_falling_incarnation;
};

/// `text_count` is above every TextId in `parts`. Shifted times may still decrease along `lines` where clocks
/// drift.
MergedTrace merge_parts(std::span<const TracePart> parts, size_t text_count);

}  // namespace paxoscope::traces
