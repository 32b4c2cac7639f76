// Fetches the sealed log for a server that lacks it (Omni-Paxos §6.1; C4, C9).
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>

#include "base/hash_members.h"
#include "omnipaxos/messages/messages.h"
#include "omnipaxos/reconfiguration/migration.h"
#include "omnipaxos/reconfiguration/migration_rules.h"
#include "omnipaxos/sequence_paxos/durable_log.h"
#include "omnipaxos/shadow_log/shadow_log.h"
#include "replica/codec.h"

namespace paxoscope::omnipaxos {

template <class T>
struct JoiningState {
  NewConfiguration next;    ///< The configuration whose preceding log is being fetched.
  Migration<T> migration;   ///< The segments, and the donor that each is requested from.
  NewConfiguration newest;  ///< The newest configuration that has been announced. It may come after `next`.

  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(next, migration, newest)); }
};

}  // namespace paxoscope::omnipaxos

namespace paxoscope::omnipaxos::detail {

/// Returns the first configuration from `earliest` to `newest` that `self` is a member of, or else `newest`.
///
/// A server does not skip such a configuration. The servers that know how it ended may be lost, and its
/// members must then decide its stop-sign again.
inline NewConfiguration next_configuration_to_join(const NewConfiguration& newest, ConfigurationId earliest,
                                                   ServerId self) {
  for (size_t i = 1; i < newest.sealed.size(); ++i) {
    const SealedConfiguration& between = newest.sealed[i];
    if (between.id < earliest || !contains(between.members, self)) continue;
    return {.configuration = between.id,
            .members = between.members,
            .sealed_length = newest.sealed[i - 1].sealed_length,
            .donors = newest.donors,
            .named = between.named,
            .sealed = {newest.sealed.begin(), newest.sealed.begin() + static_cast<std::ptrdiff_t>(i)},
            .options = {newest.options.begin(), newest.options.upper_bound(between.id)}};
  }
  return newest;
}

/// Returns the last configuration that ends within a segment's snapshot, or 0.
template <class T>
ConfigurationId last_sealed_in(const Segment<T>& segment) {
  return segment.snapshot && !segment.snapshot->sealed.empty() ? segment.snapshot->sealed.back().id : 0;
}

/// Exists while a server fetches a sealed log.
///
/// Invariant: it changes no storage before append_to(). The server meanwhile keeps its part in its current
/// configuration, whose other members may need it to decide the stop-sign.
template <class T>
class Joiner {
 public:
  /// Fetches from index `first`. The designated leader is asked last, because it is busy leading.
  Joiner(ServerId pid, const NewConfiguration& next, const NewConfiguration& newest, LogIndex first)
      : pid_(pid),
        state_{next,
               Migration<T>(first, std::max(first, next.sealed_length + 1), next.donors & ~server_bit(pid),
                            next.named.server),
               newest} {}

  [[nodiscard]] const JoiningState<T>& state() const { return state_; }
  [[nodiscard]] bool has_whole_log() const { return state_.migration.complete(); }

  void add_announcement(const NewConfiguration& announcement) {
    if (announcement.configuration > state_.newest.configuration) state_.newest = announcement;
    state_.migration.add_donors(announcement.donors & ~server_bit(pid_));
  }

  /// Calls `send(donor, request)` for each missing segment that no donor is working on.
  template <class Send>
  void request_segments(Send&& send) {
    state_.migration.ask([&](ServerId donor, LogIndex from, LogIndex end) {
      send(donor, SegmentRequest{state_.next.configuration, from, end});
    });
  }
  /// Makes overdue segments available to other donors.
  void on_resend_timeout() { state_.migration.resend(); }

  SegmentOutcome handle_segment(ServerId donor, const Segment<T>& segment, SilentDonors silent_donors) {
    PAXO_ASSERT(segment.configuration == state_.next.configuration);
    if (last_sealed_in(segment) >= state_.newest.configuration) return SegmentOutcome::too_new;
    if (last_sealed_in(segment) >= state_.next.configuration) return SegmentOutcome::skip_ahead;
    // Records settle futures but leave a gap in the state. They are a last resort, and none for a member
    // (C9).
    if (is_trimmed(segment.snapshot)) {
      if (contains(state_.newest.members, pid_)) return SegmentOutcome::needs_entries;
      const bool gives_up = silent_donors == SilentDonors::wait
                                ? state_.migration.is_lost_after_trim_at(donor, segment.snapshot->index)
                                : state_.migration.give_up_after_trim_at(donor);
      if (!gives_up) return SegmentOutcome::needs_entries;
      if (state_.next.configuration < state_.newest.configuration) return SegmentOutcome::skip_to_newest;
    }
    if (segment.snapshot)
      state_.migration.take_snapshot(segment.snapshot);
    else if (segment.entries.empty())
      state_.migration.record_empty_reply(donor, segment.from);
    else
      state_.migration.take(segment.from, segment.entries, segment.attempts, donor);
    return has_whole_log() ? SegmentOutcome::completes_log : SegmentOutcome::stored;
  }

  /// Returns whether the fetched entries continue a log of this length. Only a disabled rule can prevent
  /// that.
  [[nodiscard]] bool continues(LogIndex length) const {
    return state_.migration.first() <= length + 1 || state_.migration.snapshot();
  }

  /// Replaces the undecided entries by the fetched ones, and settles futures by them. The caller persists.
  template <class Storage>
  void append_to(Storage& storage, ShadowLog<T>& shadow_log, const RuleSet& rules) const {
    const Migration<T>& fetched = state_.migration;
    // More may have been decided here since the entries were requested.
    const LogIndex decided = std::min(storage.state.values().decided, storage.log.length());
    const LogIndex kept =
        std::max(rules.has(Switch::C4_pull) ? decided : fetched.first() - 1, storage.log.trimmed_to());
    if (fetched.snapshot() && fetched.snapshot()->index > kept) {
      storage.snapshot = fetched.snapshot();
      storage.log.reset_to(storage.snapshot->index);
      storage.attempts.reset_to(storage.snapshot->index);
      shadow_log.on_snapshot(storage.snapshot->proposers);
    } else {
      storage.log.truncate(kept);
      storage.attempts.truncate(kept);
      shadow_log.on_truncated(kept);
    }
    for (const auto& piece : fetched.pieces()) {
      if (!piece.done) break;  // Only a disabled rule starts a configuration without the whole log.
      append_piece(piece, storage, shadow_log);
    }
  }

  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(state_), skip(pid_)); }

 private:
  template <class Storage>
  static void append_piece(const typename Migration<T>::Piece& piece, Storage& storage,
                           ShadowLog<T>& shadow_log) {
    const LogIndex next = storage.log.length() + 1;
    const LogIndex skipped = next > piece.from ? next - piece.from : 0;
    if (skipped >= piece.entries.size()) return;
    append_entries(storage, piece.entries, static_cast<uint32_t>(skipped), piece.attempts,
                   [&](const ShadowRun& run) {
                     shadow_log.on_appended(run);
                     shadow_log.on_decided(run);
                   });
  }

  ServerId pid_;
  JoiningState<T> state_;
};

}  // namespace paxoscope::omnipaxos::detail
