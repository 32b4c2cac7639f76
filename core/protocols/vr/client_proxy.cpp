#include "vr/client_proxy.h"

#include <algorithm>

namespace paxoscope::vr::detail {

Result<uint64_t> ClientProxy::propose(ServerState& server, const Command& operation) {
  if (waiting_.size() >= kMaxRequests)
    return fail("too many proposals are pending at this server; try again later");
  server.observer.report(OperationProposed{operation});
  waiting_.push_back({next_number_, operation});
  send_request(server, waiting_.back());
  return next_number_++;
}

void ClientProxy::send_request(ServerState& server, WaitingRequest& request) {
  request.sent_at = server.now;
  server.start_resend_timer();
  const bool has_primary = server.status == Status::normal;
  server.observer.report(RequestOffered{has_primary});
  if (!has_primary) return;
  // The incarnation number must be durable first, or the next start could give another request this name.
  const Origin name{server.config.id, server.incarnation(), request.number};
  server.send(server.primary_of(server.view()), Request{name, request.value}, ServerState::kFirstWrite);
}

void ClientProxy::handle_resend_timeout(ServerState& server) {
  const bool is_overdue =
      !waiting_.empty() && waiting_.front().sent_at + server.config.resend_ticks <= server.now;
  server.observer.report(ResendTimedOut{is_overdue ? waiting_.size() : 0});
  if (is_overdue) resend_all(server);
  if (!waiting_.empty()) server.start_resend_timer();
}

void ClientProxy::resend_all(ServerState& server) {
  for (WaitingRequest& request : waiting_) send_request(server, request);
}

void ClientProxy::settle(const ServerState& server, LogIndex previous_commit) {
  if (server.commit_number() <= previous_commit) return;
  const Log& log = server.log();
  if (previous_commit < log.gone()) settle_up_to(server, log.newest_of(server.config.id, log.gone()), 0);
  for (LogIndex index = std::max(previous_commit, log.gone()) + 1; index <= server.commit_number(); ++index)
    settle_up_to(server, log.at(index)->origin, index);
}

/// Requests commit in order, so `origin` also ends those before it. `op_number` is 0 if a snapshot covers it.
void ClientProxy::settle_up_to(const ServerState& server, const Origin& origin, LogIndex op_number) {
  if (origin.server != server.config.id || origin.incarnation != server.incarnation()) return;
  while (!waiting_.empty() && waiting_.front().number <= origin.number) {
    const uint64_t number = waiting_.front().number;
    if (number == origin.number && op_number != 0) {
      results_.push_back({.number = number,
                          .fate = Fate::decided,
                          .index = op_number,
                          .attempt = {origin.server, origin.incarnation, number}});
    } else {
      results_.push_back({.number = number, .reason = "its index was compacted into a snapshot"});
    }
    waiting_.erase(waiting_.begin());
  }
}

void ClientProxy::move_results_to(std::vector<News<Command>>& out) {
  for (const News<Command>& result : results_) out.push_back(result);
  results_.clear();
}

}  // namespace paxoscope::vr::detail
