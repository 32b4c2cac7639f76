// How a replica returns after a crash: from its disk (V6), or by the recovery protocol (§4.3, V7).
#pragma once

#include <optional>

#include "base/hash_members.h"
#include "vr/server_state.h"
#include "vr/view_change.h"

namespace paxoscope::vr::detail {

/// Resumes in the view and the status that the replica had before its crash.
void restart_from_disk(ServerState& server);

/// Fetches the state of a replica without a disk from the others.
class RecoveryProtocol {
 public:
  static void start(ServerState& server);
  /// Step 1.
  static void send_recovery(ServerState& server);
  /// Step 2, at the other replicas.
  static void handle_recovery(ServerState& server, ServerId from, const Recovery& recovery);
  /// Step 3: returns the view to enter once the replies suffice.
  std::optional<NewView> handle_reply(ServerState& server, ServerId from, const RecoveryAnswer& reply);
  void enter_view() { replies_.clear(); }

  /// Learns of restarts from any message, and returns whether that message still counts.
  bool check_incarnations(ServerState& server, ViewChange& view_change, const Message& message);

  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(replies_)); }

 private:
  RecoveryReplies replies_;
};

}  // namespace paxoscope::vr::detail
