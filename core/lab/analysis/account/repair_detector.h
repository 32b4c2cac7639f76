// Recognizes how a server that was down, cut off, new or behind gets the leader's log.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "analysis/account/cluster_change.h"

namespace paxoscope {

class RepairDetector {
 public:
  /// Call this after each event. `leader` is the highest epoch that has had a leader.
  void conclude(const ClusterChange& change, const Epoch& leader, Milestones& found);

 private:
  struct OpenRepair {
    RepairDetail detail;
    LogIndex target = 0;  ///< It ends when the server follows the leader, and has decided this far,
    LogIndex length = 0;  ///< and has the leader's entries up to here.
    // The server's log at the start, whether or not it knew what was decided.
    LogIndex settled = 0;                    ///< It had everything up to here.
    std::vector<uint64_t> rest = {};         ///< The identities of its entries after that.
    LogIndex compacted = 0;                  ///< As DiskFacts::gone, after the server's latest event.
    std::optional<MessageFacts> offer = {};  ///< The latest snapshot that has reached it.
    bool has_transfer = false;               ///< `detail.source` has sent it a transfer.
    LogIndex stored = 0;                     ///< The length of its log after its latest message.
    ServerSet suppliers = 0;                 ///< Those whose messages have made its log longer.
  };

  void open(const ClusterChange& change, ServerId id, RepairDetail::Occasion occasion,
            const ServerFacts& leader);
  void update_reach(const ClusterChange& change, const ServerFacts* leader, bool is_new_leader);
  void observe_newcomers(const ClusterChange& change, const ServerFacts& leader);
  void observe_messages(const ClusterChange& change, const ServerFacts& server, OpenRepair& repair) const;
  /// Compares the server's log with what it was at the start.
  static void count_entries(const ClusterChange& change, const ServerFacts& server, OpenRepair& repair);

  Epoch leader_;
  ServerSet unreached_ = 0;  ///< These are down, paused or cut off from the leader.
  ServerSet repaired_ = 0;   ///< These have caught up since the latest action.
  ServerSet stopped_ = 0;    ///< These were down, and so catch up even if they have missed nothing.
  std::map<ServerId, OpenRepair> open_;
};

}  // namespace paxoscope
