#include "vr/state_transfer.h"

#include <algorithm>
#include <utility>

namespace paxoscope::vr::detail {

void StateTransfer::request(ServerState& server, ServerId source, View view) {
  const LogIndex after = transfer_start(view, server, server.rules);
  const bool sends_request = server.now >= next_request_at_;
  server.observer.report(StateNeeded{server, view, sends_request});
  // Unlike the paper's replica, this one keeps its view and its log until NewState arrives. A view change in
  // between would otherwise take an incomplete log for the newer view's (V8).
  if (server.rules.is_disabled(Switch::V8_together) && is_newer_than_log(view, server)) {
    server.edit_values().view = server.edit_values().last_normal = view;
    server.status = Status::normal;
  }
  if (!sends_request) return;
  next_request_at_ = server.now + server.config.resend_ticks;
  requested_after_ = after;
  server.send(source, GetState{view, after}, 0);
}

void StateTransfer::handle_get_state(ServerState& server, ServerId from, const GetState& request) {
  const bool can_answer = server.is_normal_in(request.view) && request.after <= server.op_number();
  server.observer.report(GetStateReceived{request, can_answer});
  if (!can_answer) return;

  const Log& log = server.log();
  const LogIndex after = std::max(request.after, log.gone());
  NewState state{
      request.view, after, server.commit_number(), log.operations.slice(after + 1, log.length() + 1), {}};
  if (request.after < log.gone()) state.snapshot = log.snapshot;
  server.observer.report(NewStateSent{state, server.op_number()});
  server.send(from, std::move(state), server.latest_write());
}

std::optional<NewView> StateTransfer::handle_new_state(ServerState& server, const NewState& state) {
  const bool is_accepted = accepts_new_state(state.view, server);
  server.observer.report(NewStateReceived{server, state, is_accepted});
  if (!is_accepted) return std::nullopt;
  // A copy of an earlier answer must not release another request, whose answer would release the next.
  if (state.after >= requested_after_) next_request_at_ = server.now;

  MergedLog merged = merge_logs(state, server);
  server.observer.report(LogsMerged{server, state, merged});
  if (merged.has_gap) return std::nullopt;
  if (is_newer_than_log(state.view, server)) return NewView{state.view, state.commit, std::move(merged.log)};

  server.edit_log() = std::move(merged.log);
  if (acknowledges_log(state.commit, server.op_number(), server.rules)) server.send_prepare_ok();
  server.commit_up_to(state.commit);
  return std::nullopt;
}

}  // namespace paxoscope::vr::detail
