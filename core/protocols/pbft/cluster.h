// What all participants of a PBFT cluster agree on in advance: members, quorum sizes and enabled rules.
#pragma once

#include <algorithm>
#include <cstdint>

#include "base/epoch.h"
#include "base/rules.h"
#include "pbft/messages.h"
#include "pbft/rules.h"
#include "replica/byzantine_support.h"
#include "replica/options.h"

namespace paxoscope::pbft {

/// Returns 0 for view 0.
inline ServerId primary_of(ServerSet members, View view) {
  if (view == 0 || members == 0) return 0;
  for (uint32_t earlier = (view - 1) % count_of(members); earlier > 0; --earlier) members &= members - 1;
  return first_of(members);
}

inline Epoch epoch_of_view(ServerSet members, View view) {
  return view == 0 ? Epoch{} : Epoch{1, view, 0, primary_of(members, view), true};
}

inline FaultBounds fault_bounds(ServerSet members, const ByzantineOptions& options) {
  const uint32_t size = std::max(count_of(members), 1U);
  const uint32_t tolerated = std::min(options.tolerated != 0 ? options.tolerated : (size - 1) / 3, size - 1);
  const uint32_t quorum = (size + tolerated + 2) / 2;  // ⌈(n + f + 1) / 2⌉, which is 2f + 1 if n = 3f + 1.
  return {tolerated, quorum, options.replies != 0 ? options.replies : tolerated + 1};
}

/// How many servers have said the same thing, and how many must.
struct Tally {
  uint32_t count = 0;
  uint32_t needed = 0;

  bool is_short() const { return count < needed; }
};

struct Cluster {
  /// How far a log may extend beyond the window while Z2.window is disabled. It bounds a server's memory.
  static constexpr uint32_t kMaxOverhang = 256;

  ServerSet members = 0;
  FaultBounds bounds = {};
  uint32_t checkpoint_interval = 1;
  uint32_t window = 1;
  SwitchSet switches = {};

  static Cluster of(const Start& start) {
    const ByzantineOptions& options = start.options.byzantine;
    const uint32_t interval = std::max(options.checkpoint_interval, 1U);
    return {start.members, fault_bounds(start.members, options), interval, std::max(options.window, interval),
            start.switches};
  }

  /// Returns whether a rule is enabled. The simulator can disable one, to show the violation that it
  /// prevents.
  bool has(Switch which) const { return switches.on(static_cast<uint8_t>(which)); }
  bool has_member(ServerId id) const { return id <= kMaxServerId && contains(members, id); }
  ServerId primary(View view) const { return primary_of(members, view); }
  /// Returns the quorum size in force, which depends on Z1.size.
  uint32_t quorum() const { return has(Switch::Z1_size) ? bounds.quorum : std::max(bounds.quorum - 1, 1U); }
  /// Returns how many ViewChanges a new view needs, which depends on Z8.quorum.
  uint32_t view_change_quorum() const {
    return has(Switch::Z8_quorum) ? quorum() : std::min(quorum(), bounds.tolerated + 1);
  }
  /// Returns the most indexes that a log or a NewView may hold.
  uint64_t max_slots() const { return uint64_t{window} + kMaxOverhang; }
};

}  // namespace paxoscope::pbft
