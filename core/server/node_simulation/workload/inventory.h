// The operator's list of the current cluster's servers, and of what each is meant to be.
#pragma once

#include <deque>
#include <optional>
#include <vector>

#include "node_simulation/workload/testbed.h"

namespace paxoscope::native::sim::workload {

struct ServerEntry {
  enum class Role : uint8_t {
    voter,
    learner,
    joining,
    returning,  ///< It was removed, and is being added again.
    leaving,
    removed,  ///< It is stopped, and still has its data directory.
    destroyed,
  };
  MachineId machine = 0;
  ServerId id = 0;  ///< 0 while it is joining.
  Role role = Role::voter;
  bool needs_start = false;  ///< Its process has ended in a way that no fault will restart.
  bool must_stay = false;    ///< It is returning, and was started after it had been added again.

  [[nodiscard]] bool is_member() const { return role == Role::voter || role == Role::learner; }
};

/// Also judges why each server's process has ended.
class Inventory {
 public:
  explicit Inventory(Testbed& testbed);

  /// Forgets the previous cluster, and lists the founding members of a new one, whose IDs begin at 1.
  void found(const std::vector<MachineId>& machines);
  /// The reference stays valid until the next found().
  ServerEntry& add(const ServerEntry& server) { return entries_.emplace_back(server); }

  [[nodiscard]] std::vector<ServerEntry*> with_role(ServerEntry::Role role);
  [[nodiscard]] std::vector<ServerEntry*> members();
  /// Returns the machines that clients know of, which include those of servers that are joining or leaving.
  [[nodiscard]] std::vector<MachineId> reachable_machines() const;
  [[nodiscard]] ServerSet voter_ids() const;
  [[nodiscard]] const std::deque<ServerEntry>& entries() const { return entries_; }

  bool restoring = false;       ///< A server is given --restore although its cluster holds data.
  bool misconfiguring = false;  ///< A server is given options that contradict its data directory.

 private:
  void judge_exit(const Notice& notice);

  Testbed& testbed_;
  std::deque<ServerEntry> entries_;
};

/// Returns the element that a step's `server` selects. `choices` must not be empty.
template <class T>
T select(const std::vector<T>& choices, uint64_t selector) {
  PAXO_ASSERT(!choices.empty());
  return choices[selector % choices.size()];
}

ServerSet ids_of(const std::vector<NodeStatus::Member>& members);

}  // namespace paxoscope::native::sim::workload
