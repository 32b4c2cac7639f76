// The proposer's side of forwarding: it sends pending proposals to the leader, directly or through a relay.
#pragma once

#include <algorithm>
#include <cstdint>
#include <utility>
#include <vector>

#include "base/hash_members.h"
#include "omnipaxos/relay/route.h"
#include "omnipaxos/sequence_paxos/server_state.h"
#include "omnipaxos/shadow_log/forwarding_rules.h"

namespace paxoscope::omnipaxos::detail {

/// Sends each pending shadow entry to the leader of its ballot, again at each resend timeout, until it
/// appears in this server's log or is settled (P11). Behind a relay, the relay's reports settle it (F9).
///
/// Invariant: only the proposer gives a shadow entry its ballot. All copies of it therefore reach the same
/// leader, by whatever path, and that leader recognizes them as duplicates.
template <class T, PaxosState State>
class Forwarder {
 public:
  using Server = ServerState<T, State>;
  using Outbox = typename Server::Outbox;

  [[nodiscard]] const Route& route() const { return route_; }

  /// Returns whether the route has changed. What is pending is then sent again.
  bool set_route(Server& server, const Route& route) {
    if (route == route_) return false;
    route_ = route;
    server.submitted.rewind();
    must_ask_relay_ = true;
    server.observer.report(RouteChanged{route, server.shadow_log.unsettled()});
    return true;
  }

  void resend(Server& server, ServerRole role) {
    must_ask_relay_ = true;
    const bool has_relay = route_.next != 0;
    const bool may_use_relay = role == ServerRole::leader && server.config.relay_hops != 0;
    if (role == ServerRole::follower || (may_use_relay && has_relay)) server.submitted.rewind();
    if (may_use_relay) server.observer.report(CandidateResent{has_relay});
  }

  /// Sends the pending entries that have not been sent yet.
  [[gnu::noinline]] void collect(Server& server, Outbox& out) {
    const Destination destination = choose_destination(destination_inputs(server), server.rules);
    if (destination.ballot.server == 0 || destination.ballot.server == server.config.pid) return;
    if (server.phase == Phase::recover && !destination.is_relayed) return;
    // After a crash that lost the incarnation, other proposals would get the same counters.
    if (!server.log.is_incarnation_durable()) return;

    server.submitted.switch_to(destination.ballot);
    const bool must_ask = destination.is_relayed && std::exchange(must_ask_relay_, false);
    const bool has_new = server.submitted.next_counter != server.shadow_log.end_counter();
    const bool has_sent = has_new && send_pending(server, destination, out);
    // A Relay message without entries only asks what has become of the earlier ones.
    if (must_ask && !has_sent) send(server, destination, make_forward(server, destination, {}), out);
  }

  /// Rejected has two meanings. See its declaration.
  void handle_rejected(Server& server, const Rejected& rejected) {
    const bool refuses_stop_sign = rejected.promised == rejected.tag;
    server.observer.report(RejectedClassified{refuses_stop_sign});
    if (!refuses_stop_sign)
      server.shadow_log.on_rejected(rejected.tag, rejected.counter);
    else if (adds_members(server.shadow_log.waiting_stop(), server.log.values().members))
      server.shadow_log.on_stop_sign_refused(rejected.tag);
  }

  /// Requires a Report for this server.
  void handle_report(Server& server, const Report& report) {
    PAXO_ASSERT(report.proposer == server.config.pid);
    // A Report covers only the entries after an index. An entry that it lacks could lie in a gap before that.
    const bool is_usable =
        report.incarnation == server.shadow_log.incarnation() && report.after <= known_index(server);
    server.observer.report(OwnReportChecked{report.decided, is_usable});
    if (!is_usable) return;

    const uint64_t ended = server.shadow_log.ended();
    server.shadow_log.on_relay_report(report.runs, report.decided, report.synced);
    reported_index_ = std::max(reported_index_, report.decided);
    reported_ballot_ = std::max(reported_ballot_, report.synced);
    server.observer.report(
        OwnReportApplied{report.decided, report.synced, server.shadow_log.ended() - ended});
  }

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(route_, must_ask_relay_, reported_index_, reported_ballot_));
  }

 private:
  /// Entries with consecutive counters, which fit into one Forward.
  struct Run {
    uint64_t first_counter = 0;
    uint64_t previous_counter = 0;
    std::vector<T> entries = {};

    [[nodiscard]] uint64_t end_counter() const { return first_counter + entries.size(); }
  };

  DestinationInputs destination_inputs(const Server& server) const {
    return {.promised = server.log.promised(),
            .phase = server.phase,
            .route = route_,
            .reported_ballot = reported_ballot_};
  }

  /// Returns the index up to which this server knows which of its entries are decided.
  LogIndex known_index(const Server& server) const { return std::max(server.log.decided(), reported_index_); }

  /// Returns whether anything was sent.
  bool send_pending(Server& server, const Destination& destination, Outbox& out) {
    const size_t messages = out.size();
    Run run;
    const auto flush = [&] {
      if (!run.entries.empty()) send_run(server, destination, run, out);
      run.entries.clear();
    };
    const auto add = [&](uint64_t counter, uint64_t previous, const OwnShadowEntry<T>& own) {
      if (counter != run.end_counter() || previous != counter - 1 ||
          run.entries.size() >= kMaxEntriesPerMessage)
        flush();
      if (run.entries.empty()) {
        run.first_counter = counter;
        run.previous_counter = previous;
      }
      run.entries.push_back(own.entry);
      if (server.shadow_log.stop_at(counter)) flush();  // Only a message's last entry can be a stop-sign.
    };
    server.shadow_log.submit_pending(destination.ballot, server.submitted.next_counter, add);
    flush();
    server.submitted.next_counter = server.shadow_log.end_counter();
    return out.size() != messages;
  }

  void send_run(Server& server, const Destination& destination, const Run& run, Outbox& out) const {
    Forward<T> forward = make_forward(server, destination, run);
    server.observer.report(ForwardSent{destination_inputs(server),
                                       destination,
                                       run.first_counter,
                                       run.entries.size(),
                                       forward.entries[0],
                                       {forward.mark, server.shadow_log.first_unsettled_counter()}});
    send(server, destination, std::move(forward), out);
  }

  static Forward<T> make_forward(const Server& server, const Destination& destination, const Run& run) {
    const auto& shadow_log = server.shadow_log;
    return {.tag = destination.ballot,
            .proposer = server.config.pid,
            .incarnation = shadow_log.incarnation(),
            .counter = run.first_counter,
            .previous = run.previous_counter,
            .entries = Entries<T>::copy_of(run.entries.begin(), run.entries.end()),
            .stop = run.entries.empty() ? nullptr : shadow_log.stop_at(run.end_counter() - 1),
            .mark = shadow_log.low_water_mark(server.config.mark_step)};
  }

  void send(const Server& server, const Destination& destination, Forward<T>&& forward, Outbox& out) const {
    if (destination.is_relayed)
      server.template send<Relay<T>>(out, route_.next, std::move(forward), known_index(server),
                                     server.config.relay_hops - 1, uint64_t{0});
    else
      server.template send<Forward<T>>(out, destination.ballot.server, std::move(forward));
  }

  Route route_;
  bool must_ask_relay_ = false;
  LogIndex reported_index_ = 0;  ///< Relays have reported this server's decided entries up to here.
  Ballot reported_ballot_;       ///< The highest ballot whose sync they have reported as decided.
};

}  // namespace paxoscope::omnipaxos::detail
