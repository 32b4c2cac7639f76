// Counts how often a host takes each of its rare paths, so that the simulator can report what its faults
// reach.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>

namespace paxoscope::native {

/// The rare paths. host_paths.cpp describes each one.
enum class HostPath : uint8_t {
  write_retried,
  write_skipped,
  write_held_back,
  write_found_in_snapshot,
  read_numbered,
  request_retried,
  request_timed_out,
  request_not_proposed,
  request_refused_disk_full,
  request_open_at_shutdown,
  stream_stalled,
  stream_cancelled,
  session_duplicate,
  session_stale,
  session_unknown,
  wal_rotated,
  wal_commit_deferred,
  wal_disk_full,
  wal_resumed,
  disk_failed,
  clock_jumped,
  snapshot_written,
  snapshot_reused,
  snapshot_busy,
  snapshot_postponed,
  snapshot_loaded,
  snapshot_installed,
  snapshot_ahead_of_log,
  snapshot_dropped,
  log_compacted,
  fetch_started,
  fetch_busy,
  fetch_part_repeated,
  fetch_source_lost,
  fetch_restarted,
  fetch_disk_full,
  sent_newer_snapshot,
  join_accepted,
  join_refused,
  learner_joined,
  learner_promoted,
  learner_removed,
  members_changed,
  leadership_transferred,
  probe_found_majority,
  probe_found_no_majority,
  probe_superseded,
  change_superseded,
  membership_timed_out,
  left_when_refused,
  refused_removed_server,
  refused_wrong_recipient,
  refused_other_directory,
  stranger_admitted,
  address_learned,
  address_tried,
  restore_completed,
  restore_part_repeated,
  restore_refused,
  clock_held,
  repeat_dropped,
  successor_chosen,
  successor_silent,
  joiner_silent,
  fetched_from_relay,
  silent_connection_replaced,
  snapshot_relayed,
  backlog_probed,
  wal_segment_began,
  wal_segment_dropped,
  founded,
};
inline constexpr size_t kHostPathCount = static_cast<size_t>(HostPath::founded) + 1;

struct HostPathInfo {
  HostPath path;
  const char* id;           ///< The enumerator's name.
  const char* description;  ///< A sentence without its full stop.
};

const HostPathInfo& info_of(HostPath path);

class PathCounters {
 public:
  void count(HostPath path) { ++counts_[static_cast<size_t>(path)]; }
  uint64_t operator[](HostPath path) const { return counts_[static_cast<size_t>(path)]; }
  PathCounters& operator+=(const PathCounters& other) {
    for (size_t i = 0; i < kHostPathCount; ++i) counts_[i] += other.counts_[i];
    return *this;
  }

 private:
  std::array<uint64_t, kHostPathCount> counts_ = {};
};

}  // namespace paxoscope::native
