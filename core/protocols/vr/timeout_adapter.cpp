#include "vr/timeout_adapter.h"

#include <algorithm>
#include <utility>
#include <variant>

namespace paxoscope::vr::detail {

namespace {

/// Returns whether the replica has given up `view` without entering it.
bool has_failed(View view, const ReplicaState& own) {
  return view < own.view() && view > own.last_normal_view();
}

/// Raises `newest` to `view`, and returns whether that changed it.
bool raise_to(View& newest, View view) {
  return view > std::exchange(newest, std::max(newest, view));
}

}  // namespace

/// A message is late if it is the first of its kind for a view that has failed here. Retransmissions do not
/// count, because a replica without a quorum receives them too.
void TimeoutAdapter::observe(ServerState& server, ServerId from, const Body& body) {
  bool is_late = false;
  if (const auto* vote = std::get_if<StartViewChange>(&body))
    is_late = observe_vote(server, from, vote->view);
  if (const auto* log = std::get_if<DoViewChange>(&body))
    is_late = raise_to(newest_log_[from - 1], log->view) && has_failed(log->view, server);
  if (const auto* start = std::get_if<StartView>(&body)) is_late = has_failed(start->view, server);
  if (is_from_suspect(body, server.rules)) {
    is_late = true;
    suspected_view_ = 0;
  }
  if (is_late) server.backoff.record_late_reply();
}

/// Returns whether the vote is late.
///
/// With one slow link, only its receiver sees late votes, and the others keep ending views too early. Once it
/// has lengthened its own timeout, it therefore answers a late vote by repeating its own vote for that view.
/// This arrives after its votes for newer views, which tells the others that it was late too.
bool TimeoutAdapter::observe_vote(ServerState& server, ServerId from, View view) {
  const bool is_overtaken = view < newest_vote_[from - 1];
  const bool is_first = raise_to(newest_vote_[from - 1], view);
  if (!has_failed(view, server)) return false;
  if (is_first && server.backoff.factor() > 1) {
    server.observer.report(LateVoteRepeated{view});
    server.broadcast(StartViewChange{view}, server.view_write);
  }
  return is_first || is_overtaken;
}

bool TimeoutAdapter::is_from_suspect(const Body& body, const RuleSet& rules) const {
  const auto matches = [&](const auto* message) {
    return message != nullptr && message->view == suspected_view_;
  };
  if (rules.has(Optimization::heartbeat_message)) return matches(std::get_if<Heartbeat>(&body));
  return matches(std::get_if<Commit>(&body)) || matches(std::get_if<Prepare>(&body));
}

void TimeoutAdapter::leave_view(ServerState& server) {
  const uint64_t lasted = server.now - std::exchange(view_began_at_, server.now);
  server.backoff.interrupt_stability();
  // A view that ends long before the timeout says nothing about it: another replica has ended the view, or
  // this one is catching up.
  if (2 * lasted < server.backoff.timeout_ticks()) return;
  const bool doubles = server.backoff.record_failure(server.rules.has(Switch::V3_backoff));
  if (doubles) server.observer.report(TimeoutDoubled{server.backoff.factor()});
}

}  // namespace paxoscope::vr::detail
