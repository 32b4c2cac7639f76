// The relay: it passes on the proposals of servers that cannot reach the leader, and reports their outcomes
// (F9).
#pragma once

#include <algorithm>
#include <cstdint>
#include <utility>
#include <vector>

#include "base/hash_members.h"
#include "omnipaxos/relay/relay_rules.h"
#include "omnipaxos/relay/route.h"
#include "omnipaxos/sequence_paxos/server_state.h"

namespace paxoscope::omnipaxos::detail {

inline constexpr uint32_t kMaxReportedRuns = 1024;
/// A relay forgets a guest that has been silent for more than this many resend timeouts.
inline constexpr uint32_t kGuestPeriods = 8;

/// Serves its *guests*: the proposers whose Relay messages reach this server.
///
/// Invariant: it keeps no proposal and changes none. Whatever is lost on the way, or with the relay, the
/// proposer sends again by whichever path it then has.
template <class T, PaxosState State>
class Relayer {
 public:
  using Server = ServerState<T, State>;
  using Outbox = typename Server::Outbox;

  /// Returns whether this server, as the leader, must handle the Forward in the message.
  bool handle_relay(Server& server, ServerId from, const Relay<T>& relay, bool is_leader,
                    const Route& route) {
    const Forward<T>& forward = relay.forward;
    server.observer.report(RelayReceived{forward.proposer, forward.tag, forward.entries.size()});
    if (!admit_guest(server.config.pid, from, relay)) return false;

    const Ballot& promised = server.log.promised();
    const RelayInputs inputs{
        .is_leader = is_leader,
        .next_relay = route.next,
        .has_entries = !forward.entries.empty(),
        .knows_leader = server.phase != Phase::recover && promised.server != server.config.pid,
        .ballot = forward.tag,
        .promised = promised};
    const RelayOutcome outcome = check_relay(inputs, server.rules);
    server.observer.report(RelayHandled{forward.proposer, forward.entries.size(), inputs, outcome});
    if (outcome == RelayOutcome::pass_to_relay) pass_to_relay(server, from, relay, route.next);
    if (outcome == RelayOutcome::send_to_leader) {
      Forward<T> copy = forward;
      if (server.rules.is_disabled(Switch::F9_tag)) copy.tag = promised;
      server.template send<Forward<T>>(server.outbox, promised.server, std::move(copy));
    }
    return outcome == RelayOutcome::append_here && inputs.has_entries;
  }

  /// Passes a Report for another server one step back along its trail.
  static void pass_back(Server& server, Report report) {
    const auto next = static_cast<ServerId>(report.trail & kTrailMask);
    if (next == 0 || next > kMaxServerId || next == server.config.pid) return;
    report.trail >>= kTrailBits;
    server.template send<Report>(server.outbox, next, std::move(report));
  }

  /// A leader's refusal holds for every stop-sign of its ballot that adds members (C10). It is passed on once
  /// for each relayed stop-sign, so it cannot circle.
  void handle_rejected(Server& server, const Rejected& rejected) {
    if (rejected.promised != rejected.tag) return;
    for (Guest& guest : guests_) {
      if (!guest.stop_sign_ballot || guest.stop_sign_ballot != rejected.tag) continue;
      guest.stop_sign_ballot = {};
      server.template send<Rejected>(server.outbox, guest.neighbour, rejected);
      server.observer.report(RefusalRelayed{guest.proposer});
    }
  }

  void forget_silent_guests() {
    for (Guest& guest : guests_) ++guest.silent_periods;
    std::erase_if(guests_, [](const Guest& guest) { return guest.silent_periods > kGuestPeriods; });
  }

