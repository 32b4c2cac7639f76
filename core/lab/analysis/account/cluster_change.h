// What the detectors of milestones are given after each event. They know no protocol.
#pragma once

#include <vector>

#include "analysis/account/records.h"
#include "analysis/subjects/milestone.h"

namespace paxoscope {

/// One event, as a change of the whole cluster.
struct ClusterChange {
  const SubjectCatalogue& catalogue;
  const RunReplay& replay;  ///< It stands after the event.
  const FactsStep& step;
  const std::vector<ServerFacts>& servers;  ///< A server that is down keeps its last facts.

  [[nodiscard]] const ClusterFacts& facts() const { return replay.facts(); }
  /// Returns null unless the server is running or paused.
  [[nodiscard]] const ServerFacts* running(ServerId id) const;
  template <class Predicate>
  [[nodiscard]] ServerSet running_where(const Predicate& holds) const {
    ServerSet set = 0;
    for (const ServerFacts& server : servers)
      if (server.is_running && holds(server)) set |= server_bit(server.id);
    return set;
  }
  /// Returns whether a message from one of `senders` or to one of `receivers` is on its way to a server that
  /// can handle it, or a disk write is under way. Heartbeats do not count. Requires a simulation.
  [[nodiscard]] bool is_busy(ServerSet senders, ServerSet receivers) const;
  /// Returns whether the protocol lists the stage in one of its subjects.
  [[nodiscard]] bool has_stage(Stage stage) const;
  /// Returns the first index from `first` on at which the server's entry may be known.
  [[nodiscard]] LogIndex first_known(const ServerFacts& server, LogIndex first) const;
};

/// The same event, as a change of one server that is running after it.
struct ServerChange {
  const ClusterChange& cluster;
  const ServerFacts& before;
  const ServerFacts& after;
};

/// A term may be known without its leader, so only its number counts.
inline bool is_same_epoch(const Epoch& one, const Epoch& other) {
  return one.is_term ? one.number == other.number : one == other;
}

}  // namespace paxoscope
