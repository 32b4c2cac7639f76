#include "vr/recovery.h"

#include <utility>

namespace paxoscope::vr::detail {

void restart_from_disk(ServerState& server) {
  const Values restored = values_after_restart(server.values(), server.rules);
  const LogIndex op_number = op_number_after_restart(server, server.rules);
  const bool is_changing = restored.view > restored.last_normal;
  server.observer.report(RestartedFromDisk{server, restored, op_number, is_changing});
  server.edit_values() = restored;
  if (op_number < server.op_number()) server.edit_log().operations.truncate(op_number);
  server.status = is_changing ? Status::changing : Status::normal;
  // The crash may have lost a PrepareOk that was waiting for the disk.
  if (!is_changing)
    server.send(server.primary_of(server.view()), PrepareOk{server.view(), server.op_number()},
                ServerState::kFirstWrite);
  server.start_resend_timer();
}

void RecoveryProtocol::start(ServerState& server) {
  server.observer.report(RecoveryStarted{server.incarnation()});
  server.status = Status::recovering;
}

void RecoveryProtocol::send_recovery(ServerState& server) {
  server.observer.report(RecoverySent{});
  server.restart_heartbeat_timer();
  server.broadcast(Recovery{server.incarnation()}, server.view_write);
}

void RecoveryProtocol::handle_recovery(ServerState& server, ServerId from, const Recovery& recovery) {
  server.observer.report(RecoveryReceived{server, recovery.nonce});
  if (server.status != Status::normal) return;
  const bool has_log = replies_with_log(server, server.rules);
  RecoveryAnswer reply{server.view(), recovery.nonce, has_log, server.commit_number(),
                       has_log ? server.log() : Log{}};
  server.send(from, std::move(reply), server.latest_write());
}

std::optional<NewView> RecoveryProtocol::handle_reply(ServerState& server, ServerId from,
                                                      const RecoveryAnswer& reply) {
  server.observer.report(RecoveryReplyReceived{server, reply});
  if (server.status != Status::recovering || !has_current_nonce(reply, server, server.rules))
    return std::nullopt;

  discard_from(replies_, from);
  replies_.push_back({from, reply});
  const Received<RecoveryAnswer>* chosen = choose_recovery_log(replies_, server, server.rules);
  server.observer.report(RecoveryRepliesCounted{server, replies_, chosen});
  if (chosen == nullptr) return std::nullopt;
  return NewView{chosen->message.view, chosen->message.commit, chosen->message.log};
}

/// A replica that restarts forgets its votes, and may then act against them. Nothing that it sent before may
/// count any longer. The paper lacks this rule, and can therefore lose a committed operation (V7).
bool RecoveryProtocol::check_incarnations(ServerState& server, ViewChange& view_change,
                                          const Message& message) {
  std::vector<uint32_t>& known = server.incarnations;
  const size_t sender = message.from - 1;
  if (message.starts[sender] < known[sender]) {
    server.observer.report(OldIncarnationHeard{message.starts[sender], known[sender]});
    if (server.rules.has(Switch::V7_starts)) return false;
  }
  for (ServerId id = 1; id <= kMaxServers; ++id) {
    if (message.starts[id - 1] <= known[id - 1]) continue;
    known[id - 1] = message.starts[id - 1];
    if (!contains(view_change.votes() | view_change.log_senders() | senders_of(replies_), id)) continue;
    server.observer.report(CountedReplicaRestarted{id});
    if (server.rules.is_disabled(Switch::V7_starts)) continue;
    view_change.forget(id);
    // Its Recovery reply is void too: it has forgotten that this replica restarted, and would again count
    // what this replica sent before its crash.
    discard_from(replies_, id);
  }
  return true;
}

}  // namespace paxoscope::vr::detail