  /// Reports to each guest that has asked, or about whose proposals more is known.
  void collect(Server& server, Outbox& out) {
    if (!guests_.empty()) send_reports(server, out);
  }

  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(guests_)); }

 private:
  /// A trail lists the servers that a message has passed, one byte each, with the latest in the lowest.
  static constexpr uint32_t kTrailBits = 8;
  static constexpr uint64_t kTrailMask = 0xff;

  struct Guest {
    ServerId proposer = 0;
    uint32_t incarnation = 0;
    ServerId neighbour = 0;  ///< Reports go to this server first, and then along `trail`.
    uint64_t trail = 0;
    LogIndex known_index = 0;  ///< The guest knows which of its entries are decided up to here.
    uint32_t silent_periods = 0;
    bool has_asked = false;
    Ballot stop_sign_ballot;  ///< The ballot of its relayed stop-sign, until a leader refuses that.

    void add_to(Hasher& hasher) const {
      PAXO_HASH_MEMBERS(hasher, add(proposer, incarnation, neighbour, trail, known_index, silent_periods,
                                    has_asked, stop_sign_ballot));
    }
  };

  static bool is_on_trail(uint64_t trail, ServerId server) {
    for (; trail != 0; trail >>= kTrailBits)
      if ((trail & kTrailMask) == server) return true;
    return false;
  }

  /// Remembers how to reach the proposer. Returns false if the message has gone round in a circle, or comes
  /// from an earlier incarnation, whose futures no longer exist.
  bool admit_guest(ServerId self, ServerId from, const Relay<T>& relay) {
    const Forward<T>& forward = relay.forward;
    if (forward.proposer == 0 || forward.proposer > kMaxServerId) return false;
    if (forward.proposer == self || is_on_trail(relay.trail, self)) return false;
    const auto known = std::find_if(guests_.begin(), guests_.end(),
                                    [&](const Guest& guest) { return guest.proposer == forward.proposer; });
    Guest& guest = known != guests_.end() ? *known : guests_.emplace_back();
    if (forward.incarnation < guest.incarnation) return false;
    guest = {.proposer = forward.proposer,
             .incarnation = forward.incarnation,
             .neighbour = from,
             .trail = relay.trail,
             .known_index = relay.known,
             .has_asked = true,
             .stop_sign_ballot = forward.stop ? forward.tag : guest.stop_sign_ballot};
    return true;
  }

  static void pass_to_relay(Server& server, ServerId from, const Relay<T>& relay, ServerId next) {
    const bool leads_back = next == from || next == relay.forward.proposer || is_on_trail(relay.trail, next);
    if (relay.hops > 0 && !leads_back)
      server.template send<Relay<T>>(server.outbox, next, relay.forward, relay.known, relay.hops - 1,
                                     relay.trail << kTrailBits | from);
  }

  [[gnu::noinline]] void send_reports(Server& server, Outbox& out) {
    const ServerSet with_news = std::exchange(server.proposers_with_news, 0);
    for (Guest& guest : guests_)
      if (std::exchange(guest.has_asked, false) || contains(with_news, guest.proposer))
        send_report(server, guest, out);
  }

  static void send_report(Server& server, Guest& guest, Outbox& out) {
    const ReportInputs inputs{.log = server.log.summary(),
                              .promised = server.log.promised(),
                              .phase = server.phase,
                              .sync_decided = server.sync_decided};
    ReportedProgress progress = choose_reported_progress(inputs, server.rules);
    server.observer.report(ReportPrepared{guest.proposer, inputs});

    // The guest cancels what a Report with a ballot lacks, so that one must list the undecided entries too.
    std::vector<ShadowRun> runs =
        runs_of(server, guest, progress.synced_ballot ? server.log.length() : progress.decided);
    if (runs.size() > kMaxReportedRuns) {
      runs.resize(kMaxReportedRuns);
      progress = {std::min(progress.decided, runs.back().end() - 1), Ballot{}};
    }
    // If this Report is lost, the guest's next message lowers the index again.
    const LogIndex after = std::exchange(guest.known_index, std::max(guest.known_index, progress.decided));
    if (runs.empty() && !progress.synced_ballot) return;
    server.template send<Report>(out, guest.neighbour, guest.proposer, guest.incarnation, after,
                                 progress.decided, progress.synced_ballot,
                                 ShadowRuns{{}, Entries<ShadowRun>::copy_of(runs.begin(), runs.end())},
                                 guest.trail);
    server.observer.report(ReportSent{progress});
  }

  /// Returns the guest's shadow entries after its known index and up to `last`, from the snapshot and the
  /// log.
  static std::vector<ShadowRun> runs_of(const Server& server, const Guest& guest, LogIndex last) {
    std::vector<ShadowRun> runs;
    const auto add = [&](const ShadowRun& run) {
      if (run.start.proposer == guest.proposer && run.start.incarnation == guest.incarnation &&
          run.end() > guest.known_index + 1)
        runs.push_back(run);
    };
    const auto& storage = server.log.storage();
    if (storage.snapshot)
      for (const ShadowRun& run : storage.snapshot->proposers.records()) add(run);
    storage.attempts.each(std::max(guest.known_index, server.log.trimmed_to()) + 1, last + 1, add);
    return runs;
  }

  std::vector<Guest> guests_;
};

}  // namespace paxoscope::omnipaxos::detail
