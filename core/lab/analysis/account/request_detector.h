// Recognizes what clients see: results, timeouts and the ends of their retries.
#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "analysis/account/cluster_change.h"

namespace paxoscope {

/// It follows every request of the user's that has a result, but of the background clients' only the first
/// that times out after an action.
class RequestDetector {
 public:
  /// Call this after each event. Returns whether a client with a limited number of operations has stopped
  /// waiting after a timeout or a retry, before which the run was not at rest.
  bool conclude(const ClusterChange& change, Milestones& found);

 private:
  struct OpenOperation {
    ServerId server = 0;   ///< The latest attempt went there.
    LogIndex decided = 0;  ///< The highest index that any server had decided when it was first sent.
  };

  /// Returns the stage that `event` is told as, if any.
  std::optional<Stage> stage_of(const ClusterChange& change, const HistoryEvent& event, uint64_t request);

  std::map<uint64_t, OpenOperation> open_;  ///< By EntryName::request.
  LogIndex decided_ = 0;
  uint64_t followed_ = 0;       ///< The request whose timeout has been told, until it ends.
  bool awaits_timeout_ = true;  ///< No timeout has been told since the latest action.
};

}  // namespace paxoscope
