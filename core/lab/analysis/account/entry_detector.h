// Follows entries and their futures from the proposal to whatever becomes of them.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "analysis/account/cluster_change.h"

namespace paxoscope {

/// It follows every entry of the user's or the script's, but of the background clients' only the first after
/// an action. A recording does not say whose an entry is, so there it follows those that come after an action
/// or a pause.
class EntryDetector {
 public:
  /// Call this after each event that may have changed something. `leader` is the highest epoch that has had a
  /// leader.
  void conclude(const ClusterChange& change, const Epoch& leader, Milestones& found, LogChanges& logs);

 private:
  struct HeldEntry {
    uint64_t identity = 0;
    EntryName name;
  };
  /// The undecided part of one server's log, as it was last seen.
  struct OpenLog {
    LogIndex decided = 0;
    uint64_t last_decided = 0;  ///< The identity of that entry, if it is known.
    LogIndex compacted = 0;
    uint64_t write = 0;  ///< ServerFacts::write
    std::map<LogIndex, HeldEntry> entries;
  };
  struct FollowedEntry {
    EntryName name;
    LogIndex index = 0;
    uint64_t identity = 0;
    bool is_routine = false;
    bool is_stuck = false;
    bool is_left_out = false;  ///< The latest leader did not have it when it took over.
    bool is_chosen = false;
    bool is_decided = false;
    ServerSet losers = 0;                ///< These have had it, and lost it.
    std::optional<Milestone> mark = {};  ///< Set if its low-water mark releases shadow entries.
  };

  struct Proposal {
    ServerId server = 0;
    Epoch leader;  ///< The latest one when it was made.
  };

  /// Returns whether the story follows this entry. It may be asked again about the same one.
  bool admits(const ClusterChange& change, const EntryName& name);
  void observe_prefix(const ClusterChange& change, const ServerFacts& server, LogChanges& logs);
  void observe_futures(const ClusterChange& change, Milestones& found);
  void observe_losses(const ClusterChange& change, const ServerFacts& server, Milestones& found,
                      LogChanges& logs);
  void observe_additions(const ClusterChange& change, const ServerFacts& server, Milestones& found,
                         LogChanges& logs);
  /// Returns false if there is nothing more to tell of the entry.
  bool observe_fate(const ClusterChange& change, FollowedEntry& entry, Milestones& found);
  void observe_mark(const ClusterChange& change, ServerId holder, FollowedEntry& entry, Milestones& found);
  void observe_obstacle(const ClusterChange& change, FollowedEntry& entry, Milestones& found);
  [[nodiscard]] static Milestone milestone_of(Stage stage, const FollowedEntry& entry, ServerId server,
                                              ServerSet servers);

  Epoch leader_;
  std::map<ServerId, OpenLog> logs_;
  std::vector<FollowedEntry> followed_;
  std::map<uint64_t, Proposal> proposals_;  ///< The open ones, by identity.
  std::map<ServerId, LowWaterMark> marks_;  ///< The highest that has been told, by proposer.
  bool awaits_client_ = true;  ///< No background client's entry has been followed since the latest action.
  // For a recording:
  std::vector<std::string> admitted_;  ///< The labels of the latest entries that are followed.
  std::string latest_label_;
  TimeUs latest_us_ = 0;  ///< When that entry first appeared.
};

}  // namespace paxoscope
