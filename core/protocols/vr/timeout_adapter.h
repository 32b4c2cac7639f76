// Lengthens the view-change timeout while messages keep arriving late (V3). The paper leaves the timeout
// open, and safety does not depend on it.
#pragma once

#include <array>
#include <cstdint>

#include "base/hash_members.h"
#include "vr/server_state.h"

namespace paxoscope::vr::detail {

/// Tells the server's LateReplyBackoff which messages were late, and which views failed.
class TimeoutAdapter {
 public:
  void observe(ServerState& server, ServerId from, const Body& body);
  /// Records that the primary of `view` has fallen silent. If it is heard again, it was only late.
  void suspect(View view) { suspected_view_ = view; }
  void leave_view(ServerState& server);

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(view_began_at_, suspected_view_, newest_vote_, newest_log_));
  }

 private:
  bool observe_vote(ServerState& server, ServerId from, View view);
  bool is_from_suspect(const Body& body, const RuleSet& rules) const;

  uint64_t view_began_at_ = 0;  ///< When the change to the current view began at this replica.
  View suspected_view_ = 0;
  std::array<View, kMaxServers> newest_vote_{};  ///< At ID - 1: the view of its newest StartViewChange.
  std::array<View, kMaxServers> newest_log_{};   ///< At ID - 1: the view of its newest DoViewChange.
};

}  // namespace paxoscope::vr::detail
