// What the election reports to its observer.
#pragma once

#include <cstdint>

#include "omnipaxos/election/election_rules.h"
#include "omnipaxos/messages/messages.h"
#include "omnipaxos/sequence_paxos/prepare_rules.h"

namespace paxoscope::omnipaxos::detail {

struct ElectionRestarted {
  Ballot leader;
};
struct RoundTimedOut {};
struct DiskChecked {
  bool blocks_progress;
};
struct DiskStallChanged {
  bool is_stalled;
};
/// Late replies call for longer rounds.
struct RoundTooShort {
  uint32_t factor;
};
struct RoundEnded {
  uint32_t round;
  uint32_t heard;
  uint32_t quorum;
  bool was_quorum_connected;
  bool is_quorum_connected;
};
struct LeaderChecked {
  KnownBallots known;
  LeaderCheckInputs inputs;
  LeaderCheck outcome;
  Ballot own_ballot;     ///< Before the outcome takes effect.
  Ballot raised_ballot;  ///< What raising would make of it.
  uint32_t heard;
};
struct TookOverOnRequest {
  Ballot ballot;
};

struct HeartbeatRequestReceived {
  uint32_t round;
};
struct HeartbeatAnswered {
  const HeartbeatReply* reply;  ///< Null if this server has withdrawn from the election.
};
struct HeartbeatReplyReceived {
  ServerId from;
  const HeartbeatReply& reply;
  uint32_t round;
  bool is_from_peer;
  bool is_late;
};
/// A leader has repeatedly heard of a higher promise whose owner is unreachable.
struct OrphanedPromiseConfirmed {
  ServerId reporter;
  Ballot ballot;
};

struct PrepareReceived {
  Prepare prepare;
  PrepareInputs inputs;
};
struct LowerBallotRejected {
  ServerId from;
};
struct NotAcceptedSent {
  NotAccepted message;
};

}  // namespace paxoscope::omnipaxos::detail
