// What a fault of each kind does to a world, given the state it meets.
#pragma once

#include <string>
#include <vector>

#include "swarm/swarm_case.h"
#include "world/action.h"
#include "world/world.h"

namespace paxoscope {

/// An action, some time from now.
struct Deed {
  TimeUs after_us = 0;
  Action action;
};

/// Waits for the next message of a kind and does something to it.
struct Trap {
  FaultKind fault = FaultKind::late_copy;
  uint32_t message_kind = 0;
  TimeUs by_us = 0;     ///< how late the message, or its copy, arrives
  TimeUs until_us = 0;  ///< then it is given up
};

/// Returns whether reconfigurations may choose flexible quorums. They do where the first configuration has them.
inline bool draws_quorums(const World& world) { return world.traits().flexible_quorums && world.config().write_quorum != 0; }

inline Action server_action(ActionKind kind, ServerId server, std::string text = {}, int64_t amount = 0) {
  Action action;
  action.kind = kind;
  action.a = server;
  action.text = std::move(text);
  action.amount = amount;
  return action;
}
inline Action link_action(ActionKind kind, ServerId a, ServerId b, bool directed, int64_t amount = 0) {
  Action action;
  action.kind = kind;
  action.a = a;
  action.b = b;
  action.directed = directed;
  action.amount = amount;
  return action;
}
inline Action message_action(ActionKind kind, uint64_t id, TimeUs by_us = 0) {
  Action action;
  action.kind = kind;
  action.message_id = id;
  action.amount = by_us;
  return action;
}

/// What a fault of this kind does now and later, and what it waits for, is added to `deeds` and `traps`. `trim_permille`: of the
/// times that all cut their logs short, how often they keep no snapshot.
void make_fault(const World& world, const Fault& fault, uint32_t trim_permille, std::vector<Deed>& deeds, std::vector<Trap>& traps);

}  // namespace paxoscope
