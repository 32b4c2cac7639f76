// Recognizes when a server that was down or cut off follows the leader again.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "analysis/account/cluster_change.h"

namespace paxoscope {

class CatchUpDetector {
 public:
  /// Call this after each event. `leader` is the highest epoch that has had a leader.
  void conclude(const ClusterChange& change, const Epoch& leader, Milestones& found);

 private:
  /// What a server had in its log when it came back, whether or not it knew what was decided.
  struct ReturnedLog {
    LogIndex settled = 0;                       ///< It had everything up to here.
    std::vector<uint64_t> rest;                 ///< The identities of its entries after that.
    LogIndex compacted = 0;                     ///< As DiskFacts::gone, after the server's latest event.
    std::optional<MessageFacts> snapshot = {};  ///< What it has installed since.
  };

  static ReturnedLog log_of(const ClusterChange& change, const ServerFacts& server);
  /// Counts the entries that the server has decided by now, and that `log` lacked.
  static LogIndex count_missed(const ClusterChange& change, const ServerFacts& server,
                               const ReturnedLog& log);
  void update_reach(const ClusterChange& change, const ServerFacts* leader);

  Epoch leader_;
  ServerSet unreached_ = 0;  ///< These are down, paused or cut off from the leader.
  ServerSet returning_ = 0;  ///< These are in reach again, but have not caught up.
  ServerSet returned_ = 0;   ///< These have caught up since the latest action.
  ServerSet stopped_ = 0;    ///< These were down, and so catch up even if they have missed nothing.
  LogIndex target_ = 0;      ///< What the leader had decided when the latest of them came back.
  std::map<ServerId, ReturnedLog> logs_;
};

}  // namespace paxoscope
