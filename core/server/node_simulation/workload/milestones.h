// Counts what the clients and the operator got to do and see, so that a summary can show what is never
// tested.
#pragma once

#include <array>
#include <cstdint>
#include <iterator>
#include <vector>

#include "base/text.h"
#include "node_simulation/machine/cluster.h"
#include "node_simulation/workload/server_case.h"

namespace paxoscope::native::sim::workload {

enum class Milestone : uint8_t {
  operation_ok,
  operation_refused,
  operation_unknown,
  watch_aborted,
  session_retried,
  session_repeated,
  session_stale_refused,
  session_survived_restore,
  session_lost_in_restore,
  snapshot_after_crash,
  join_retried,
  removed_server_exited,
  unsafe_change_refused,
  old_server_kept_running,
  partial_partition,
  follower_removed,
  idle_history,
  changes_overlapped,
};

/// In the order of the enumerators.
inline constexpr const char* kMilestoneIds[] = {"operation-ok",
                                                "operation-refused",
                                                "operation-unknown",
                                                "watch-aborted",
                                                "session-retried",
                                                "session-repeated",
                                                "session-stale-refused",
                                                "session-survived-restore",
                                                "session-lost-in-restore",
                                                "snapshot-after-crash",
                                                "join-retried",
                                                "removed-server-exited",
                                                "unsafe-change-refused",
                                                "old-server-kept-running",
                                                "partial-partition",
                                                "follower-removed",
                                                "idle-history",
                                                "changes-overlapped"};
static_assert(std::size(kMilestoneIds) == static_cast<size_t>(Milestone::changes_overlapped) + 1);

class Milestones {
 public:
  void count(Action action) { ++actions_[static_cast<size_t>(action)]; }
  void count(Milestone milestone) { ++milestones_[static_cast<size_t>(milestone)]; }

  /// Appends the same names in the same order for every run.
  void append_to(std::vector<Counter>& counters) const {
    for (size_t i = 0; i < actions_.size(); ++i) {
      const char* actor = is_operator_task(static_cast<Action>(i)) ? "operator: " : "client: ";
      counters.push_back({concat(actor, kActions[i].id), actions_[i]});
    }
    for (size_t i = 0; i < milestones_.size(); ++i)
      counters.push_back({concat("outcome: ", kMilestoneIds[i]), milestones_[i]});
  }

 private:
  std::array<uint64_t, kActionCount> actions_{};
  std::array<uint64_t, std::size(kMilestoneIds)> milestones_{};
};

}  // namespace paxoscope::native::sim::workload
