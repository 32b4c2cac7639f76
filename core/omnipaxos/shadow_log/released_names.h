// The names that releases have offered for ShadowLog's members. Only programs use them.
#pragma once

#include <cstdint>
#include <utility>

#include "omnipaxos/log/proposer_table.h"
#include "omnipaxos/shadow_log/own_entries.h"

namespace paxoscope::omnipaxos {

template <class T>
class ShadowLog;

/// An empty base class of ShadowLog.
template <class T>
class ReleasedShadowLogNames {
 public:
  using Waiting = OwnShadowEntry<T>;

  void placed(const AttemptRun& run) { self().on_appended(run); }
  void cut(LogIndex length) { self().on_truncated(length); }
  void installed(const ProposerTable& table, const SwitchSet& switches) {
    with(switches, [&] { self().on_snapshot(table); });
  }
  void decided(const AttemptRun& run, const SwitchSet& switches) {
    with(switches, [&] { self().on_decided(run); });
  }
  void sync_decided(const Ballot& ballot) { self().on_sync_decided(ballot); }
  void reported(const AttemptRuns& runs, LogIndex decided_to, const Ballot& synced,
                const SwitchSet& switches) {
    with(switches, [&] { self().on_relay_report(runs, decided_to, synced); });
  }
  void configuration_sealed() { self().on_sealed(); }
  void retired() { self().on_retired(); }
  void rejected(const Ballot& tag, uint64_t counter, const SwitchSet& switches) {
    with(switches, [&] { self().on_rejected(tag, counter); });
  }
  void stop_refused(const Ballot& ballot) { self().on_stop_sign_refused(ballot); }
  template <class Visit>
  void offer(const Ballot& tag, uint64_t from_counter, Visit&& visit) {
    self().submit_pending(tag, from_counter, std::forward<Visit>(visit));
  }
  uint64_t mark() const { return self().settled_below(ShadowLog<T>::kMarkEvery); }
  uint64_t mark(uint32_t step) const { return self().settled_below(step); }

 private:
  ShadowLog<T>& self() { return static_cast<ShadowLog<T>&>(*this); }
  const ShadowLog<T>& self() const { return static_cast<const ShadowLog<T>&>(*this); }

  /// Applies `switches` for one call.
  template <class Call>
  void with(const SwitchSet& switches, Call&& call) {
    const SwitchSet own = self().switches();
    self().set_switches(switches);
    call();
    self().set_switches(own);
  }
};

}  // namespace paxoscope::omnipaxos
