// What a leader sends to a follower: AppendEntries, Heartbeat and InstallSnapshot.
#pragma once

#include <algorithm>
#include <cstdint>
#include <utility>

#include "raft/server/leader_state.h"
#include "storage/burst.h"

namespace paxoscope::raft::detail {

/// Turns what a leader owes its followers into messages. It has no state of its own.
template <class Server>
class Replicator {
 public:
  using T = typename Server::Entry;

  explicit Replicator(Server& server) : server_(server) {}

  /// Sends the follower's next entries, or else the heartbeat or the news of a commit that is due.
  void send_what_is_due(Progress<T>& follower, bool is_heartbeat_due) {
    PAXO_ASSERT(follower.match < follower.next && follower.next - 1 <= server_.log.length());
    const bool serves_as_heartbeat = is_heartbeat_due && !uses(Optimization::heartbeat_message);
    if (serves_as_heartbeat) server_.observer.report(FollowerDueHeartbeat{follower.id});
    if (serves_as_heartbeat || (is_heartbeat_due && !uses(Optimization::pipelining)))
      retry_if_unanswered(follower);

    const size_t queued = server_.outbox.at_once.size();
    if (!follower.paused && follower.mode != Mode::snapshot) send_entries(follower);
    if (!follower.paused && follower.mode == Mode::snapshot) send_snapshot_part(follower);
    if (server_.outbox.at_once.size() != queued) return;
    if (serves_as_heartbeat)
      send_no_entries(follower, follower.next - 1);
    else if (!follower.paused && uses(Optimization::commit_notice))
      announce_commit(follower);
  }

  void send_entries(Progress<T>& follower) {
    if (uses(Optimization::pipelining))
      send_window(follower);
    else
      send_from_next_index(follower);
  }

  /// The term of a compacted entry is no longer known, so the message then follows the snapshot's last entry.
  void send_no_entries(Progress<T>& follower, LogIndex prev_index) {
    prev_index = std::max(prev_index, server_.log.snapshot_index());
    send_append_entries(follower, prev_index, prev_index);
  }

  /// The reply confirms the round (R12), and shows whether the entries that were sent before have arrived
  /// (R15).
  void send_heartbeat(Progress<T>& follower) {
    if (follower.heartbeat_round == 0) {
      follower.heartbeat_round = server_.rounds.newest();
      follower.next_at_heartbeat = follower.next;
    }
    follower.next_at_newest_heartbeat = follower.next;
    send_commit_index(follower, round_field(), true);
  }

 private:
  [[nodiscard]] bool uses(Optimization which) const { return server_.uses(which); }
  /// The paper writes an entry first, and then sends it.
  [[nodiscard]] LogIndex sendable_length() const {
    return uses(Optimization::parallel_write) ? server_.log.length() : own_match_index(server_);
  }
  [[nodiscard]] uint64_t round_field() const {
    const uint64_t round = server_.rounds.newest();
    return server_.config.reads == ReadPath::lease ? RoundField::requesting_promise(round).bits() : round;
  }

  /// Figure 2: sends the entries from nextIndex on, if one is new or a retry is due. Only a reply moves
  /// nextIndex.
  void send_from_next_index(Progress<T>& follower) {
    const LogIndex previous = follower.next - 1;
    const bool sends_none = follower.mode == Mode::probe && server_.config.empty_probes;
    const LogIndex last = std::clamp(sendable_length(), previous,
                                     previous + (sends_none ? 0 : server_.config.max_message_entries));
    if (!std::exchange(follower.retry_due, false) && last <= std::max(previous, follower.sent_to)) return;
    if (start_snapshot_if_compacted(follower)) return;
    send_append_entries(follower, previous, last);
    follower.sent_to = last;
  }

  /// Sends as much as the window allows, without waiting for replies. Until the logs are known to match, it
  /// sends only one message, the probe (R15). After a full burst, it waits for the next reply.
  void send_window(Progress<T>& follower) {
    const LogIndex length = sendable_length();
    const LogIndex window_end =
        follower.match + std::min<LogIndex>(follower.window, server_.config.window_entries);
    const bool is_probe = follower.mode == Mode::probe;
    const LogIndex limit = is_probe ? length : std::min(length, window_end);
    if (!is_probe && follower.next > limit) return;
    const bool is_compacted = follower.next <= server_.log.snapshot_index();
    const LogIndex burst_end =
        is_compacted ? limit : last_of_burst(server_.log.storage().log, follower.next - 1, limit);
    do {
      if (start_snapshot_if_compacted(follower)) return;
      const LogIndex previous = follower.next - 1;
      const LogIndex count =
          std::clamp<LogIndex>(window_end - previous, 1, server_.config.max_message_entries);
      const bool sends_none = previous >= length || (is_probe && server_.config.empty_probes);
      const LogIndex last = sends_none ? previous : std::min(burst_end, previous + count);
      send_append_entries(follower, previous, last);
      if (is_probe) {
        follower.paused = true;
        return;
      }
      server_.observer.report(NextIndexAdvanced{follower.next, last + 1});
      follower.next = last + 1;
    } while (follower.next <= burst_end);
    if (burst_end < limit) follower.paused = true;
  }

