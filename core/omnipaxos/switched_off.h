// Mistakes on purpose: what Sequence Paxos does in place of a rule that is switched off.
#pragma once

#include <algorithm>
#include <optional>

#include "omnipaxos/sequence_paxos.h"

namespace paxoscope::omnipaxos {

/// Without F2.gap counters come in any order, so only the log knows a repeat.
template <class T, PaxosState State>
bool SequencePaxos<T, State>::stands_in_log(const Attempt& attempt) const {
  for (LogIndex i = storage_.log.trimmed_to() + 1; i <= storage_.log.length(); ++i) {
    const Attempt there = storage_.attempts.at(i);
    if (there.proposer == attempt.proposer && there.incarnation == attempt.incarnation &&
        there.counter == attempt.counter && there.tag == attempt.tag)
      return true;
  }
  return false;
}

/// Without P5.decided the decided index follows an AcceptSync, also backwards.
template <class T, PaxosState State>
void SequencePaxos<T, State>::take_decided_as_told(LogIndex decided) {
  edit().decided = std::max(std::min(decided, storage_.log.length()), storage_.log.trimmed_to());
}

/// Without F5.sync every AcceptSync cancels the attempts that it lacks; without F5.field each one with a decided index does.
template <class T, PaxosState State>
void SequencePaxos<T, State>::cancel_if_sync_is_trusted(const AcceptSync<T>& m) {
  const uint64_t before = proposer_.ended();
  if (!on(Switch::F5_sync) || (!on(Switch::F5_field) && m.decided > 0)) proposer_.sync_decided(m.ballot);
  const bool cancelled = proposer_.ended() != before;
  if (PAXO_STEP(lines_, "accept-sync.futures", on(Switch::F5_sync), cancelled, ""))
    (void)PAXO_STEP(lines_, "accept-sync.field", on(Switch::F5_field), cancelled, "{}", m.decided);
}

/// Without P7.own a leader counts its log in memory; without P7.own-ballot what is durable of an older ballot. Nothing: the rules hold.
template <class T, PaxosState State>
std::optional<LogIndex> SequencePaxos<T, State>::own_length_too_early() const {
  if (!on(Switch::P7_own)) return storage_.log.length();
  if (!on(Switch::P7_own_ballot) && !durable_in_ballot_) return std::min(durable_log_length_, storage_.log.length());
  return std::nullopt;
}

/// Without P7.clip a server decides whatever it is told; without P7.phase entries of an older ballot. Nothing: the rules hold.
template <class T, PaxosState State>
std::optional<LogIndex> SequencePaxos<T, State>::decidable_too_early() const {
  if (!on(Switch::P7_clip)) return learned_decided_;
  if (!on(Switch::P7_phase) && !durable_in_ballot_) return durable_log_length_;
  return std::nullopt;
}

/// Without F9.certain.
template <class T, PaxosState State>
void SequencePaxos<T, State>::report_accepted_as_decided(Report& report) const {
  report.decided = storage_.log.length();
  if (phase_ == Phase::accept) report.synced = values().promised;
}

}  // namespace paxoscope::omnipaxos
