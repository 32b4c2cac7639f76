// The operator's procedures for changing and moving the members, as the manual describes them.
//
// Each procedure repeats its command until the change is committed, so the inventory says exactly who the
// members are whenever no procedure is running.
#pragma once

#include "base/rng.h"
#include "node_simulation/workload/inventory.h"

namespace paxoscope::native::sim::workload {

class MembershipTasks {
 public:
  MembershipTasks(const ServerCase& played, Testbed& testbed, Inventory& inventory)
      : played_(played), testbed_(testbed), inventory_(inventory) {}

  /// Does nothing if the cluster's current size does not allow the task.
  void perform(const CaseStep& task);
  /// In some seeds, removes a server while another joins. The faults must have stopped, so a removal that
  /// takes effect must be confirmed.
  void overlap_changes();
  /// Waits until every member is running, knows the members, and is connected to each at its current address.
  bool wait_until_settled();

 private:
  [[nodiscard]] bool is_settled();
  [[nodiscard]] bool has_room();
  MachineId any_member();
  /// Returns whether the server lists the inventory's voters, and the inventory's learners among its
  /// learners.
  [[nodiscard]] bool lists_members(MachineId machine, ServerSet absent = 0);
  /// Returns whether the members that the inventory lists are committed, as far as this server can prove it.
  bool is_committed_at(MachineId machine, ServerSet absent = 0);
  /// Returns whether server `id` is to be a member, as far as this server can prove it.
  bool is_wanted_at(MachineId machine, ServerId id);
  /// Sends a MEMBERS command. Any reply is allowed, because the caller looks at the result.
  void request(MachineId machine, const char* change, ServerId id, bool force, TimeUs limit);
  /// Sends a MEMBERS command that must be refused. Returns false if the connection broke instead.
  bool expect_refusal(MachineId machine, const char* change, ServerId id);

  /// Starts the server unless it is running, and returns false if that has to wait.
  bool start_joining(ServerEntry& server, Launch& launch);
  Launch launch_of_next_joiner(bool learner);
  ServerEntry* join(MachineId machine, bool learner);
  void join_in_vain();
  void promote(ServerEntry& learner);
  void remove(ServerEntry& server);
  void remove_without_majority(ServerEntry& victim);
  /// Sends one MEMBERS REMOVE. Returns the servers that are not wanted afterwards, or none if the command
  /// failed.
  ServerSet request_removal_beside_join(ServerId victim, bool is_healthy);
  void remove_during_join(ServerEntry& victim, bool is_healthy = false);
  void replace(ServerEntry& dead);
  void add_again(ServerEntry& server);
  /// Repeats MEMBERS ADD, and starts the server, until it is a voter.
  void add(ServerEntry& server, bool force);
  void transfer(const ServerEntry& leader);
  void move(ServerEntry& server);

  const ServerCase& played_;
  Testbed& testbed_;
  Inventory& inventory_;
  Rng random_;
  size_t joins_ = 0;
  ServerSet undecided_ = 0;  ///< These servers may or may not be voters.
};

/// Writes a key that is not in the history. Returns whether that succeeded.
bool serves_write(Testbed& testbed, MachineId machine);

}  // namespace paxoscope::native::sim::workload
