// The leader's side of the shadow log: it appends its own and forwarded proposals (F1, F2).
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "base/hash_members.h"
#include "omnipaxos/sequence_paxos/server_state.h"
#include "omnipaxos/shadow_log/forwarding_rules.h"
#include "replica/codec.h"

namespace paxoscope::omnipaxos::detail {

/// Appends proposals for the leader of one ballot. Its caller persists the log.
///
/// Invariant: it appends only shadow entries of its own ballot, each at most once, and those of one proposer
/// in the order of their counters. No other leader appends them, so it need only remember what it appended
/// itself.
template <class T, PaxosState State>
class Sequencer {
 public:
  using Server = ServerState<T, State>;

  explicit Sequencer(const Ballot& ballot) : ballot_(ballot) {}

  /// Appends a new proposal of this server, after those that are pending. Returns its future.
  uint64_t append_own(Server& server, const T& entry) {
    auto& shadow_log = server.shadow_log;
    if (server.submitted.ballot != ballot_ || server.submitted.next_counter != shadow_log.end_counter()) {
      append_own_pending(server);
      if (server.log.is_stopped()) return shadow_log.add(entry);  // One of them was a stop-sign.
    }
    const ShadowLogEntry shadow_entry = own_shadow_entry(server, server.submitted.next_counter++);
    server.log.append(entry, shadow_entry, nullptr);
    server.observer.report(OwnProposalAppended{
        ballot_, server.log.length(), {shadow_entry.mark, shadow_log.first_unsettled_counter()}});
    return shadow_log.add(entry, ballot_, server.log.length());
  }

  [[gnu::noinline]] void append_own_pending(Server& server) {
    PAXO_ASSERT(server.phase == Phase::accept);
    auto& shadow_log = server.shadow_log;
    server.submitted.switch_to(ballot_);
    if (server.log.is_stopped()) return;

    const StopSignInputs stop = stop_sign_inputs(server, shadow_log.waiting_stop());
    server.observer.report(OwnStopSignChecked{stop});
    if (refuses_stop_sign(stop, server.rules)) shadow_log.on_stop_sign_refused(ballot_);

    const LogIndex length = server.log.length();
    shadow_log.submit_pending(
        ballot_, server.submitted.next_counter, [&](uint64_t counter, uint64_t, OwnShadowEntry<T>& own) {
          if (server.log.is_stopped()) return;
          server.log.append(own.entry, own_shadow_entry(server, counter), shadow_log.stop_at(counter));
          own.index = server.log.length();
        });
    server.submitted.next_counter = shadow_log.end_counter();
    if (server.log.length() != length)
      server.observer.report(
          PendingProposalsAppended{ballot_, server.log.length() - length, server.log.length()});
  }

  /// Returns whether any entry was appended.
  bool handle_forward(Server& server, ServerId from, const Forward<T>& forward) {
    PAXO_ASSERT(forward.tag <= ballot_);
    const ForwardInputs inputs{.ballot = forward.tag, .leader_ballot = ballot_, .phase = server.phase};
    const ForwardOutcome outcome = check_forward(inputs, server.rules);
    server.observer.report(ForwardChecked{forward.proposer, inputs, outcome});
    if (outcome == ForwardOutcome::old_ballot)
      server.template send<Rejected>(server.outbox, from, forward.tag, ballot_, forward.counter);
    if (outcome == ForwardOutcome::buffer && buffered_.size() < kMaxBufferedForwards)
      buffered_.push_back(forward);
    if (outcome != ForwardOutcome::append) return false;

    const LogIndex length = server.log.length();
    append_forwarded(server, forward, server_bit(from));
    const uint64_t appended = server.log.length() - length;
    if (appended == 0) return false;
    server.observer.report(ForwardAppended{forward.proposer, forward.tag, appended, server.log.length()});
    return true;
  }

