// The checks of a simulated cluster of servers, and what a run reports when one of them fails.
#pragma once

#include <array>
#include <cstdint>
#include <iterator>
#include <string>
#include <vector>

#include "base/types.h"

namespace paxoscope::native::sim::workload {

enum class Check : uint8_t {
  linearizability,
  connection_order,
  exactly_once,
  no_effect,
  lost_write,
  atomicity,
  reply,
  agreement,
  recovery,
  membership,
  backup,
  assertion,
  progress,
  // The next four concern an application's state machine.
  determinism,
  snapshot,
  invariant,
  application,
};

struct CheckInfo {
  const char* id;
  const char* name;
  const char* rule;
};

/// In the order of the enumerators.
inline constexpr CheckInfo kChecks[] = {
    {"linearizability", "Linearizability",
     "Each operation takes effect at one moment between its request and its reply."},
    {"connection-order", "Connection order",
     "The commands of a connection take effect in the order in which they were sent."},
    {"exactly-once", "Exactly once",
     "No write takes effect twice, no session ID is issued twice, and no session is forgotten."},
    {"no-effect", "No effect",
     "A write that is refused with TRYAGAIN, UNAVAILABLE, FULL or ERR never takes effect."},
    {"lost-write", "Durability", "An acknowledged write is never lost."},
    {"atomicity", "Atomicity", "No client sees a part of a transaction."},
    {"reply", "Replies", "Each command gets one of the replies that the manual lists for it."},
    {"agreement", "Agreement", "Servers that have applied the same entries hold the same state."},
    {"recovery", "Recovery", "A server starts from its own data directory, and runs while its disk works."},
    {"membership", "Membership",
     "Only the requested servers are added or removed, and only if a majority remains reachable."},
    {"backup", "Backup", "SNAPSHOT names a complete file, from which a cluster can be restored."},
    {"assertion", "Assertions", "No assertion in the server fails."},
    {"progress", "Progress", "Once the faults stop, every member catches up and serves requests."},
    {"determinism", "Determinism", "The same entries always give the same answers and the same state."},
    {"snapshot", "Snapshots", "A snapshot restores the state that there was when it was taken."},
    {"invariant", "Invariant", "The application's invariant holds after every entry."},
    {"application", "State machine", "The state machine applies every entry that it has accepted."},
};
static_assert(std::size(kChecks) == static_cast<size_t>(Check::application) + 1);

constexpr const CheckInfo& info_of(Check check) {
  return kChecks[static_cast<size_t>(check)];
}

struct Failure {
  Check check = Check::progress;
  std::string text = {};
  TimeUs at_us = 0;
  ServerId server = 0;                    ///< The server at which it showed, if there is one.
  std::vector<uint32_t> operations = {};  ///< The numbers of the client operations that prove it.
  std::string advice = {};                ///< Where to look for the bug.
  std::vector<std::array<std::string, 3>> states = {};  ///< As in traces::FailureReport.
};

}  // namespace paxoscope::native::sim::workload
