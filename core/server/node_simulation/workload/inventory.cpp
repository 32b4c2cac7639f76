#include "node_simulation/workload/inventory.h"

#include <algorithm>

#include "base/text.h"

namespace paxoscope::native::sim::workload {

Inventory::Inventory(Testbed& testbed) : testbed_(testbed) {
  testbed_.on_exit = [this](const Notice& notice) { judge_exit(notice); };
}

void Inventory::found(const std::vector<MachineId>& machines) {
  entries_.clear();
  for (const MachineId machine : machines) add({machine, static_cast<ServerId>(entries_.size() + 1)});
}

std::vector<ServerEntry*> Inventory::with_role(ServerEntry::Role role) {
  std::vector<ServerEntry*> found;
  for (ServerEntry& server : entries_)
    if (server.role == role) found.push_back(&server);
  return found;
}

std::vector<ServerEntry*> Inventory::members() {
  std::vector<ServerEntry*> found;
  for (ServerEntry& server : entries_)
    if (server.is_member()) found.push_back(&server);
  return found;
}

std::vector<MachineId> Inventory::reachable_machines() const {
  std::vector<MachineId> machines;
  for (const ServerEntry& server : entries_)
    if (server.role != ServerEntry::Role::removed && server.role != ServerEntry::Role::destroyed)
      machines.push_back(server.machine);
  return machines;
}

ServerSet Inventory::voter_ids() const {
  ServerSet ids = 0;
  for (const ServerEntry& server : entries_)
    if (server.role == ServerEntry::Role::voter) ids |= server_bit(server.id);
  return ids;
}

void Inventory::judge_exit(const Notice& notice) {
  // A machine can have several entries, because a new server may replace a destroyed one.
  const auto server = std::find_if(entries_.rbegin(), entries_.rend(),
                                   [&](const ServerEntry& each) { return each.machine == notice.machine; });
  const bool is_listed = server != entries_.rend();
  const ServerId id = is_listed ? server->id : 0;
  const auto fail = [&](Check check, const char* what) {
    const std::string name = id != 0 ? concat("server ", id) : concat("machine ", notice.machine);
    testbed_.fail(check, concat(name, what, notice.text.empty() ? "" : ": ", notice.text), id);
  };
  switch (notice.exit) {
    case Exit::crashed:
    case Exit::stopped:
    case Exit::disk_fault:
      return;
    case Exit::failed:
      if (misconfiguring && notice.text.find("; correct or omit ") != std::string::npos) return;
      return fail(Check::recovery, " stopped or refused to start although its disk works");
    case Exit::removed:
      if (is_listed &&
          (server->is_member() || server->must_stay || server->role == ServerEntry::Role::joining))
        return fail(Check::membership, " left the cluster although nobody removed it");
      if (is_listed && id == 0) server->id = notice.server;
      testbed_.milestones.count(Milestone::removed_server_exited);
      break;
    case Exit::join_failed:
      if (is_listed && server->is_member()) return fail(Check::recovery, " forgot that it had joined");
      break;
    case Exit::restore_refused:
      if (is_listed && !restoring) return fail(Check::backup, " refused to restart with --restore");
      break;
  }
  if (is_listed) server->needs_start = true;
}

ServerSet ids_of(const std::vector<NodeStatus::Member>& members) {
  ServerSet ids = 0;
  for (const NodeStatus::Member& member : members) ids |= server_bit(member.address.id);
  return ids;
}

}  // namespace paxoscope::native::sim::workload
