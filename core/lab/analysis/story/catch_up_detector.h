// Recognizes when a server that was down or cut off follows the leader again.
#pragma once

#include <map>

#include "analysis/story/cluster_change.h"

namespace paxoscope {

class CatchUpDetector {
 public:
  /// Call this after each event. `leader` is the highest epoch that has had a leader.
  void conclude(const ClusterChange& change, const Epoch& leader, Milestones& found);

 private:
  void update_reach(const ClusterChange& change, const ServerFacts* leader);

  Epoch leader_;
  ServerSet unreached_ = 0;  ///< These are down, paused or cut off from the leader.
  ServerSet returning_ = 0;  ///< These are in reach again, but have not caught up.
  ServerSet returned_ = 0;   ///< These have caught up since the latest action.
  ServerSet stopped_ = 0;    ///< These were down, and so catch up even if they have missed nothing.
  LogIndex target_ = 0;      ///< What the leader had decided when the latest of them came back.
  std::map<ServerId, LogIndex> decided_;  ///< What each had decided itself when it came back.
};

}  // namespace paxoscope
