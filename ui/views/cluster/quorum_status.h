// Whether a server really reaches a quorum, and whether it believes so.
#pragma once

#include <optional>
#include <string>

#include "ui/kit/view.h"

namespace paxoscope::ui {

struct QuorumStatus {
  std::optional<bool> fact;    ///< Nothing if the frame does not show the facts, or the server is no member.
  std::optional<bool> belief;  ///< Nothing unless the server counts whom it hears.

  /// Returns whether the belief needs a mark of its own.
  [[nodiscard]] bool shows_belief() const { return belief && belief != fact; }
};

QuorumStatus quorum_status(const Frame& frame, const ServerView& server);
/// Returns ", reaches 2 servers, which is not a quorum", or "" if there is no such fact.
std::string quorum_fact_text(const Frame& frame, const ServerView& server);
/// Returns ", believes it is quorum-connected (it counted 5 of 5 servers 40 ms ago)", or "" without a belief.
std::string quorum_belief_text(const ServerView& server);

}  // namespace paxoscope::ui
