#include "pbft/server.h"

#include <algorithm>
#include <utility>
#include <variant>

#include "base/address.h"
#include "base/hash_members.h"
#include "base/overloaded.h"
#include "pbft/normal_case_rules.h"
#include "pbft/state_transfer.h"
#include "pbft/view_change_rules.h"

namespace paxoscope::pbft {

Server::Server(const Start& start, Storage storage)
    : context_(start, std::move(storage)),
      backoff_(start.options.election_ticks),
      status_ticks_(start.options.resend_ticks) {
  status_timer_.start(status_ticks_);
  if (context_.storage().view != 0) {
    restart();
    return;
  }
  Storage& fresh = context_.edit();
  fresh.members = context_.cluster.members;
  fresh.quorum = context_.cluster.bounds.quorum;
  fresh.window = context_.cluster.window;
  fresh.view = fresh.entered = 1;
}

void Server::restart() {
  context_.observer.report(Restarted{storage()});
  if (!context_.has(Switch::Z3_durable)) {
    for (Slot& slot : context_.edit().slots) slot = {.index = slot.index, .committed = slot.committed};
    context_.edit().drop_empty_slots();
  }
  executor_.restore(context_, checkpoints_);
  agreement_.restore(context_);
  views_.restore(context_);
  queue_accepted_requests();
  update_view_timer(false);
  send_status(true);
}

void Server::handle(const Message& message) {
  const Position before = position();
  if (message.from != context_.id) checkpoints_.stabilize_if_alone(context_);
  std::visit(
      Overloaded{
          [&](const Status& status) { retransmitter_.handle(context_, status, views_, checkpoints_); },
          [&](const Request& request) { handle_request(request, is_client(message.from)); },
          [&](const PrePrepare& proposal) {
            agreement_.handle(context_, proposal);
            queue_accepted_requests();
          },
          [&](const Prepare& prepare) { agreement_.handle(context_, prepare); },
          [&](const Commit& commit) { agreement_.handle(context_, commit); },
          [](const Reply&) {},
          [&](const Checkpoint& checkpoint) { checkpoints_.handle(context_, checkpoint); },
          [&](const ViewChange& view_change) { views_.handle(context_, view_change); },
          [&](const NewView& new_view) { views_.handle(context_, new_view); },
          [&](const Transfer& transfer) { handle_transfer(context_, transfer, checkpoints_, executor_); },
      },
      message.body);
  react(before);
}

/// `is_from_client` is unauthenticated. It only keeps servers from relaying a request in circles.
void Server::handle_request(const Request& request, bool is_from_client) {
  const RequestOutcome outcome =
      check_request(context_.cluster, request, executor_.has_executed(request.command));
  const bool leads = context_.leads();
  const bool relays = is_from_client && !storage().is_changing_view() && !leads;
  context_.observer.report(RequestChecked{request, storage(), outcome, leads, relays});
  if (outcome == RequestOutcome::executed && is_from_client)
    executor_.repeat_reply(context_, request.command);
  if (outcome != RequestOutcome::queue) return;

  pending_.add(request);
  if (relays) context_.send_at_once(context_.cluster.primary(storage().view), request);
}

void Server::tick(uint32_t ticks) {
  const bool has_timed_out = view_timer_.advance(ticks);
  const bool is_status_due = status_timer_.advance(ticks);
  if (has_timed_out) time_out();
  if (!is_status_due) return;
  send_status(false);
  if (context_.cluster.quorum() > 1) return;
  const Position before = position();
  checkpoints_.stabilize_if_alone(context_);
  react(before);
}

void Server::fire_view_timer() {
  const bool is_waiting_for_quorum = storage().is_changing_view() && !view_timer_.is_running();
  context_.observer.report(ViewTimerFired{is_waiting_for_quorum, views_.count_asking(storage().view)});
  if (!is_waiting_for_quorum) time_out();
}

void Server::time_out() {
  const Position before = position();
  context_.observer.report(ViewTimedOut{storage(), pending_});
  views_.ask_for(context_, before.view + 1);
  react(before);
}

void Server::send_status(bool urgent) {
  status_timer_.start(status_ticks_);
  Retransmitter::send_status(context_, views_, urgent);
}

Server::Position Server::position() const {
  return {storage().view, storage().entered, storage().low_watermark(), storage().executed};
}

void Server::react(const Position& before) {
  const Storage& storage = context_.storage();
  const bool has_entered = storage.entered != before.entered;
  if (storage.view != before.view) {
    // The network's delay is unknown, so the timeout grows until a view lasts long enough to execute (Z9).
    context_.observer.report(TimeoutDoubled{});
    if (context_.has(Switch::Z9_double)) backoff_.double_timeout();
  }
  if (has_entered || storage.view != before.view) view_timer_.stop();
  if (has_entered) checkpoints_.adopt(context_, newest_checkpoint(storage.new_view.view_changes));

  // Executing can move the window, which admits further proposals, whose votes may be here already.
  bool has_new_request = false;
  bool must_resume = has_entered;
  Position seen = before;
  do {
    if (std::exchange(must_resume, false) || storage.low_watermark() != seen.low_watermark) {
      agreement_.resume(context_);
      queue_accepted_requests();
    }
    const LogIndex executed_earlier = seen.executed;
    seen = position();
    has_new_request = executor_.execute_committed(context_, checkpoints_) || has_new_request;
    if (storage.executed != executed_earlier)
      pending_.remove_if([&](const Command& request) { return executor_.has_executed(request); });
    // A primary that is lagging behind its own NewView cannot tell yet which requests that message lists.
    if (context_.leads() && storage.view_base <= storage.high_watermark())
      for (const Request& request : pending_.requests()) agreement_.propose(context_, request);
  } while (storage.low_watermark() != seen.low_watermark || storage.next_to_execute() != nullptr);

  if (has_entered) relay_pending_requests();
  if (has_new_request && !storage.is_changing_view()) backoff_.reset();
  update_view_timer(has_new_request);
}

void Server::queue_accepted_requests() {
  for (const Slot& slot : storage().slots) {
    const Request& request = slot.accepted.request;
    // A NewView's primary could have replaced a client's signature, and nobody would accept that copy again.
    if (slot.index > storage().executed && !slot.is_committed() && !is_null(request.command) &&
        !pending_.contains(request.command) && !executor_.has_executed(request.command) &&
        is_signed_by_client(request))
      pending_.add(request);
  }
}

/// The new primary may never have heard of a request for which this server is about to start its timer.
void Server::relay_pending_requests() {
  if (context_.leads()) return;
  const Entries<PrePrepare>& listed = storage().new_view.proposals;
  for (const Request& request : pending_.requests()) {
    const auto is_same = [&](const PrePrepare& proposal) {
      return proposal.request.command == request.command;
    };
    if (std::any_of(listed.begin(), listed.end(), is_same)) continue;
    context_.observer.report(RequestRelayed{request.command});
    context_.send_at_once(context_.cluster.primary(storage().view), request);
  }
}

void Server::update_view_timer(bool has_executed) {
  if (storage().is_changing_view()) {
    if (view_timer_.is_running()) return;
    const uint32_t asking = views_.count_asking(storage().view);
    context_.observer.report(ViewChangeTimerChecked{asking});
    if (!delays_view_change_timer(context_.cluster, asking)) view_timer_.start(backoff_.ticks());
    return;
  }
  if (context_.leads() || pending_.empty()) {
    timed_request_ = 0;
    return view_timer_.stop();
  }
  const bool is_timing_oldest = view_timer_.is_running() && timed_request_ == pending_.oldest();
  if (is_timing_oldest && !has_executed) return;
  const bool restarts = restarts_request_timer(context_.cluster, is_timing_oldest);
  context_.observer.report(
      RequestTimerChecked{pending_.requests().front().command, is_timing_oldest, restarts});
  if (!restarts) return;

  timed_request_ = pending_.oldest();
  view_timer_.start(backoff_.ticks());
}

void Server::add_to(Hasher& hasher) const {
  PAXO_HASH_MEMBERS(
      hasher,
      add(context_, agreement_, checkpoints_, views_, retransmitter_, pending_, view_timer_, status_timer_),
      add_clock(backoff_, timed_request_), skip(executor_, status_ticks_));
}

}  // namespace paxoscope::pbft
