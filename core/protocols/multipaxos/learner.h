// The learner: how the decided prefix of the log grows (M3, M4), and how a snapshot replaces it (M6).
#pragma once

#include <algorithm>
#include <cstdint>
#include <memory>
#include <utility>
#include <vector>

#include "base/hash_members.h"
#include "multipaxos/acceptor.h"
#include "multipaxos/requests.h"

namespace paxoscope::multipaxos::detail {

/// Decides the first undecided slot, permanently. `entry` must not refer to the storage.
template <class T>
void decide_next_slot(ServerState<T>& server, Requests<T>& requests, const Slot<T>& entry) {
  Storage<T>& storage = server.storage;
  server.has_open_write = true;
  storage.decided.append(entry);
  if (!storage.open.empty()) storage.open.erase(storage.open.begin());
  requests.finish(server, entry.origin);
}

/// Replaces the decided slots up to `last` by a snapshot.
template <class T>
Result<void> compact_log(ServerState<T>& server, LogIndex last) {
  Storage<T>& storage = server.storage;
  const LogIndex first = storage.decided.trimmed_to() + 1;
  if (last > server.decided()) return fail("a snapshot can cover only decided slots");
  if (last < first) return fail("nothing has been decided since the last snapshot");

  server.observer.report(SlotsCompacted{first, last});
  auto snapshot =
      storage.snapshot ? std::make_shared<Snapshot<T>>(*storage.snapshot) : std::make_shared<Snapshot<T>>();
  for (LogIndex slot = first; slot <= last; ++slot)
    StateOf<T>::apply(snapshot->state, slot, storage.decided.at(slot).value);
  snapshot->index = last;
  storage.snapshot = std::move(snapshot);
  storage.decided.trim(last);
  server.has_open_write = true;
  return {};
}

/// Learns from other servers what is decided. A leader does not: it announces its own entries as decided, so
/// it must not take an entry that a later ballot has put in their place.
template <class T>
class Learner {
 public:
  /// A Learnt ends with the entry that reaches kMaxBytes, because a fixed number of small entries would be
  /// less than a busy leader decides in a round trip. kMaxEntries applies to entries without a size.
  static constexpr bool kHasSizedEntries = requires(const T& entry) { entry.bytes().size(); };
  static constexpr size_t kMaxBytes = size_t{2} << 20;
  static constexpr LogIndex kMaxEntries = 256;

  /// Handles the decided index in a Heartbeat, an Accept or a Decide.
  void learn(ServerState<T>& server, Requests<T>& requests, ServerId leader, const Ballot& ballot,
             LogIndex leader_decided) {
    if (server.own.leads()) return;
    server.observer.report(DecisionHeard{ballot, leader_decided});
    const std::vector<Slot<T>>& open = server.storage.open;
    while (server.decided() < leader_decided && !open.empty() && open.front()) {
      const bool is_chosen = holds_chosen_entry(open.front().ballot, ballot, server.rules);
      server.observer.report(OwnEntryChecked{server.decided() + 1, open.front().ballot, ballot, is_chosen});
      if (!is_chosen) break;
      decide_next_slot(server, requests, Slot<T>(open.front()));
    }
    requests.finish_reads(server.decided());

    const bool may_fetch = server.now >= next_fetch_at_;
    const bool fetches = server.decided() < leader_decided && may_fetch;
    server.observer.report(LagChecked{leader, ballot, server.decided(), leader_decided, may_fetch, fetches});
    if (fetches) fetch(server, leader);
  }

  static void handle_learn(ServerState<T>& server, ServerId from, const Learn& learn) {
    const bool is_known = learn.from <= server.decided();
    server.observer.report(LearnChecked{learn.from, server.decided(), is_known});
    if (!is_known) return;
    server.send(from,
                Learnt<T>{report_log(server, learn.from, last_slot_to_send(server.storage, learn.from))});
  }

  void handle_learnt(ServerState<T>& server, Requests<T>& requests, ServerId from, const Learnt<T>& learnt) {
    server.observer.report(Received<Learnt<T>>{learnt});
    const LogIndex before = server.decided();
    adopt_decided(server, requests, learnt.report);
    // Waiting for the next heartbeat would limit a long catch-up to one Learnt per heartbeat.
    if (kHasSizedEntries && server.decided() != before && server.decided() < learnt.report.decided)
      fetch(server, from);
  }

  /// Takes the snapshot and the decided slots from a Promise or a Learnt.
  void adopt_decided(ServerState<T>& server, Requests<T>& requests, const Report<T>& report) {
    if (server.own.leads()) return;
    const LogIndex before = server.decided();
    const LogIndex snapshot_index = report.snapshot ? report.snapshot->index : 0;
    const bool installs = snapshot_index > before;
    server.observer.report(SnapshotChecked{snapshot_index, before, installs});
    if (installs) install_snapshot(server, report.snapshot);

    for (LogIndex slot = server.decided() + 1;
         slot <= report.decided && slot >= report.from && slot < report.from + report.slots.size(); ++slot)
      decide_next_slot(server, requests, report.slots[static_cast<uint32_t>(slot - report.from)]);
    server.observer.report(SlotsAdopted{before, server.decided()});
    if (server.decided() != before) next_fetch_at_ = server.now;  // There may be more.
    requests.finish_reads(server.decided());
  }

  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(next_fetch_at_)); }

 private:
  void fetch(ServerState<T>& server, ServerId from) {
    next_fetch_at_ = server.now + server.config.resend_ticks;
    server.send(from, Learn{server.decided() + 1});
  }

  static LogIndex last_slot_to_send(const Storage<T>& storage, LogIndex first) {
    const auto& decided = storage.decided;
    if constexpr (kHasSizedEntries) {
      // A snapshot goes alone, because the request is repeated for as long as its transfer takes.
      if (first <= decided.trimmed_to()) return decided.trimmed_to();
      LogIndex last = first - 1;
      for (size_t bytes = 0; last < decided.length() && bytes < kMaxBytes;)
        bytes += sizeof(Ballot) + sizeof(Origin) + decided.at(++last).value.bytes().size();
      return last;
    } else {
      return std::min(decided.length(), first + kMaxEntries - 1);
    }
  }

  static void install_snapshot(ServerState<T>& server, const std::shared_ptr<const Snapshot<T>>& snapshot) {
    std::vector<Slot<T>>& open = server.storage.open;
    const uint64_t covered = std::min<uint64_t>(open.size(), snapshot->index - server.decided());
    open.erase(open.begin(), open.begin() + static_cast<std::ptrdiff_t>(covered));
    while (!open.empty() && !open.back()) open.pop_back();
    server.storage.decided.reset_to(snapshot->index);
    server.storage.snapshot = snapshot;
    server.has_open_write = true;
  }

  uint64_t next_fetch_at_ = 0;  ///< It sends no further Learn before this time.
};

}  // namespace paxoscope::multipaxos::detail
