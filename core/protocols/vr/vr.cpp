#include "vr/vr.h"

#include <optional>
#include <utility>
#include <variant>

#include "vr/backup.h"
#include "vr/snapshots.h"

namespace paxoscope::vr {

Vr::Vr(const Config& config, Storage storage) : server_(config, std::move(storage)), primary_(config) {
  const bool is_restart = server_.incarnation() != 1;
  if (is_restart && config.disks) {
    detail::restart_from_disk(server_);
    view_change_.restore_own_vote(server_);
  } else if (is_restart) {
    detail::RecoveryProtocol::start(server_);
  }
  server_.restart_view_change_timer();
  beat();
  if (is_restart || !config.leads_first) return;
  View own_view = 1;
  while (primary_of(own_view) != config.id) ++own_view;
  if (own_view != 1) start_view_change(own_view);
}

Result<void> Vr::compact(LogIndex index) {
  return detail::take_snapshot(server_, index == 0 ? server_.commit_number() : index);
}

// ---- Messages

void Vr::handle(const Message& message) {
  if (!admit(message)) return;
  const LogIndex previous_commit = server_.commit_number();
  timeout_adapter_.observe(server_, message.from, message.body);
  dispatch(message.from, message.body);
  proxy_.settle(server_, previous_commit);
}

/// Returns whether the message may reach its handler.
bool Vr::admit(const Message& message) {
  if (message.to != config().id || !contains(config().members, message.from)) return false;
  if (message.starts.size() != server_.incarnations.size()) return false;
  if (!config().disks && !recovery_.check_incarnations(server_, view_change_, message)) return false;

  const Body& body = message.body;
  if (status() != Status::recovering || std::holds_alternative<RecoveryAnswer>(body)) return true;
  const bool is_view_change =
      std::holds_alternative<StartViewChange>(body) || std::holds_alternative<DoViewChange>(body);
  server_.observer.report(detail::ReceivedWhileRecovering{message.from, is_view_change});
  return !detail::drops_while_recovering(is_view_change, server_.rules);
}

void Vr::dispatch(ServerId from, const Body& body) {
  // Normal operation (§4.1)
  if (const auto* request = std::get_if<Request>(&body)) return primary_.handle_request(server_, *request);
  if (const auto* prepare = std::get_if<Prepare>(&body))
    return detail::handle_prepare(server_, transfer_, from, *prepare);
  if (const auto* ok = std::get_if<PrepareOk>(&body)) return primary_.handle_prepare_ok(server_, from, *ok);
  if (const auto* commit = std::get_if<Commit>(&body))
    return detail::handle_commit(server_, transfer_, from, commit->view, commit->commit);
  if (const auto* heartbeat = std::get_if<Heartbeat>(&body))
    return detail::handle_commit(server_, transfer_, from, heartbeat->view, heartbeat->commit);

  // View change (§4.2)
  if (const auto* vote = std::get_if<StartViewChange>(&body))
    return handle_start_view_change(from, vote->view);
  if (const auto* message = std::get_if<DoViewChange>(&body)) return handle_do_view_change(from, *message);
  if (const auto* start = std::get_if<StartView>(&body)) return handle_start_view(*start);

  // Recovery (§4.3) and state transfer (§5.2)
  if (const auto* recovery = std::get_if<Recovery>(&body))
    return detail::RecoveryProtocol::handle_recovery(server_, from, *recovery);
  if (const auto* request = std::get_if<GetState>(&body))
    return detail::StateTransfer::handle_get_state(server_, from, *request);
  const auto* reply = std::get_if<RecoveryAnswer>(&body);
  std::optional<detail::NewView> start = reply != nullptr
                                             ? recovery_.handle_reply(server_, from, *reply)
                                             : transfer_.handle_new_state(server_, std::get<NewState>(body));
  if (start) enter_view(std::move(*start));
}

void Vr::take_outgoing(std::vector<Message>& out) {
  if (server_.rules.has_every_rule()) {
    PAXO_ASSERT(log().gone() <= values().commit && values().commit <= log().length());  // §4.1, §5.1
    // §4.2: the last normal view is the current one exactly while no view change is in progress.
    PAXO_ASSERT(status() == Status::changing ? values().last_normal < values().view
                                             : values().last_normal == values().view);
  }
  server_.flush(out);
}

// ---- Leaving and entering a view, which concerns several parts

void Vr::handle_start_view_change(ServerId from, View view) {
  server_.observer.report(detail::VoteReceived{view, server_.view()});
  if (view > server_.view()) start_view_change(view);
  view_change_.count_vote(server_, from, view);
}

void Vr::handle_do_view_change(ServerId from, const DoViewChange& message) {
  server_.observer.report(detail::LogReceived{message, server_.view()});
  if (server_.rules.has(Optimization::do_view_change_vote)) {
    handle_start_view_change(from, message.view);
  } else if (message.view > server_.view()) {
    start_view_change(message.view);
  }
  std::optional<detail::NewView> start = view_change_.collect_log(server_, from, message);
  if (!start) return;
  enter_view(std::move(*start));
  primary_.send_start_view(server_);
}

void Vr::handle_start_view(const StartView& start) {
  server_.observer.report(detail::StartViewReceived{server_, start});
  if (detail::accepts_start_view(start.view, server_, server_.rules)) enter_view(start);
}

void Vr::start_view_change(View view) {
  server_.observer.report(detail::ViewAbandoned{server_.view(), view});
  timeout_adapter_.leave_view(server_);
  primary_.leave_view();
  view_change_.start(server_, view);
}

void Vr::enter_view(detail::NewView start) {
  const LogIndex previous_commit = server_.commit_number();
  view_change_.enter_view(server_, std::move(start));
  primary_.enter_view(server_);
  recovery_.enter_view();
  // The new primary gets every request that is not known to be committed, and filters out the duplicates.
  proxy_.settle(server_, previous_commit);
  proxy_.resend_all(server_);
}

// ---- Time

void Vr::tick(uint32_t ticks) {
  server_.now += ticks;
  if (server_.now >= server_.view_change_at) {
    if (status() == Status::normal) timeout_adapter_.suspect(server_.view());
    change_view();
  } else if (status() == Status::normal) {
    server_.backoff.record_stability(ticks);
  }
  if (server_.now >= server_.heartbeat_at) beat();
  if (server_.now >= server_.resend_at) repair();
}

void Vr::change_view() {
  if (status() == Status::recovering) return;
  server_.observer.report(detail::ViewTimedOut{server_.view() + 1});
  start_view_change(server_.view() + 1);
}

void Vr::beat() {
  server_.heartbeat_at = detail::kNoDeadline;
  if (leads()) primary_.send_heartbeat(server_);
  if (status() == Status::changing) view_change_.send_vote(server_);
  if (status() == Status::recovering) detail::RecoveryProtocol::send_recovery(server_);
}

void Vr::repair() {
  server_.resend_at = detail::kNoDeadline;
  proxy_.handle_resend_timeout(server_);
  primary_.handle_resend_timeout(server_);
}

const char* Vr::next_timer() const {
  if (server_.view_change_at <= std::min(server_.heartbeat_at, server_.resend_at)) return "election";
  return server_.heartbeat_at <= server_.resend_at ? "heartbeat" : "resend";
}

}  // namespace paxoscope::vr
