#include "node_simulation/workload/membership_tasks.h"

#include <algorithm>
#include <utility>

#include "base/text.h"

namespace paxoscope::native::sim::workload {

namespace {

/// Longer than any request timeout, so that the operator rarely abandons a command.
constexpr TimeUs kCommandPatience = 3 * kSecond;

}  // namespace

bool serves_write(Testbed& testbed, MachineId machine) {
  return testbed.call(machine, {{"SET", "operator", "1"}}, kCommandPatience).type ==
         ServerReply::Type::status;
}

void MembershipTasks::perform(const CaseStep& task) {
  random_ = Rng(task.detail);
  const std::vector<ServerEntry*> voters = inventory_.with_role(ServerEntry::Role::voter);
  ServerEntry& voter = *select(voters, task.server);
  ServerEntry& member = *select(inventory_.members(), task.server);
  const bool can_remove_member = member.role == ServerEntry::Role::learner || voters.size() > 1;
  switch (task.action) {
    case Action::move:
      move(member);
      break;
    case Action::unsupported_join:
      if (supports(played_.protocol->info(), Action::join_learner)) return;
      join_in_vain();
      break;
    case Action::join:
    case Action::join_learner:
      if (!has_room()) return;
      join(testbed_.cluster.add_machine(), task.action == Action::join_learner);
      break;
    case Action::promote: {
      const std::vector<ServerEntry*> learners = inventory_.with_role(ServerEntry::Role::learner);
      if (learners.empty() && !has_room()) return;
      ServerEntry* learner =
          learners.empty() ? join(testbed_.cluster.add_machine(), true) : select(learners, task.server);
      if (learner != nullptr) promote(*learner);
      break;
    }
    case Action::remove:
      if (!can_remove_member) return;
      remove(member);
      break;
    case Action::unsafe_remove:
      if (voters.size() < 2) return;
      remove_without_majority(voter);
      break;
    case Action::remove_during_join:
      if (voters.size() < 3 || !has_room()) return;
      remove_during_join(voter);
      break;
    case Action::replace:
      if (voters.size() < 3 || !has_room()) return;
      replace(voter);
      break;
    case Action::add_again: {
      if (inventory_.with_role(ServerEntry::Role::removed).empty() && voters.size() > 1) remove(voter);
      const std::vector<ServerEntry*> removed = inventory_.with_role(ServerEntry::Role::removed);
      if (removed.empty()) return;
      add_again(*select(removed, task.server));
      break;
    }
    case Action::transfer:
      transfer(voter);
      break;
    default:
      return;
  }
  testbed_.milestones.count(task.action);
}

void MembershipTasks::overlap_changes() {
  random_ = Rng(hash_of(played_.seed, "overlap"));
  const std::vector<ServerEntry*> voters = inventory_.with_role(ServerEntry::Role::voter);
  if (!played_.protocol->info().traits.reconfigures || voters.size() < 3 || !has_room() ||
      !random_.chance_permille(300) || !wait_until_settled())
    return;
  testbed_.milestones.count(Milestone::changes_overlapped);
  remove_during_join(*select(voters, random_.next()), true);
}

/// A trace can show 16 servers, and each failed attempt to join may use up an ID.
bool MembershipTasks::has_room() {
  const auto has_high_id = [](const ServerEntry& server) { return server.id >= kMaxServers - 4; };
  return inventory_.members().size() < kMaxFounders &&
         std::none_of(inventory_.entries().begin(), inventory_.entries().end(), has_high_id);
}

MachineId MembershipTasks::any_member() {
  return select(inventory_.members(), random_.next())->machine;
}

/// A join whose answer was lost leaves a learner that never starts, so there may be more learners.
bool MembershipTasks::lists_members(MachineId machine, ServerSet absent) {
  if (testbed_.failure()) return false;
  const std::optional<NodeStatus> status = testbed_.cluster.status(machine);
  if (!status || (ids_of(status->members) & ~undecided_) != inventory_.voter_ids()) return false;
  const ServerSet learners = ids_of(status->learners);
  for (const ServerEntry* learner : inventory_.with_role(ServerEntry::Role::learner))
    if (!contains(learners, learner->id)) return false;
  return (learners & absent) == 0;
}

/// A server lists a configuration as soon as it is in its log. A later entry that commits commits it, too.
bool MembershipTasks::is_committed_at(MachineId machine, ServerSet absent) {
  return lists_members(machine, absent) && serves_write(testbed_, machine) && lists_members(machine, absent);
}

bool MembershipTasks::is_wanted_at(MachineId machine, ServerId id) {
  const auto is_wanted = [&] {
    return testbed_.id_on(machine) != 0 && contains(testbed_.cluster.wanted(machine), id);
  };
  return is_wanted() && serves_write(testbed_, machine) && is_wanted();
}

bool MembershipTasks::is_settled() {
  const std::vector<ServerEntry*> members = inventory_.members();
  for (const ServerEntry* server : members) {
    if (!lists_members(server->machine)) return false;
    NodeStatus status = *testbed_.cluster.status(server->machine);
    status.members.insert(status.members.end(), status.learners.begin(), status.learners.end());
    for (const ServerEntry* other : members) {
      const ServerAddress address = testbed_.cluster.address(other->machine);
      const auto reaches_other = [&](const NodeStatus::Member& member) {
        return member.address.id == other->id && member.connected && member.address.port == address.port &&
               member.address.host == address.host;
      };
      if (other != server && std::ranges::none_of(status.members, reaches_other)) return false;
    }
  }
  return true;
}

bool MembershipTasks::wait_until_settled() {
  return testbed_.insist("connecting all members to each other", [this] { return is_settled(); });
}

void MembershipTasks::request(MachineId machine, const char* change, ServerId id, bool force, TimeUs limit) {
  CommandWords words{"MEMBERS", change, concat(id)};
  if (force) words.emplace_back("FORCE");
  testbed_.call(machine, {words}, limit);
}

bool MembershipTasks::expect_refusal(MachineId machine, const char* change, ServerId id) {
  const ServerReply reply =
      testbed_.call(machine, {{"MEMBERS", change, concat(id)}}, Testbed::kProgressLimit);
  if (reply.type == ServerReply::Type::broken) return false;
  if (reply.is_transient_refusal() || reply.is_error("ERR"))
    testbed_.milestones.count(Milestone::unsafe_change_refused);
  else
    testbed_.fail(Check::membership,
                  concat("MEMBERS ", change, " ", id, " would leave no reachable majority, but it got ",
                         describe(reply)),
                  testbed_.id_on(machine));
  return true;
}

Launch MembershipTasks::launch_of_next_joiner(bool learner) {
  return {.settings = played_.servers[joins_++ % played_.servers.size()], .learner = learner};
}

bool MembershipTasks::start_joining(ServerEntry& server, Launch& launch) {
  if (!server.needs_start) return true;
  const MachineId contact = any_member();
  // A request that times out may still use up an ID, so the operator retries only where writes succeed.
  if (launch.join.port != 0) {
    if (!serves_write(testbed_, contact)) return false;
    testbed_.milestones.count(Milestone::join_retried);
  }
  launch.join = testbed_.cluster.address(contact);
  server.needs_start = false;
  testbed_.cluster.start(server.machine, launch);
  return true;
}

/// Returns null if the run has failed.
ServerEntry* MembershipTasks::join(MachineId machine, bool learner) {
  ServerEntry& server = inventory_.add({machine, 0, ServerEntry::Role::joining, true});
  Launch launch = launch_of_next_joiner(learner);
  const bool joined = testbed_.insist("a new server's join", [&] {
    if (!start_joining(server, launch)) return false;
    const std::optional<NodeStatus> status = testbed_.cluster.status(machine);
    if (!status || !contains(ids_of(learner ? status->learners : status->members), status->id)) return false;
    server.id = status->id;
    return serves_write(testbed_, machine);
  });
  if (!joined) return nullptr;
  server.role = learner ? ServerEntry::Role::learner : ServerEntry::Role::voter;
  // A server that has missed the join must then follow a leader that it does not know.
  if (!learner && random_.chance_permille(300)) transfer(server);
  return &server;
}

void MembershipTasks::join_in_vain() {
  ServerEntry& server = inventory_.add({testbed_.cluster.add_machine(), 0, ServerEntry::Role::joining});
  testbed_.cluster.start(server.machine, {.settings = played_.servers.front(),
                                          .join = testbed_.cluster.address(any_member()),
                                          .learner = played_.protocol->info().traits.reconfigures});
  testbed_.insist("the refusal of an unsupported join", [&] {
    if (testbed_.id_on(server.machine) != 0)
      testbed_.fail(Check::membership, "an unsupported join was accepted");
    return server.needs_start;
  });
  server.role = ServerEntry::Role::destroyed;
}

void MembershipTasks::promote(ServerEntry& learner) {
  learner.role = ServerEntry::Role::voter;
  const bool force = random_.chance_permille(200);
  testbed_.insist(concat("the promotion of server ", learner.id), [&] {
    const MachineId machine = any_member();
    if (!lists_members(machine)) request(machine, "PROMOTE", learner.id, force, kCommandPatience);
    return is_committed_at(machine);
  });
}

void MembershipTasks::remove(ServerEntry& server) {
  const bool is_dead = server.role == ServerEntry::Role::destroyed;
  if (!is_dead) server.role = ServerEntry::Role::leaving;
  const bool force = random_.chance_permille(200);
  const ServerSet removed = server_bit(server.id);
  const bool done = testbed_.insist(concat("the removal of server ", server.id), [&] {
    const MachineId machine = any_member();
    const bool through_itself = !is_dead && random_.chance_permille(200);
    if (!lists_members(machine, removed))
      request(through_itself ? server.machine : machine, "REMOVE", server.id, force, kCommandPatience);
    return is_committed_at(machine, removed);
  });
  if (!done || is_dead) return;
  // A server that is down or cut off cannot learn of its removal yet.
  testbed_.wait_for([&] { return server.needs_start; }, random_.between(0, 400 * kMillisecond));
  if (testbed_.failure()) return;
  testbed_.cluster.crash(server.machine);
  server.role = ServerEntry::Role::removed;
}

void MembershipTasks::remove_without_majority(ServerEntry& victim) {
  if (!wait_until_settled()) return;
  std::vector<ServerEntry*> others = inventory_.with_role(ServerEntry::Role::voter);
  const size_t to_stop = others.size() / 2;
  std::erase(others, &victim);
  std::rotate(others.begin(), others.begin() + random_.below(others.size()), others.end());
  const std::vector<ServerEntry*> stopped(others.begin(), others.begin() + to_stop);
  std::vector<ServerEntry*> running(others.begin() + to_stop, others.end());
  running.push_back(&victim);

  // After a power loss the connections stay open, so only a probe can tell that the servers are gone.
  for (const ServerEntry* server : stopped) testbed_.cluster.crash(server->machine);
  testbed_.sleep(random_.between(1, 50) * kMillisecond);
  const bool refused = expect_refusal(select(running, random_.next())->machine, "REMOVE", victim.id);
  if (testbed_.failure()) return;
  for (const ServerEntry* server : stopped)
    testbed_.cluster.start(server->machine, testbed_.cluster.launch(server->machine));
  // The command may still pass its check now that the servers are back.
  if (!refused) remove(victim);
}

ServerSet MembershipTasks::request_removal_beside_join(ServerId victim, bool is_healthy) {
  const MachineId machine = any_member();
  const PathCounters before = testbed_.cluster.paths(machine);
  const ServerReply reply = testbed_.call(machine, {{"MEMBERS", "REMOVE", concat(victim)}},
                                          is_healthy ? Testbed::kProgressLimit : kCommandPatience);
  const std::optional<NodeStatus> status = testbed_.cluster.status(machine);
  const auto has_taken = [&](HostPath path) { return testbed_.cluster.paths(machine)[path] > before[path]; };
  // A server that installs a snapshot may skip the removal's entry, and then cannot report the outcome.
  const bool has_skipped_entry = reply.is_error("UNKNOWN") && has_taken(HostPath::snapshot_installed) &&
                                 !has_taken(HostPath::membership_timed_out);
  if (is_healthy && reply.is_uncertain() && !has_skipped_entry && status &&
      !contains(ids_of(status->members), victim))
    testbed_.fail(Check::progress,
                  concat("the removal of server ", victim,
                         " took effect on a healthy network, but its client got ", describe(reply)),
                  status->id);
  if (!status || reply.is_uncertain() || reply.type == ServerReply::Type::error) return 0;
  ServerSet known = 0;
  for (ServerId id = 1; id <= kMaxServerId - status->ids_left; ++id) known |= server_bit(id);
  return known & ~testbed_.cluster.wanted(machine);
}

void MembershipTasks::remove_during_join(ServerEntry& victim, bool is_healthy) {
  ServerEntry& joiner =
      inventory_.add({testbed_.cluster.add_machine(), 0, ServerEntry::Role::returning, true});
  Launch launch = launch_of_next_joiner(false);
  start_joining(joiner, launch);
  // A join takes a few round trips, so without a pause the removal is often first in the log.
  if (!is_healthy || random_.chance_permille(300)) testbed_.sleep(random_.between(0, 40 * kMillisecond));
  victim.role = ServerEntry::Role::leaving;
  const ServerSet dropped = request_removal_beside_join(victim.id, is_healthy);
  const bool has_id = testbed_.insist("a new server's join", [&] {
    // A server whose join was abandoned exits too quickly to be asked, but its exit has revealed its ID.
    if (joiner.id != 0) return true;
    if (!start_joining(joiner, launch)) return false;
    return testbed_.wait_for([&] { return testbed_.cluster.is_metadata_durable(joiner.machine); },
                             50 * kMillisecond);
  });
  if (!has_id) return;
  if (joiner.id == 0) joiner.id = testbed_.id_on(joiner.machine);
  if (contains(dropped, joiner.id))
    return testbed_.fail(
        Check::membership,
        concat("the removal of server ", victim.id, " abandoned the join of server ", joiner.id), joiner.id);
  undecided_ = server_bit(joiner.id);
  remove(victim);
  undecided_ = 0;
  add(joiner, false);
}

void MembershipTasks::replace(ServerEntry& dead) {
  // A cluster that has not been founded would wait for the dead server.
  if (!testbed_.insist("the founding", [&] { return serves_write(testbed_, dead.machine); }) ||
      !wait_until_settled())
    return;
  testbed_.cluster.crash(dead.machine);
  dead.role = ServerEntry::Role::destroyed;
  testbed_.sleep(kMillisecond);
  if (testbed_.failure()) return;
  testbed_.cluster.wipe(dead.machine);
  remove(dead);
  if (testbed_.failure()) return;
  join(random_.chance_permille(500) ? dead.machine : testbed_.cluster.add_machine(), false);
}

void MembershipTasks::add_again(ServerEntry& server) {
  const bool has_one_voter = count_of(inventory_.voter_ids()) == 1;
  if (has_one_voter)
    expect_refusal(inventory_.with_role(ServerEntry::Role::voter).front()->machine, "ADD", server.id);
  server.role = ServerEntry::Role::returning;
  server.needs_start = true;
  add(server, has_one_voter);
}

void MembershipTasks::add(ServerEntry& server, bool force) {
  const bool added = testbed_.insist(concat("the return of server ", server.id), [&] {
    // The reply comes only once the server is running, so the operator does not wait for it.
    const MachineId machine = any_member();
    const auto lists_it = [&](MachineId at) {
      const std::optional<NodeStatus> status =
          testbed_.failure() ? std::nullopt : testbed_.cluster.status(at);
      return status && ids_of(status->members) == (inventory_.voter_ids() | server_bit(server.id));
    };
    if (!lists_it(machine)) request(machine, "ADD", server.id, force, 100 * kMillisecond);
    if (testbed_.failure()) return false;
    if (std::exchange(server.needs_start, false)) {
      // It exits again if it starts before the command has taken effect.
      server.must_stay = is_wanted_at(machine, server.id);
      if (testbed_.failure()) return false;
      testbed_.cluster.start(server.machine, testbed_.cluster.launch(server.machine));
    }
    return testbed_.wait_for([&] { return lists_it(machine) && lists_it(server.machine); },
                             300 * kMillisecond) &&
           serves_write(testbed_, server.machine) && lists_it(server.machine);
  });
  if (added) server.role = ServerEntry::Role::voter;
  server.must_stay = false;
}

void MembershipTasks::transfer(const ServerEntry& leader) {
  testbed_.call(any_member(), {{"LEAD", concat(leader.id)}}, 300 * kMillisecond);
}

void MembershipTasks::move(ServerEntry& server) {
  // If all the others have moved before, the server can find them only at the addresses that it has stored.
  const auto is_ready = [&] { return is_settled() && testbed_.cluster.is_metadata_durable(server.machine); };
  if (!testbed_.insist(concat("preparing the move of server ", server.id), is_ready)) return;
  const TimeUs downtime = random_.between(1, 300) * kMillisecond;
  testbed_.cluster.schedule({.kind = FaultKind::move,
                             .at = testbed_.now(),
                             .duration = downtime,
                             .pick = server.machine,
                             .seed = random_.next()});
  testbed_.sleep(downtime);
  wait_until_settled();
}

}  // namespace paxoscope::native::sim::workload
