// The paper's client-side proxy, which here runs in the replica that a client contacts.
#pragma once

#include <cstdint>
#include <vector>

#include "base/hash_members.h"
#include "base/result.h"
#include "replica/replica.h"
#include "vr/server_state.h"

namespace paxoscope::vr {

/// A request of this replica's that is not known to be committed.
struct WaitingRequest {
  uint64_t number = 0;
  Command value = {};
  uint64_t sent_at = 0;

  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(number, value, sent_at)); }
};

namespace detail {

/// Numbers the clients' operations, and sends each to the primary until it has committed.
class ClientProxy {
 public:
  /// Returns the request's number.
  Result<uint64_t> propose(ServerState& server, const Command& operation);
  void handle_resend_timeout(ServerState& server);
  void resend_all(ServerState& server);
  /// Ends the requests that have committed since the commit-number was `previous_commit`. Repeating a call
  /// changes nothing.
  void settle(const ServerState& server, LogIndex previous_commit);
  void move_results_to(std::vector<News<Command>>& out);

  const std::vector<WaitingRequest>& waiting() const { return waiting_; }

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(next_number_, waiting_), skip(results_));
  }

 private:
  static void send_request(ServerState& server, WaitingRequest& request);
  void settle_up_to(const ServerState& server, const Origin& origin, LogIndex op_number);

  uint64_t next_number_ = 1;
  std::vector<WaitingRequest> waiting_;  ///< In the order of their numbers.
  std::vector<News<Command>> results_;
};

}  // namespace detail
}  // namespace paxoscope::vr
