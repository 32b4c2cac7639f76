// One test of a simulated cluster, as a plain value: servers, client requests, operator tasks and faults.
// Any step or fault can be removed, and the rest is still a valid case.
#pragma once

#include <cstdint>
#include <iterator>
#include <vector>

#include "node_simulation/machine/bandwidth.h"
#include "node_simulation/machine/fault.h"
#include "node_simulation/machine/launch.h"
#include "replica/payload.h"
#include "replica/replica.h"

namespace paxoscope::native::sim::workload {

enum class Action : uint8_t {
  // What a client does.
  get,
  set,
  set_large,
  write_then_read,  ///< SET, and after its reply GET at every other server.
  pipeline,
  disconnect,
  del,
  compare_and_set,
  mset,
  mget,
  append,
  transaction,
  read_transaction,
  watch,
  stale_read,
  open_session,
  once,
  library_once,  ///< Like `once`, but in a session of Node::open_session().
  // What the operator does.
  move,
  unsupported_join,  ///< A join of a kind that the protocol lacks, which must be refused.
  wrong_directory,   ///< This and the next three are in mistake_tasks.h.
  wrong_settings,
  absent_founder,
  dissenting_founder,
  failover,  ///< See failover_drill.h.
  snapshot,
  interrupted_snapshot,  ///< The server is killed while it writes a snapshot, and is then asked again.
  backup,
  late_restore,  ///< --restore in a cluster that holds data, which must be refused.
  restore,
  join,
  remove,
  unsafe_remove,  ///< A removal that would leave no reachable majority, which must be refused.
  remove_during_join,
  replace,
  add_again,
  transfer,
  join_learner,
  promote,
};

/// What a protocol must offer for an action.
enum class Requirement : uint8_t { none, log, snapshots, reconfiguration, learners };

struct ActionInfo {
  const char* id;
  Requirement requirement;
  uint32_t weight;  ///< How often it is drawn, relative to the others of the same actor. 0: see is_mistake().
};

/// In the order of the enumerators.
inline constexpr ActionInfo kActions[] = {
    {"get", Requirement::none, 20},
    {"set", Requirement::none, 12},
    {"set-large", Requirement::none, 2},
    {"write-then-read", Requirement::none, 10},
    {"pipeline", Requirement::none, 12},
    {"disconnect", Requirement::none, 2},
    {"del", Requirement::log, 2},
    {"compare-and-set", Requirement::log, 6},
    {"mset", Requirement::log, 3},
    {"mget", Requirement::log, 5},
    {"append", Requirement::log, 10},
    {"transaction", Requirement::log, 6},
    {"read-transaction", Requirement::log, 4},
    {"watch", Requirement::log, 5},
    {"stale-read", Requirement::log, 3},
    {"open-session", Requirement::log, 4},
    {"once", Requirement::log, 12},
    {"library-once", Requirement::log, 8},
    {"move", Requirement::none, 2},
    {"unsupported-join", Requirement::none, 1},
    {"wrong-directory", Requirement::none, 0},
    {"wrong-settings", Requirement::none, 0},
    {"absent-founder", Requirement::none, 0},
    {"dissenting-founder", Requirement::none, 0},
    {"failover", Requirement::log, 3},
    {"snapshot", Requirement::snapshots, 3},
    {"interrupted-snapshot", Requirement::snapshots, 2},
    {"backup", Requirement::snapshots, 2},
    {"late-restore", Requirement::snapshots, 1},
    {"restore", Requirement::snapshots, 3},
    {"join", Requirement::reconfiguration, 6},
    {"remove", Requirement::reconfiguration, 5},
    {"unsafe-remove", Requirement::reconfiguration, 2},
    {"remove-during-join", Requirement::reconfiguration, 2},
    {"replace", Requirement::reconfiguration, 3},
    {"add-again", Requirement::reconfiguration, 2},
    {"transfer", Requirement::reconfiguration, 4},
    {"join-learner", Requirement::learners, 3},
    {"promote", Requirement::learners, 3},
};
inline constexpr size_t kActionCount = std::size(kActions);
static_assert(kActionCount == static_cast<size_t>(Action::promote) + 1);

constexpr const ActionInfo& info_of(Action action) {
  return kActions[static_cast<size_t>(action)];
}
constexpr bool is_operator_task(Action action) {
  return action >= Action::move;
}
/// These tasks are drawn on top of the others, in a fixed share of the seeds.
constexpr bool is_mistake(Action action) {
  return action >= Action::wrong_directory && action <= Action::dissenting_founder;
}
bool supports(const ProtocolInfo& protocol, Action action);

struct CaseStep {
  TimeUs at = 0;  ///< The operator's tasks run one at a time, so they may begin later.
  Action action = Action::get;
  uint32_t client = 0;  ///< A client has one connection to each server, and one session.
  uint32_t server = 0;  ///< Selects one of the servers that there are at that time.
  uint32_t detail = 0;  ///< Seeds the other choices, such as the key and the length of a pipeline.

  bool operator==(const CaseStep&) const = default;
};

inline constexpr uint32_t kMaxFounders = 7, kMaxCaseClients = 8;

struct ServerCase {
  const Protocol<Payload>* protocol = nullptr;
  uint64_t seed = 0;  ///< Of the network, the disks and the servers' own random numbers.
  bool leases = false;
  bool warm_up = true;  ///< The case's time begins once every server has served a write, not at their start.
  TimeUs duration = 0;  ///< The faults stop at this time.
  std::vector<ServerSettings> servers = {};  ///< The founding members. Later servers take these in turn.
  std::vector<CaseStep> requests = {};       ///< Of the clients, in order of time.
  std::vector<CaseStep> tasks = {};          ///< Of the operator, in order of time.
  std::vector<Fault> faults = {};
  Bandwidth bandwidth = {};
};

/// Each seed enables a random subset of the actions and faults, so that rare ones meet each other often
/// (swarm testing).
ServerCase draw_server_case(const Protocol<Payload>& protocol, uint64_t seed);

}  // namespace paxoscope::native::sim::workload
