// The acceptor, whose whole state is on stable storage. Its promise never decreases, and a Promise or an
// Accepted leaves only once it is on disk.
#pragma once

#include <algorithm>
#include <vector>

#include "multipaxos/safety_rules.h"
#include "multipaxos/server_state.h"

namespace paxoscope::multipaxos::detail {

/// Returns the slots from `first` to `last`, decided or not, for a Promise or a Learnt (M1).
template <class T>
Report<T> report_log(ServerState<T>& server, LogIndex first, LogIndex last) {
  const Storage<T>& storage = server.storage;
  const LogIndex compacted_to = storage.decided.trimmed_to();
  const bool has_snapshot = reports_snapshot(first, compacted_to, server.rules);
  Report<T> report;
  report.from = std::max(first, compacted_to + 1);
  if (has_snapshot) report.snapshot = storage.snapshot;
  if (has_snapshot || report.from == first) report.decided = server.decided();
  server.observer.report(LogReported{first, last, compacted_to, report.decided});
  if (report.from > last) return report;

  if (last <= server.decided()) {
    report.slots = storage.decided.slice(report.from, last + 1);
    return report;
  }
  std::vector<Slot<T>> slots;
  for (LogIndex slot = report.from; slot <= last; ++slot) {
    const Slot<T>* entry = storage.at(slot);
    slots.push_back(entry == nullptr ? Slot<T>{} : *entry);
  }
  report.slots = Entries<Slot<T>>::copy_of(slots.begin(), slots.end());
  return report;
}

/// Phase 1b. Unlike the paper's acceptor, it promises an equal ballot again: the first Promise may be lost.
template <class T>
void handle_prepare(ServerState<T>& server, ServerId candidate, const Prepare& prepare) {
  const Ballot& promised = server.stable().promised;
  const bool is_rejected = is_below_promise(prepare.ballot, promised);
  server.observer.report(PrepareChecked{prepare, promised, is_rejected});
  if (is_rejected) return server.send(candidate, Refused{prepare.ballot, promised});

  if (prepare.ballot != promised) server.edit_stable().promised = prepare.ballot;
  server.send(candidate,
              Promise<T>{prepare.ballot, report_log(server, prepare.from, server.storage.length())},
              server.latest_write());
}

/// Phase 2b, first half: replies Refused to a ballot below the promise, and returns whether it did.
template <class T>
bool refuse_if_outdated(ServerState<T>& server, ServerId leader, const Accept<T>& accept) {
  const Ballot& promised = server.stable().promised;
  const bool is_rejected = is_below_promise(accept.entry.ballot, promised);
  server.observer.report(AcceptChecked<T>{accept, promised, is_rejected});
  if (is_rejected) server.send(leader, Refused{accept.entry.ballot, promised});
  return is_rejected;
}

/// Phase 2b, second half: stores an entry that was not refused. Unlike in the paper, that also promises its
/// ballot (S4).
template <class T>
void accept_entry(ServerState<T>& server, ServerId leader, const Accept<T>& accept) {
  const Ballot &ballot = accept.entry.ballot, &promised = server.stable().promised;
  PAXO_ASSERT(!is_below_promise(ballot, promised));
  const LogIndex decided = server.decided();
  // This bounds a Promise. The leader resends the Accept, and meanwhile the acceptor catches up.
  if (accept.slot > decided + kMaxOpenSlots) return;

  // Every later ballot proposes the same value in a decided slot, so that needs no write.
  std::vector<Slot<T>>& open = server.storage.open;
  if (accept.slot > decided + open.size()) open.resize(accept.slot - decided);
  const bool is_new = accept.slot > decided && open[accept.slot - decided - 1].ballot != ballot;
  server.observer.report(EntryAccepted{ballot, promised, accept.slot, decided, is_new});
  if (ballot != promised) server.edit_stable().promised = ballot;
  if (is_new) {
    open[accept.slot - decided - 1] = accept.entry;
    server.has_open_write = true;
  }
  server.send(leader, Accepted{ballot, accept.slot}, server.latest_write());
}

}  // namespace paxoscope::multipaxos::detail
