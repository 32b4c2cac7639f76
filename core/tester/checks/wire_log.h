// The log entries that AppendEntries requests have carried, by the indexes that the requests give them.
#pragma once

#include <array>
#include <map>
#include <optional>
#include <vector>

#include "model/transcript.h"

namespace paxoscope::testing::checks {

struct WireEntry {
  int64_t index = 0;
  int64_t term = 0;
  int64_t command = 0;
  MessageId first_message = 0;
  ServerSet received = 0;  ///< They sent it, or it was delivered to them.
};

/// It assumes that a request's entries follow its prevLogIndex, and watches for signs that they do not.
class WireLog {
 public:
  explicit WireLog(uint32_t servers) : servers_(servers) {}

  void add_sent(const Message& append);
  void add_delivered(const Message& append);
  /// Records that the program's indexes or terms do not mean what the paper's do.
  void distrust() { consistent_ = false; }

  /// Whether entries have been seen, and everything so far fits the paper's meaning of the fields. No other
  /// result of this class proves anything unless it does.
  [[nodiscard]] bool reliable() const { return consistent_ && !entries_.empty(); }
  /// Returns the lowest prevLogIndex of a request with entries. No real entry is known at or before it.
  [[nodiscard]] int64_t dummy_index() const { return dummy_index_; }
  /// Whether leaderCommit starts at the dummy's index or below, and so is not a count of entries.
  [[nodiscard]] bool commit_is_index() const { return lowest_commit_ <= dummy_index_; }

  /// The pointers stay valid until the next add_sent().
  [[nodiscard]] const WireEntry* find(int64_t index, int64_t term) const;
  /// Returns the entry that the leader of `leader_term` has sent for `index`, or null.
  [[nodiscard]] const WireEntry* sent_by_leader(int64_t leader_term, int64_t index) const;
  /// Returns the entry of a command, or null unless there is exactly one.
  [[nodiscard]] const WireEntry* entry_of(int64_t command) const;
  /// Returns the earlier entry for whose index and term the latest add_sent() had another command, or null.
  [[nodiscard]] const WireEntry* contradicted() const { return contradicted_ ? &*contradicted_ : nullptr; }

  /// Returns the servers that have sent or received any entry at `index` or later.
  [[nodiscard]] ServerSet reached(int64_t index) const;
  /// Returns the highest index at which an entry has reached a majority from the leader that created it.
  [[nodiscard]] int64_t committable_index() const { return committable_index_; }

 private:
  struct Position {
    int64_t index = 0;
    int64_t term = 0;
    bool unique = true;
  };
  struct LeaderLog {
    std::vector<std::optional<int64_t>> terms = {};  ///< By index.
    /// For each server, the index of the last entry of the leader's own term that it has received.
    std::array<std::optional<int64_t>, kMaxServers> own_entries = {};
  };

  void add_entry(const Message& append, int64_t index, const LogEntry& entry);
  void add_leader_term(LeaderLog& log, int64_t index, int64_t term);

  uint32_t servers_;
  bool consistent_ = true;
  std::vector<std::vector<WireEntry>> entries_;  ///< By index.
  std::map<int64_t, LeaderLog> leader_logs_;     ///< By term.
  std::map<int64_t, Position> positions_;        ///< By command.
  std::optional<WireEntry> contradicted_;
  std::array<std::optional<int64_t>, kMaxServers> highest_index_ = {};
  int64_t dummy_index_ = INT64_MAX;
  int64_t lowest_commit_ = INT64_MAX;
  int64_t committable_index_ = -1;
};

}  // namespace paxoscope::testing::checks
