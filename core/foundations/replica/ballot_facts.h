// What a story reads of a server of a protocol that chooses one value by ballots.
#pragma once

#include <cstdint>
#include <optional>

#include "base/epoch.h"
#include "replica/command.h"
#include "replica/options.h"

namespace paxoscope {

enum class BallotPhase : uint8_t { idle, refused, preparing, accepting };

struct BallotFacts {
  Roles roles;  ///< Of all members.
  Epoch promised;
  Epoch accepted;
  Command value;  ///< It was accepted in the ballot `accepted`.
  std::optional<Command> learned;
  // The others are empty while the server is down.
  BallotPhase phase = BallotPhase::idle;
  Epoch ballot = {};                      ///< Its running ballot, or its last one.
  ServerSet replied = 0;                  ///< The acceptors whose replies it has counted in this phase.
  Command proposed = {};                  ///< The value of phase 2, once that has begun.
  std::optional<Command> own_value = {};  ///< The first proposal that waits there.
  QuorumSizes quorums = {0, 0};           ///< For phase 1 and phase 2.
};

}  // namespace paxoscope
