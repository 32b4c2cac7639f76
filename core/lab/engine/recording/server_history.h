// What one server has reported about itself, at every event of a recording.
#pragma once

#include <algorithm>
#include <map>
#include <set>

#include "engine/recording/versioned.h"
#include "trace/trace_line.h"

namespace paxoscope::traces {

struct ServerState {
  std::optional<StopReason> stopped;
  Role role = Role::follower;
  TextId role_text = 0, activity = 0;
  Epoch promised, leads;
  LogIndex length = 0, decided = 0, snapshot = 0, trimmed = 0;
  std::optional<LogIndex> disk_length;
  std::optional<Epoch> disk_promised;
  TimeUs reported_us = -1;  ///< The time of its last state event; -1 if there was none.
  bool inferred = false;    ///< Its last state event was guessed from messages.
  LogIndex applied = 0;     ///< The last index that it has applied since it started.
  LogIndex removed = 0;  ///< Its log lacks the entries after `length` and up to here, which it had to keep.
  uint64_t removed_event = 0;  ///< The event that removed them.
  /// The epoch in which it has accepted its leader's log. Unless it reports that, it is the last epoch in
  /// which it was synchronized.
  Epoch accepted;
  bool reports_accepted = false;
  Epoch last_epoch;  ///< That of its last entry, even if that has been compacted.
  uint64_t open_futures = 0;
  // These are null until they are reported. The ServerHistory owns them.
  const MembershipReport* membership = nullptr;
  const ElectionView* election = nullptr;
  const ShadowLogView* shadow_log = nullptr;
  bool operator==(const ServerState&) const = default;
};

/// Returns the epoch that a server has won. A preparing server reports `leads` before a quorum has promised.
inline Epoch won_epoch(const ServerState& state) {
  return state.role == Role::preparing ? Epoch{} : state.leads;
}

inline bool wins_election(const ServerState& before, const ServerState& after) {
  return won_epoch(after) && won_epoch(after) != won_epoch(before);
}

class ServerHistory {
 public:
  static constexpr size_t kMaxFields = 64;
  using Cells = std::map<uint64_t, Versioned<ReportedEntry>>;

  /// Applies a state event.
  void report(uint64_t event, TimeUs time_us, const StateReport& report);
  void set_open_futures(uint64_t event, uint64_t count);
  void set_applied(uint64_t event, LogIndex index);
  /// `reason` is unset for a server that runs again.
  void set_stopped(uint64_t event, std::optional<StopReason> reason);
  /// Forgets what may have changed unreported, after a gap or restart.
  void forget_uncertain(uint64_t event);

  [[nodiscard]] const Versioned<ServerState>& state() const { return state_; }
  /// Returns false if neither its state nor its log nor its rows have changed at `event`.
  [[nodiscard]] bool has_changed_at(uint64_t event) const {
    return std::binary_search(changes_.begin(), changes_.end(), event);
  }
  [[nodiscard]] ReportedEntry entry(LogIndex index, uint64_t event) const;
  /// Returns the registers by the id of their key.
  [[nodiscard]] const Cells& registers() const { return registers_; }
  /// Returns the inspector's extra rows, in order of appearance.
  [[nodiscard]] const std::vector<std::pair<TextId, Versioned<TextId>>>& fields() const { return fields_; }

 private:
  void set_state(uint64_t event, const ServerState& state);
  void report_role(const StateReport& report, ServerState& state) const;
  void report_details(const std::shared_ptr<const DetailReport>& details, ServerState& state);
  void report_fields(uint64_t event, const StateReport& report);
  void forget_entry(uint64_t event, LogIndex index);
  void forget_undecided(uint64_t event);

  Versioned<ServerState> state_;
  std::vector<uint64_t> changes_;  ///< Ascending events.
  Cells log_, registers_;
  std::vector<std::shared_ptr<const DetailReport>> details_;
  std::vector<std::pair<TextId, Versioned<TextId>>> fields_;
  std::set<LogIndex> known_;      ///< The indexes whose latest version is an entry or a hole.
  std::set<LogIndex> undecided_;  ///< Those of them that have not been decided yet.
  bool promise_known_ = false;
};

}  // namespace paxoscope::traces
