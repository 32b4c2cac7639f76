// The shadow log under the names that releases have offered. Read shadow_log/shadow_log.h instead.
#pragma once

#include <cstdint>
#include <utility>

#include "omnipaxos/shadow_log/shadow_log.h"

namespace paxoscope::omnipaxos {

/// Adds only other names for ShadowLog's members.
template <class T>
class Proposer : public ShadowLog<T> {
 public:
  using Waiting = OwnShadowEntry<T>;

  Proposer(ServerId pid, uint32_t incarnation, bool resubmit, bool report)
      : ShadowLog<T>(pid, incarnation, resubmit, report) {}

  void placed(const AttemptRun& run) { this->on_appended(run); }
  void cut(LogIndex length) { this->on_truncated(length); }
  void installed(const ProposerTable& table, const SwitchSet& switches) {
    with(switches, [&] { this->on_snapshot(table); });
  }
  void decided(const AttemptRun& run, const SwitchSet& switches) {
    with(switches, [&] { this->on_decided(run); });
  }
  void sync_decided(const Ballot& ballot) { this->on_sync_decided(ballot); }
  void reported(const AttemptRuns& runs, LogIndex decided_to, const Ballot& synced,
                const SwitchSet& switches) {
    with(switches, [&] { this->on_relay_report(runs, decided_to, synced); });
  }
  void configuration_sealed() { this->on_sealed(); }
  void retired() { this->on_retired(); }
  void rejected(const Ballot& tag, uint64_t counter, const SwitchSet& switches) {
    with(switches, [&] { this->on_rejected(tag, counter); });
  }
  void stop_refused(const Ballot& ballot) { this->on_stop_sign_refused(ballot); }
  template <class Visit>
  void offer(const Ballot& tag, uint64_t from_counter, Visit&& visit) {
    this->submit_pending(tag, from_counter, std::forward<Visit>(visit));
  }
  uint64_t mark() const { return this->settled_below(this->kMarkEvery); }
  uint64_t mark(uint32_t step) const { return this->settled_below(step); }

 private:
  /// Applies `switches` for one call.
  template <class Call>
  void with(const SwitchSet& switches, Call&& call) {
    const SwitchSet own = this->switches();
    this->set_switches(switches);
    call();
    this->set_switches(own);
  }
};

}  // namespace paxoscope::omnipaxos
