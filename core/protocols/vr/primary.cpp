#include "vr/primary.h"

#include <algorithm>
#include <utility>

namespace paxoscope::vr::detail {

void Primary::handle_request(ServerState& server, const Request& request) {
  const bool is_primary = server.is_primary();
  server.observer.report(RequestReceived{request, is_primary});
  if (!is_primary) return;
  // Each appended request may be the one that an early request waits for.
  bool has_appended = try_append(server, request);
  while (std::exchange(has_appended, false))
    for (const Request& early : std::exchange(early_requests_, {})) has_appended |= try_append(server, early);
}

bool Primary::try_append(ServerState& server, const Request& request) {
  const RequestOutcome outcome = check_request(request.origin, server, server.rules);
  server.observer.report(RequestChecked{server, request, outcome});
  if (outcome == RequestOutcome::hold) hold(request);
  if (outcome != RequestOutcome::append) return false;

  PAXO_ASSERT(server.is_primary());  // §4.1: only the primary assigns op-numbers.
  const Operation operation{server.view(), request.origin, request.value};
  server.edit_log().operations.append(operation);
  server.broadcast(Prepare{server.view(), server.op_number(), operation, server.commit_number()},
                   server.latest_write());
  server.send_prepare_ok();  // The primary counts towards the majority like any other replica.
  prepare_sent_at_ = server.now;
  announced_commit_ = server.commit_number();
  server.start_resend_timer();
  // In the paper, only an idle primary sends Commit.
  if (!server.rules.has(Optimization::heartbeat_message)) server.restart_heartbeat_timer();
  return true;
}

void Primary::hold(const Request& request) {
  for (const Request& early : early_requests_)
    if (early.origin == request.origin) return;
  if (early_requests_.size() < kMaxRequests) early_requests_.push_back(request);
}

void Primary::handle_prepare_ok(ServerState& server, ServerId from, const PrepareOk& ok) {
  const bool is_stale = !server.is_primary() || ok.view != server.view();
  server.observer.report(PrepareOkReceived{server, ok, is_stale});
  if (is_stale) return;

  const LogIndex before = prepared_by(from);
  prepared_[from - 1] = std::max(before, ok.number);
  const LogIndex by_majority = prepared_by_majority(prepared_, server);
  const bool commits = by_majority > server.commit_number();
  server.observer.report(PrepareOkCounted{server, from, before, prepared_by(from), by_majority, commits});
  if (!commits) return;

  server.commit_up_to(by_majority);
  // A majority has the operations on disk, so this Commit waits for no write.
  if (server.rules.has(Optimization::commit_notice)) send_commit(server, 0);
}

void Primary::send_commit(ServerState& server, uint64_t write) {
  const bool is_repeat = std::exchange(announced_commit_, server.commit_number()) == server.commit_number();
  server.broadcast(Commit{server.view(), server.commit_number(), is_repeat}, write);
}

void Primary::send_start_view(ServerState& server) {
  server.observer.report(StartViewSent{server});
  announced_commit_ = server.commit_number();
  server.broadcast(StartView{server.view(), server.commit_number(), server.log()}, server.latest_write());
}

void Primary::send_heartbeat(ServerState& server) {
  server.restart_heartbeat_timer();
  // Prepare waits for the primary's own write, so with a stalled disk nothing commits. The primary then falls
  // silent, and the backups replace it as if it had crashed (V3).
  const bool was_stalled = watchdog_.stalled();
  const bool is_stalled = watchdog_.check(server.heartbeat_ticks(), server.storage.state.written(),
                                          server.storage.state.durable());
  const bool is_withheld = is_stalled && server.rules.has(Switch::V3_disk);
  server.observer.report(HeartbeatDue{server, announced_commit_, was_stalled, is_stalled, is_withheld});
  if (is_withheld) return;
  if (!server.rules.has(Optimization::heartbeat_message)) return send_commit(server, server.view_write);
  server.broadcast(Heartbeat{server.view(), server.commit_number()}, server.view_write);
}

/// Repeats only the last Prepare. A backup that lacks more fetches the rest by state transfer.
void Primary::handle_resend_timeout(ServerState& server) {
  const LogIndex last = server.op_number();
  if (!server.is_primary() || server.commit_number() >= last) return;
  server.start_resend_timer();
  const Operation* operation = server.log().at(last);
  if (operation == nullptr || server.now < prepare_sent_at_ + server.config.resend_ticks) return;

  server.observer.report(PrepareResent{last});
  prepare_sent_at_ = server.now;
  const Prepare prepare{server.view(), last, *operation, server.commit_number()};
  for (const ServerId backup : servers_in(server.others()))
    if (prepared_by(backup) < last) server.send(backup, prepare, server.latest_write());
}

}  // namespace paxoscope::vr::detail