  /// Sends the entries after `prev_index` up to `last`, which may be none.
  void send_append_entries(Progress<T>& follower, LogIndex prev_index, LogIndex last) {
    PAXO_ASSERT(server_.role == Role::leader && prev_index <= last && last <= server_.log.length());
    const MarkLog& terms = server_.log.terms();
    AppendEntries<T>& message = server_.template send<AppendEntries<T>>(follower.id);
    message.previous = prev_index;
    message.previous_term = terms.term_at(prev_index);
    message.commit = server_.log.commit_index();
    if (const LogIndex first = prev_index + 1; first <= last) {
      message.mark = terms.at(first);
      for (LogIndex index = terms.run_end(first) + 1; index <= last; index = terms.run_end(index) + 1)
        message.changes.push_back({static_cast<uint32_t>(index - first), terms.at(index)});
      message.entries = server_.log.storage().log.slice(first, last + 1);
      message.origins = terms.origins().slice(first, last + 1);
    }
    if constexpr (kIsSimulated<T>) {
      if (!uses(Optimization::heartbeat_message)) {
        const bool repeats_commit =
            std::exchange(follower.announced_commit, message.commit) == message.commit;
        message.beat = {round_field(), follower.match, repeats_commit && last == prev_index};
      }
    }
    follower.commit_sent = std::max(follower.commit_sent, std::min(follower.match, message.commit));
    server_.observer.report(AppendEntriesSent{follower.id, server_.term(), prev_index, message.previous_term,
                                              message.entries.size(), message.commit});
  }

  /// Where no reply to a Heartbeat reveals a loss, each heartbeat repeats the unanswered request (R15).
  void retry_if_unanswered(Progress<T>& follower) {
    const bool is_outstanding = !uses(Optimization::pipelining) && !follower.retry_due &&
                                (follower.mode == Mode::probe || follower.match < follower.sent_to);
    if (!follower.paused && !is_outstanding) return;
    server_.observer.report(RequestUnanswered{follower.id});
    if (server_.rules.is_disabled(Switch::R15_window)) return;
    follower.paused = false;
    follower.retry_due = true;
  }

  void announce_commit(Progress<T>& follower) {
    if (std::min(follower.match, server_.log.commit_index()) <= follower.commit_sent) return;
    server_.observer.report(CommitAnnounced{follower.id, server_.log.commit_index()});
    if (uses(Optimization::heartbeat_message))
      send_commit_index(follower, server_.rounds.newest(), false);
    else
      send_no_entries(follower, follower.match);
  }

  /// A Heartbeat has no consistency check, so it commits only what the follower is known to have (R6).
  void send_commit_index(Progress<T>& follower, uint64_t round, bool wants_answer) {
    const LogIndex commit_index = server_.log.commit_index();
    follower.commit_sent = std::min(follower.match, commit_index);
    Heartbeat& heartbeat = server_.template send<Heartbeat>(follower.id);
    heartbeat = {
        .round = round,
        .commit = server_.rules.is_disabled(Switch::R6_heartbeat) ? commit_index : follower.commit_sent,
        .match = follower.match,
        .wants_answer = wants_answer};
    server_.observer.report(
        HeartbeatSent{follower.id, server_.term(), heartbeat, server_.rounds.newest(), commit_index});
  }

  /// Returns whether the entry before nextIndex has been compacted, so that the follower needs the snapshot
  /// (R13).
  bool start_snapshot_if_compacted(Progress<T>& follower) {
    const bool needs_snapshot = follower.next <= server_.log.snapshot_index();
    server_.observer.report(CompactionChecked{follower.next, server_.log.snapshot_index(), needs_snapshot});
    if (!needs_snapshot) return false;
    if (const SnapshotRef<T>& snapshot = server_.log.storage().snapshot) {
      follower.mode = Mode::snapshot;
      follower.snapshot = snapshot;
      follower.part = 0;
    } else {
      server_.record_violation(Invariant::snapshot_covers_compacted_entries);
    }
    return true;
  }

  /// Sends one part. The next follows when this one has been answered.
  void send_snapshot_part(Progress<T>& follower) {
    const Snapshot<T>& snapshot = *follower.snapshot;
    InstallSnapshot<T>& message = server_.template send<InstallSnapshot<T>>(follower.id);
    message.index = snapshot.index;
    message.last_term = snapshot.term;
    message.membership = snapshot.membership;
    message.membership_index = snapshot.membership_index;
    message.parts = state_parts<T>(snapshot.state, server_.config.chunk_items);
    message.part = std::min(follower.part, message.parts - 1);
    message.state = state_part<T>(follower.snapshot, message.part, server_.config.chunk_items);
    follower.paused = true;
    server_.observer.report(SnapshotPartSent{follower.id, snapshot.index, message.part, message.parts});
  }

  Server& server_;
};

}  // namespace paxoscope::raft::detail
