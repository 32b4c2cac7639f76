// State transfer (§5.2): a replica that has fallen behind fetches the operations that it has missed.
#pragma once

#include <cstdint>
#include <optional>

#include "base/hash_members.h"
#include "vr/server_state.h"

namespace paxoscope::vr::detail {

/// Keeps at most one GetState outstanding within a resend timeout.
class StateTransfer {
 public:
  /// Asks `source`, which is active in `view`, for the operations that this replica lacks.
  void request(ServerState& server, ServerId source, View view);
  static void handle_get_state(ServerState& server, ServerId from, const GetState& request);
  /// Returns the view to enter if the operations are from a newer one, and otherwise appends them.
  std::optional<NewView> handle_new_state(ServerState& server, const NewState& state);

  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(next_request_at_, requested_after_)); }

 private:
  uint64_t next_request_at_ = 0;
  LogIndex requested_after_ = 0;  ///< The op-number in the latest GetState.
};

}  // namespace paxoscope::vr::detail
