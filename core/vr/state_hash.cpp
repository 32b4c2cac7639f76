// Hashes a replica's volatile state, for the simulator and the model checker.
#include <algorithm>

#include "replica/codec.h"
#include "vr/vr.h"

namespace paxoscope::vr {
namespace detail {

/// Recorded runs contain these hashes, so the order of the fields is fixed, although it mixes the parts.
struct StateHash {
  static void add(Hasher& hasher, const ServerState& server, const ClientProxy& proxy, const Primary& primary,
                  const ViewChange& view_change, const RecoveryProtocol& recovery,
                  const StateTransfer& transfer) {
    HashWriter add_fields(hasher);
    add_fields(server.status, proxy.next_number_, primary.early_requests_, view_change.votes_,
               view_change.has_sent_log_, server.incarnations, server.has_open_write);
    const uint64_t next_request_at = std::max(transfer.next_request_at_, server.now);
    for (const uint64_t deadline :
         {server.view_change_at, server.heartbeat_at, server.resend_at, next_request_at})
      hasher.add(deadline - server.now);
    hasher.add(server.now - primary.prepare_sent_at_);
    server.backoff.add_to(hasher);
    for (const WaitingRequest& request : proxy.waiting_) {
      add_fields(request.number, request.value);
      hasher.add(server.now - request.sent_at);
    }
    for (const LogIndex op_number : primary.prepared_) hasher.add(op_number);
    for (const auto& [sender, message] : view_change.logs_) add_fields(sender, message);
    for (const auto& [sender, message] : recovery.replies_) add_fields(sender, message);
    for (const auto& [write, message] : server.outbox.waiting) {
      hasher.add(write - std::min(write, server.storage.state.durable()));
      add_fields(message);
    }
  }
};

}  // namespace detail

void Vr::add_to(Hasher& hasher) const {
  detail::StateHash::add(hasher, server_, proxy_, primary_, view_change_, recovery_, transfer_);
}

}  // namespace paxoscope::vr
