// The view change (§4.2): the replicas leave a view, and the next primary chooses the log to continue with.
#pragma once

#include <optional>

#include "base/hash_members.h"
#include "vr/server_state.h"

namespace paxoscope::vr::detail {

/// Counts StartViewChange messages ("votes") at every replica, and DoViewChange messages ("logs") at the new
/// primary. The steps are numbered as in §4.2.
class ViewChange {
 public:
  /// Step 1: leaves the current view for a higher one, and sends StartViewChange.
  void start(ServerState& server, View view);
  /// Step 2: sends DoViewChange once a majority has voted for the view.
  void count_vote(ServerState& server, ServerId from, View view);
  /// Step 3: returns the new view once its primary has enough logs to choose from.
  std::optional<NewView> collect_log(ServerState& server, ServerId from, const DoViewChange& message);
  /// Steps 3 and 5: installs the view's log, and returns to the normal status.
  void enter_view(ServerState& server, NewView start);
  /// Sends StartViewChange, and repeats DoViewChange if that has been sent.
  void send_vote(ServerState& server);

  void restore_own_vote(const ServerState& server) { votes_ = server_bit(server.config.id); }
  /// Discards a replica's vote and its log.
  void forget(ServerId id);
  ServerSet votes() const { return votes_; }
  ServerSet log_senders() const { return senders_of(logs_); }

  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(votes_, has_sent_log_, logs_)); }

 private:
  void send_log(ServerState& server);

  ServerSet votes_ = 0;
  bool has_sent_log_ = false;
  DoViewChanges logs_;
};

}  // namespace paxoscope::vr::detail
