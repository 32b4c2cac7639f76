// One server's part in ballot leader election as plain data. Part of an Observation of OmniPaxos.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/epoch.h"
#include "base/types.h"

namespace paxoscope {

/// What a heartbeat reply carried.
struct HeartbeatReplyView {
  ServerId from = 0;
  Epoch ballot;  ///< The sender's own ballot, never its leader's. Number 0 is not a candidate.
  bool quorum_connected = false;
};

/// How far Sequence Paxos has acted on the elected ballot.
enum class HandOver : uint8_t {
  none,              ///< No ballot has been elected or promised.
  preparing,         ///< The server was elected, and collects promises.
  leading,           ///< The server was elected, and has adopted a log.
  awaiting_prepare,  ///< It waits for the elected leader's Prepare.
  awaiting_sync,     ///< It has promised a leader's ballot, and waits for the AcceptSync.
  following,
  preempted,  ///< It led until a follower reported a higher promise.
};

struct ElectionView {
  uint32_t round = 0;   ///< How many heartbeat rounds have ended. It is also the number of the open round.
  uint32_t quorum = 0;  ///< How many servers it must hear, including itself.
  ServerSet peers = 0;
  Epoch ballot;                   ///< Its own ballot, which its replies carry.
  bool quorum_connected = false;  ///< The flag that its replies carry.
  Epoch elected;                  ///< The highest ballot that it has elected, or none.
  Epoch promised;                 ///< What Sequence Paxos has promised, or none.
  HandOver hand_over = HandOver::none;
  std::vector<HeartbeatReplyView> last_round;  ///< The replies of the last complete round, by sender.
  std::vector<HeartbeatReplyView> open_round;  ///< The replies of the open round so far, by sender.
};

}  // namespace paxoscope
