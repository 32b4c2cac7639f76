// Checks causal consistency as Ahamad, Neiger, Burns, Kohli and Hutto define it ("causal memory", 1995).
//
// The causal order is program order and reads-from, closed under transitivity. Each process needs one order
// of all writes and its own reads that respects the causal order and explains those reads. Different
// processes may order concurrent writes differently.
#pragma once

#include <vector>

#include "history/sequential_consistency.h"

namespace paxoscope {

/// The order in which one process sees the writes.
struct CausalView {
  uint32_t process = 0;
  std::vector<uint32_t> order;  ///< All writes and the process's reads, as indexes into the history.
};

struct CausalResult {
  ConsistencyVerdict verdict = ConsistencyVerdict::undecided;
  std::vector<CausalView> views;  ///< For `yes`: one for each process that reads, ascending.
};

/// The verdict is `undecided` unless the history consists of at most 64 completed reads and writes, and no
/// process overlaps its own operations. If several writes have the value that a read returned, any one of
/// them may be its source, and each choice counts as one of `max_steps`. In the reader's view, the source
/// must be the last write to that key before the read.
CausalResult check_causal(const ProcessHistory& history, uint64_t max_steps = 10'000);

}  // namespace paxoscope
