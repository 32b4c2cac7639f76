// Plays one case of the swarm: a safety phase in which everything may fail, then a liveness phase in which faults stop
// and the servers must get on. The same case and switches give the same result, bit for bit.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <vector>

#include "replica/command.h"
#include "replica/key_value.h"
#include "replica/replica.h"
#include "swarm/swarm_case.h"

namespace paxoscope {

/// Ids of what the liveness phase asks for, beside the checks of CheckId.
inline constexpr const char* kStallDecide = "stall-decide";      ///< a quorum-connected server, and nothing is decided
inline constexpr const char* kStallSettle = "stall-settle";      ///< all healed, and what was proposed does not settle
inline constexpr const char* kStallCatchUp = "stall-catch-up";   ///< all healed, and a server stays behind
inline constexpr const char* kStallHandOver = "stall-hand-over";  ///< all healed, and a reconfiguration does not end
inline constexpr const char* kStallClients = "stall-clients";    ///< all healed, and an operation does not end
inline constexpr const char* kStallRound = "stall-round";        ///< a coordinator is linked to a quorum, and an operation does not end
inline constexpr const char* kStallLeader = "stall-leader";      ///< nothing fails any more, and the leader does not stay
inline constexpr const char* kStallServe = "stall-serve";        ///< a server reaches the leader, and an operation does not end
inline constexpr const char* kStallIdle = "stall-idle";          ///< After an idle period, a single client gets no answer.
inline constexpr const char* kStallStorm = "stall-storm";        ///< Messages keep answering each other without progress.
inline constexpr const char* kStallRunaway = "stall-runaway";    ///< events without end

struct SwarmFailure {
  std::string check;  ///< CheckInfo::id or one of the above
  std::string text;
  bool stall = false;
  TimeUs at_us = 0;
  uint64_t event = 0;
};

struct SwarmResult {
  std::optional<SwarmFailure> failure;
  std::vector<TimedAction> actions;  ///< all that was done to the world: with its configuration and seed, the run
  std::array<uint64_t, kFaultKindCount> faults{};
  TimeUs simulated_us = 0;
  uint64_t events = 0;
  TimeUs calm_us = -1;               ///< when the liveness phase began; -1: never
  LogIndex decided = 0;
  uint32_t leader_changes = 0;
  bool undecided = false;            ///< whether the history has an order was not found out within the budget
  uint64_t rehearsed_events = 0;     ///< Events played on copies of the simulation; `events` does not include them.
  std::vector<SentMessage> messages = {};  ///< Those of the safety phase, if SwarmCase::records_messages is set.
};

/// What a protocol needs of the draw, and what it gives sense to.
DrawOptions draw_options(const ProtocolTraits& traits);
/// Returns the options for the protocol's traits, together with its optimizations.
DrawOptions draw_options(const ProtocolInfo& protocol);

SwarmResult play_case(const Protocol<Command>& protocol, const SwarmCase& drawn, const SwitchSet& switches);

}  // namespace paxoscope