  /// Appends what has arrived during the prepare phase, once the log has been adopted.
  void append_buffered(Server& server) {
    learn_incarnations(server);
    for (const Forward<T>& forward : buffered_) append_forwarded(server, forward, 0);
    buffered_.clear();
  }

  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(ballot_, streams_, buffered_)); }

 private:
  /// What this leader has appended for one proposer.
  struct Stream {
    ServerId proposer = 0;
    uint32_t incarnation = 0;  ///< The newest that is known.
    uint64_t last_counter = 0;

    void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(proposer, incarnation, last_counter)); }
  };

  ShadowLogEntry own_shadow_entry(const Server& server, uint64_t counter) const {
    return {server.config.pid, server.shadow_log.incarnation(), counter, ballot_,
            server.shadow_log.low_water_mark(server.config.mark_step)};
  }

  static StopSignInputs stop_sign_inputs(const Server& server, const StopSignRef& stop) {
    return {.adds_members = adds_members(stop, server.log.values().members),
            .is_log_trimmed = is_trimmed(server.log.storage().snapshot),
            .is_log_stopped = server.log.is_stopped()};
  }

  /// `sender` is the server that the message came from, or empty if it was buffered.
  void append_forwarded(Server& server, const Forward<T>& forward, ServerSet sender) {
    if (forward.proposer == 0 || forward.proposer > kMaxServerId) return;
    Stream& stream = stream_of(forward.proposer, forward.incarnation);
    // Counters start again after a restart, so the stream cannot tell whether such a message is a duplicate.
    const bool is_outdated = forward.incarnation < stream.incarnation;
    server.observer.report(IncarnationChecked{forward.incarnation, stream.incarnation, is_outdated});
    if (is_outdated && server.rules.has(Switch::F2_incarnation)) return;

    for (uint32_t i = 0; i < forward.entries.size(); ++i) {
      const ShadowLogEntry shadow_entry{forward.proposer, forward.incarnation, forward.counter + i,
                                        forward.tag, forward.mark};
      const StopSignRef stop = i + 1 == forward.entries.size() ? forward.stop : nullptr;
      const ForwardedEntryInputs inputs{
          .counter = shadow_entry.counter,
          .previous_counter = i == 0 ? forward.previous : shadow_entry.counter - 1,
          .last_counter = stream.last_counter,
          .is_duplicate = is_duplicate(server, stream, shadow_entry),
          .stop = stop_sign_inputs(server, stop)};
      const ForwardedEntryOutcome outcome = check_forwarded_entry(inputs, server.rules);
      server.observer.report(
          ForwardedEntryHandled{forward.entries[i], inputs, outcome, server.log.length() + 1});
      if (outcome == ForwardedEntryOutcome::duplicate) continue;
      if (outcome == ForwardedEntryOutcome::refuse_stop_sign)
        refuse_stop_sign(server, stream, inputs, sender);
      if (outcome != ForwardedEntryOutcome::append) return;

      server.log.append(forward.entries[i], shadow_entry, stop);
      server.shadow_log.on_appended({server.log.length(), 1, shadow_entry});
      stream.last_counter = std::max(stream.last_counter, shadow_entry.counter);
    }
  }

  /// A relay passes the refusal on, because the proposer may have no link to this server (F9).
  void refuse_stop_sign(Server& server, Stream& stream, const ForwardedEntryInputs& stop,
                        ServerSet sender) const {
    // The proposer's later entries must not wait for this one, even if the refusal never reaches it.
    if (stop.previous_counter <= stream.last_counter)
      stream.last_counter = std::max(stream.last_counter, stop.counter);
    for (const ServerId to :
         servers_in((server_bit(stream.proposer) | sender) & ~server_bit(server.config.pid)))
      server.template send<Rejected>(server.outbox, to, ballot_, ballot_, stop.counter);
  }

  /// Counters are appended in order, so a comparison suffices. Without that rule, the log must be searched.
  static bool is_duplicate(const Server& server, const Stream& stream, const ShadowLogEntry& entry) {
    return server.rules.has(Switch::F2_gap) ? entry.counter <= stream.last_counter : is_in_log(server, entry);
  }

  static bool is_in_log(const Server& server, const ShadowLogEntry& entry) {
    for (LogIndex index = server.log.trimmed_to() + 1; index <= server.log.length(); ++index) {
      const ShadowLogEntry other = server.log.storage().attempts.at(index);
      if (other.proposer == entry.proposer && other.incarnation == entry.incarnation &&
          other.counter == entry.counter && other.tag == entry.tag)
        return true;
    }
    return false;
  }

  /// The adopted log shows which proposers have restarted.
  void learn_incarnations(const Server& server) {
    const auto& storage = server.log.storage();
    if (storage.snapshot)
      for (const ProposerRow& row : storage.snapshot->proposers.rows())
        stream_of(row.proposer, row.incarnation);
    storage.attempts.each(server.log.trimmed_to() + 1, server.log.length() + 1, [&](const ShadowRun& run) {
      if (run.start.proposer != 0) stream_of(run.start.proposer, run.start.incarnation);
    });
  }

  /// Returns the proposer's stream, which starts again with each newer incarnation.
  Stream& stream_of(ServerId proposer, uint32_t incarnation) {
    for (Stream& stream : streams_) {
      if (stream.proposer != proposer) continue;
      if (incarnation > stream.incarnation) stream = {proposer, incarnation, 0};
      return stream;
    }
    streams_.push_back({proposer, incarnation, 0});
    return streams_.back();
  }

  Ballot ballot_;
  std::vector<Stream> streams_;
  std::vector<Forward<T>> buffered_;
};

}  // namespace paxoscope::omnipaxos::detail
