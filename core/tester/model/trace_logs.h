// Works out the log that a trace shows for each server: its true log at the right indexes, or else what was
// last heard on the wire. The result is only drawn, and proves nothing.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "model/transcript.h"

namespace paxoscope::testing {

/// A log with its indexes, which count from 1.
struct PlacedLog {
  int64_t compacted = 0;  ///< A snapshot replaces the entries up to here.
  /// The entries from index `compacted + 1` on. An entry that is unset has not been heard.
  std::vector<std::optional<LogEntry>> entries = {};

  [[nodiscard]] int64_t length() const { return compacted + static_cast<int64_t>(entries.size()); }
  /// Returns null for an index that is compacted or beyond the end.
  [[nodiscard]] const std::optional<LogEntry>* at(int64_t index) const {
    return index > compacted && index <= length() ? &entries[static_cast<size_t>(index - compacted - 1)]
                                                  : nullptr;
  }

  /// Notes that the log matches `append`, whose entries follow index `previous`. As in Raft, later entries
  /// stay unless one of the new ones conflicts.
  void hear_append(int64_t previous, const RaftMessage& append);
  void hear_snapshot(int64_t index);
  /// Notes that a vote request has said where the log ends.
  void hear_end(int64_t index);
};

/// Knows at which index each command of a run lies. Indexes follow the program's messages, raised by one if
/// those count from 0.
class LogPlacer {
 public:
  explicit LogPlacer(const Transcript& transcript);

  /// Converts an index in a message, or in a field such as commitIndex.
  [[nodiscard]] int64_t from_wire(int64_t index) const;
  /// Returns whether the indexes in vote requests are known to count as those in AppendEntries do.
  [[nodiscard]] bool votes_count_alike() const { return votes_count_alike_; }
  /// Converts an index that the service sees, which skips any no-ops that the program hides.
  [[nodiscard]] int64_t from_service(int64_t index) const;
  /// Places a log as a server stores it. `snapshot` is the index of the newest snapshot that the server may
  /// have, or 0.
  [[nodiscard]] PlacedLog place(const std::vector<LogEntry>& stored, int64_t snapshot) const;
  /// Places a log whose first element has this index in the program's messages.
  [[nodiscard]] PlacedLog place_at(const std::vector<LogEntry>& stored, int64_t first_index) const;

 private:
  void learn_from_appends(const Transcript& transcript);
  void learn_from_service(const Transcript& transcript);
  void learn_first_position(const Transcript& transcript);
  /// Returns the index of the first stored element, from the first command whose index is known.
  [[nodiscard]] std::optional<int64_t> anchored_start(const std::vector<LogEntry>& stored) const;

  int64_t wire_shift_ = 0;
  bool votes_count_alike_ = false;
  std::map<int64_t, int64_t> indexes_;         ///< By command.
  std::map<int64_t, int64_t> service_shifts_;  ///< By the service's index: what to add from there on.
  int64_t uncompacted_start_ = 0;  ///< The index of the first stored element before any compaction.
};

}  // namespace paxoscope::testing
