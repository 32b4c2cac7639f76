// Follows changes of the membership.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "analysis/account/cluster_change.h"

namespace paxoscope {

class MembershipDetector {
 public:
  /// Call this for each server that an event has changed, and then conclude().
  void observe(const ServerChange& change, Milestones& found);
  void conclude(const ClusterChange& change, Milestones& found);

  [[nodiscard]] bool has_had_change() const { return newest_.id > 1 || retracted_ != 0; }

 private:
  void observe_join(const ServerChange& change, Milestone& joined);
  void observe_request(const ClusterChange& change, Milestones& found);
  void observe_latecomers(const ClusterChange& change, Milestones& found);
  static void observe_spare(const ClusterChange& change, Milestones& found);
  void observe_spread(const ClusterChange& change, Milestones& found);

  Configuration newest_ = {};  ///< The newest one in any log. Its ID is 0 before the first call.
  LogIndex change_index_ = 0;  ///< Where the latest change was appended, until that index is chosen.
  uint64_t change_identity_ = 0;
  ConfigurationId retracted_ = 0;  ///< The newest one that a later leader has lacked.
  bool awaits_commit_ = false;
  ServerSet joined_ = 0;                                  ///< These have fetched the log for `newest_`.
  std::map<ServerId, std::vector<CatchUpPiece>> pieces_;  ///< As each joining server last had them.
  ServerSet concerned_ = 0;  ///< The members before and after the latest change, until it has spread.
  ServerId herald_ = 0;      ///< The first server that had that change.
  ServerSet distant_ = 0;    ///< The earlier members that it could not reach then, until they hear of it.
  ServerSet unheard_ = 0;    ///< Nobody who knew of it could reach these.
  ServerSet learned_ = 0;    ///< Those of both that have heard of it since.
  std::map<ServerId, ServerId> informants_;  ///< Who knew of it, and has last sent each a message.
  /// A change that no future stands for exists only in the memory of this leader, until it is in a log.
  ServerId requested_at_ = 0;
  ServerSet requested_ = 0;
};

}  // namespace paxoscope
