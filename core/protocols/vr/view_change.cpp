#include "vr/view_change.h"

#include <algorithm>
#include <utility>

namespace paxoscope::vr::detail {

void ViewChange::start(ServerState& server, View view) {
  PAXO_ASSERT(view > server.view());  // §4.2: the view-number only grows.
  server.observer.report(ViewChangeStarted{server, view});
  server.edit_values().view = view;
  // The last normal view must stay: it says how recent the log is, and choose_log() relies on that (V3).
  if (server.rules.is_disabled(Switch::V3_normal)) server.edit_values().last_normal = view;
  server.view_write = server.latest_write();
  server.status = Status::changing;
  server.restart_view_change_timer();
  votes_ = server_bit(server.config.id);
  has_sent_log_ = false;
  logs_.clear();
  send_vote(server);

  server.observer.report(OwnVoteCounted{server, votes_});
  if (has_vote_quorum(votes_, server) || server.rules.is_disabled(Switch::V3_wait)) send_log(server);
}

void ViewChange::send_vote(ServerState& server) {
  server.observer.report(VoteSent{server.view(), has_sent_log_});
  server.restart_heartbeat_timer();
  server.broadcast(StartViewChange{server.view()}, server.view_write);
  if (has_sent_log_) send_log(server);
}

void ViewChange::count_vote(ServerState& server, ServerId from, View view) {
  const bool is_stale = !server.is_changing_to(view);
  server.observer.report(VoteChecked{server, view, is_stale});
  if (is_stale) return;

  votes_ |= server_bit(from);
  const bool sends_log = has_vote_quorum(votes_, server) && !has_sent_log_;
  server.observer.report(VoteCounted{server, votes_, has_sent_log_, sends_log});
  if (sends_log) send_log(server);
}

void ViewChange::send_log(ServerState& server) {
  // §4.2: DoViewChange follows f StartViewChange messages from other replicas.
  PAXO_ASSERT(server.status == Status::changing);
  PAXO_ASSERT(has_sent_log_ || has_vote_quorum(votes_, server) || server.rules.is_disabled(Switch::V3_wait));
  has_sent_log_ = true;
  DoViewChange message{server.view(), server.last_normal_view(), server.commit_number(), server.log()};
  server.send(server.primary_of(server.view()), std::move(message), server.latest_write());
}

std::optional<NewView> ViewChange::collect_log(ServerState& server, ServerId from,
                                               const DoViewChange& message) {
  const bool is_stale =
      !server.is_changing_to(message.view) || server.primary_of(message.view) != server.config.id;
  server.observer.report(LogChecked{is_stale});
  if (is_stale) return std::nullopt;

  discard_from(logs_, from);
  logs_.push_back({from, message});
  const ServerSet senders = log_senders();
  const bool has_quorum = has_log_quorum(senders, server);
  server.observer.report(LogsCounted{server, senders, has_quorum});
  if (!has_quorum) return std::nullopt;

  const Received<DoViewChange>& chosen = choose_log(logs_, server.rules);
  const LogIndex commit = highest_commit_number(logs_);
  server.observer.report(LogChosen{logs_, chosen, commit});
  return NewView{server.view(), commit, chosen.message.log};
}

void ViewChange::enter_view(ServerState& server, NewView start) {
  // §8.1: a replica never returns to an earlier view.
  PAXO_ASSERT(start.view >= server.view() || !server.rules.has_every_rule());
  // The paper takes the message's commit-number. Ours never falls, because this replica may have heard of a
  // later one. Only a disabled rule can put it beyond the log.
  const LogIndex commit = std::min(std::max(start.commit, server.commit_number()), start.log.length());
  const bool acknowledges = acknowledges_log(start.commit, start.log.length(), server.rules);
  server.observer.report(ViewEntered{server, start, commit, acknowledges});

  // The replica's own snapshot covers only committed operations, so it is valid for the new log too.
  const LogIndex compacted = server.log().gone();
  if (compacted > start.log.gone() && compacted <= start.log.length()) {
    start.log.operations.trim(compacted);
    start.log.snapshot = server.log().snapshot;
  }
  // These go into one write, so that no crash leaves a log with another log's last normal view (V5).
  server.edit_log() = std::move(start.log);
  Values& values = server.edit_values();
  values.view = values.last_normal = start.view;
  values.commit = commit;
  server.view_write = server.latest_write();
  server.status = Status::normal;
  votes_ = 0;
  logs_.clear();

  if (acknowledges) server.send_prepare_ok();
  server.restart_view_change_timer();
  server.heartbeat_at = kNoDeadline;
  if (server.is_primary()) server.restart_heartbeat_timer();  // StartView serves as the first heartbeat.
  server.start_resend_timer();
}

void ViewChange::forget(ServerId id) {
  votes_ &= ~server_bit(id);
  discard_from(logs_, id);
}

}  // namespace paxoscope::vr::detail
