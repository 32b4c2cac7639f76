// What to try next when a story is at rest.
#pragma once

#include <string>
#include <vector>

#include "analysis/story/cluster_standing.h"
#include "analysis/story/phrases.h"

namespace paxoscope {

struct Suggestion {
  std::string title;
  std::string question;
  std::vector<Action> actions;  ///< Each is possible after the ones before it.
};

inline constexpr size_t kMaxSuggestions = 3;

/// Returns up to kMaxSuggestions, the repairs first. `write` is the command that a new proposal would have.
std::vector<Suggestion> suggest_actions(const Phrases& phrases, const ClusterFacts& facts,
                                        const ClusterStanding& standing, const std::string& write);

/// Returns the requests that are worth trying at the `running` servers of a protocol without a leader.
std::vector<Suggestion> leaderless_experiments(const Phrases& phrases, const World& world, ServerSet running,
                                               const std::string& write);

}  // namespace paxoscope
