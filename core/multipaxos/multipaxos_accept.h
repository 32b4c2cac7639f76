// Multi-Paxos: acceptors, the memory of the servers (S2, S4, M1). Part of multipaxos.h.
#pragma once

#include "multipaxos/multipaxos.h"

namespace paxoscope::multipaxos {

/// S2. An equal ballot is answered again: the first answer may be lost.
template <class T>
void MultiPaxos<T>::handle_prepare(ServerId from, const Prepare& prepare) {
  const Ballot before = values().promised;
  PAXO_LINE(lines_, "prepare.on", "{}, {}", prepare.ballot, prepare.from);
  if (PAXO_IF(lines_, "prepare.lower", prepare.ballot < before, "{} < {}", prepare.ballot, before))
    return send(from, Refused{prepare.ballot, before});
  PAXO_LINE(lines_, "prepare.promise", "{} → {}", before, prepare.ballot);
  if (prepare.ballot != before) {
    edit().promised = prepare.ballot;
    note(Rule::S2, "{s} promises ballot {0} for all slots: it will reject every lower ballot", {note_ballot("ballot", prepare.ballot)});
  }
  PAXO_LINE(lines_, "prepare.reply", "{}", prepare.ballot);
  send(from, Promise<T>{prepare.ballot, report(prepare.from, storage_.length())}, this_write());
}

/// M1: slots [from, to], decided or not. What was dropped is in the snapshot.
template <class T>
Report<T> MultiPaxos<T>::report(LogIndex from, LogIndex to) const {
  Report<T> report;
  const LogIndex gone = storage_.decided.trimmed_to();
  if (from > gone || on(Switch::M1_dropped)) report.decided = decided();
  PAXO_LINE(lines_, "report.on", "{}", from);
  if (PAXO_RULE(lines_, "report.compacted", on(Switch::M1_dropped), from <= gone, "{} ≤ {}", from, gone))
    report.snapshot = storage_.snapshot;
  report.from = std::max(from, gone + 1);
  PAXO_LINE(lines_, "report.slots", "{}\nlength {}", report.decided,
            report.from > to ? 0 : to + 1 - report.from);
  if (report.from > to) return report;
  if (to <= decided()) {
    report.slots = storage_.decided.slice(report.from, to + 1);
    return report;
  }
  std::vector<Slot<T>> slots;
  for (LogIndex slot = report.from; slot <= to; ++slot) {
    const Slot<T>* there = storage_.at(slot);
    slots.push_back(there == nullptr ? Slot<T>{} : *there);
  }
  report.slots = Entries<Slot<T>>::copy_of(slots.begin(), slots.end());
  return report;
}

/// S4. What stands in a decided slot is what every later ballot proposes there, so that it need not be written again.
template <class T>
void MultiPaxos<T>::handle_accept(ServerId from, const Accept<T>& accept) {
  const Ballot ballot = accept.entry.ballot, promised = values().promised;
  PAXO_LINE(lines_, "accept.on", "{}, {}, {}, {}", ballot, accept.slot, accept.entry.value, accept.decided);
  if (PAXO_IF(lines_, "accept.lower", ballot < promised, "{} < {}", ballot, promised))
    return send(from, Refused{ballot, promised});
  PAXO_LINE(lines_, "accept.learn", "");
  hear(ballot);
  believe(from, ballot, accept.decided);
  if (accept.slot > decided() + kWindow) return;
  PAXO_LINE(lines_, "accept.promise", "{} → {}", promised, ballot);
  if (ballot != promised) edit().promised = ballot;
  if (PAXO_IF(lines_, "accept.slot", accept.slot > decided(), "{} > {}", accept.slot, decided())) {
    const size_t at = accept.slot - decided() - 1;
    if (storage_.open.size() <= at) storage_.open.resize(at + 1);
    if (storage_.open[at].ballot != ballot) {
      dirty_ = true;
      storage_.open[at] = accept.entry;
      note(Rule::S4, "{s} accepts slot {0} in ballot {1}", {note_index("slot", accept.slot), note_ballot("ballot", ballot)});
    }
  }
  PAXO_LINE(lines_, "accept.persist", "");
  PAXO_LINE(lines_, "accept.reply", "{}, {}", ballot, accept.slot);
  send(from, Accepted{ballot, accept.slot}, this_write());
}

}  // namespace paxoscope::multipaxos
