// What this Raft does beyond Figure 2 of the paper. textbook.cpp describes each optimization.
#pragma once

#include <cstdint>

namespace paxoscope {
struct TextbookInfo;  // replica/textbook.h
}  // namespace paxoscope

namespace paxoscope::raft {

/// A position in TextbookInfo::optimizations. All are on unless a simulation turns them off.
enum class Optimization : uint8_t {
  no_op,
  rejection_hint,
  pipelining,
  heartbeat_message,
  commit_notice,
  stored_commit_index,
  cumulative_ack,
  parallel_write,
  refused_message,
  early_concession,
  known_leader_refusal,
  step_down_restart,
  adaptive_timeouts,
  count
};

/// Returns the optimizations, the remaining differences from the paper and the textbook pseudo-code.
const TextbookInfo& textbook();

}  // namespace paxoscope::raft
