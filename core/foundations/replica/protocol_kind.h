// A kind of protocol: the problem that it solves, and what follows from that for the checker, the simulated
// clients and the screen. A protocol points to its kind (ProtocolInfo::kind), so a new kind is just another
// constant. The standard kinds are in kinds/kinds.h.
#pragma once

#include <cstdint>
#include <span>
#include <string>

#include "replica/command.h"
#include "replica/invariant.h"

namespace paxoscope {

template <class T>
struct News;         // replica/replica.h
struct Observation;  // view/observation.h
struct StateTable;   // view/state_table.h

std::string server_label(ServerId id);  // view/observation.h

/// What simulated clients send, and how they get their answers.
struct ClientSemantics {
  /// The only command that clients send. If it is null, they send key-value operations.
  const char* command = nullptr;
  bool only_put_and_get = false;
  /// Every put writes a value of its own, even for a client that never reads.
  bool unique_values = false;
  /// A client whose request was cancelled tries again, instead of reporting a failure.
  bool retries_cancelled = true;
  /// Returns the result of a request that the replica has reported as Fate::decided. If it is null, the
  /// result comes from applying the decided log to the key-value store.
  ShortText (*result)(const News<Command>& news) = nullptr;
  /// What a request waits for until it is in a log: "a quorum". If it is null, it waits for a leader.
  const char* waits_for = nullptr;
  /// Servers recognize a repeated request even if the scenario turns sessions off.
  bool always_has_sessions = false;
};

/// The facts behind the violation of a built-in invariant about one decided entry.
struct EntryEvidence {
  ServerId server = 0;
  LogIndex index = 0;
  const Command* entry = nullptr;  ///< What the server has decided. Never null.
  uint32_t holders = 0;            ///< For "decided-durable": the number of disks that hold the entry.
  uint32_t needed = 0;
  std::string (*name)(ServerId) = server_label;  ///< Returns what the text should call a server.
};

/// A kind's own wording for a built-in invariant. A null member keeps the standard wording.
struct InvariantWording {
  const char* id = "";
  const char* title = nullptr;  ///< Set it together with `summary` and `description`; see InvariantInfo.
  const char* summary = nullptr;
  const char* description = nullptr;
  /// Describes a violation of "decided-agree", "decided-proposed" or "decided-durable".
  std::string (*explain)(const EntryEvidence& evidence) = nullptr;
};

/// What the cluster view's symbols mean. A null member is a symbol that the kind never shows.
struct KindLegend {
  const char* crown = nullptr;  ///< A server with Role::leader.
  const char* hollow_crown = nullptr;
  const char* ring = nullptr;  ///< The ring around a server, which shows its timer or its progress.
  const char* dot = nullptr;   ///< A message of MessageFamily::heartbeat.
  const char* refusal = nullptr;
  const char* decision = nullptr;
  const char* transfer = nullptr;
};

struct ProtocolKind {
  const char* name = "";  ///< "replicated log"

  /// Servers elect leaders, and one leader follows another.
  bool elects_leaders = false;
  /// One fixed server coordinates, and the others may block while it is down.
  bool has_fixed_coordinator = false;
  /// Servers hold timestamped registers (Durable::registers) instead of a log.
  bool has_registers = false;

  /// The IDs of the built-in invariants that are meaningful for the kind (check/checker.h). A protocol's
  /// traits may exclude some. Histories are checked only if "linearizable" is among them.
  std::span<const char* const> built_in_invariants = {};
  std::span<const InvariantWording> wordings = {};
  std::span<const InvariantInfo> invariants = {};  ///< The kind's own.

  ClientSemantics clients = {};
  /// Returns the table that the lab shows beside the cluster. It is null for logs and registers, which have
  /// views of their own.
  StateTable (*state_table)(const Observation& seen) = nullptr;
  KindLegend legend = {};

  /// A protocol that tolerates f liars needs servers_per_liar * f + 1 servers. See servers_per_fault().
  uint32_t servers_per_liar = 3;
  /// Servers agree on checkpoints, so ByzantineOptions::checkpoint_interval and window have an effect.
  bool has_checkpoints = false;
  /// A search from the initial state ends long before any violation, so only the fuzzer finds
  /// counterexamples.
  bool exceeds_model_checker = false;
};

}  // namespace paxoscope
