// Which logs a new leader had to choose from, and which one it continues.
#pragma once

#include <vector>

#include "analysis/facts/observed_run.h"
#include "analysis/subjects/milestone.h"

namespace paxoscope {

/// The two values by which a leader change compares a log.
struct ComparedLog {
  ServerId server = 0;
  Epoch epoch = {};
  LogIndex length = 0;
};

ComparedLog rank_of(const ServerFacts& server, LogOrder order);

/// Returns the ranks of the leader and of the servers whose support had reached it, the best first. The
/// leader comes before its equals. `before` has the facts just before `established`, a
/// Stage::leader_established, and `now` those at the run's current event.
///
/// The result is empty if the leader did not continue the best of those logs. That happens if a rule is
/// disabled, or if a relay carried some of the support. It is also empty if one of the logs has been
/// replaced, or is missing from a recording.
std::vector<ComparedLog> compared_logs(const Timeline& timeline, const SubjectCatalogue& catalogue,
                                       const ClusterFacts& before, const ClusterFacts& now,
                                       const Milestone& established);

}  // namespace paxoscope
