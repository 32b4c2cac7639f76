#include "node/host/common/host_paths.h"

#include <iterator>

#include "base/assert.h"

namespace paxoscope::native {

const HostPathInfo& info_of(HostPath path) {
  using enum HostPath;
  static constexpr HostPathInfo kPaths[] = {
      {write_retried, "write_retried", "An open write was proposed again"},
      {write_skipped, "write_skipped", "A numbered entry was skipped as a duplicate or out of order"},
      {write_held_back, "write_held_back", "Flow control delayed a write"},
      {write_found_in_snapshot, "write_found_in_snapshot",
       "An open write was found in an installed snapshot"},
      {read_numbered, "read_numbered", "A read was numbered because of an abandoned write"},
      {request_retried, "request_retried", "An unordered request was submitted again"},
      {request_timed_out, "request_timed_out", "A request timed out after it was proposed"},
      {request_not_proposed, "request_not_proposed", "A request timed out before it was proposed"},
      {request_refused_disk_full, "request_refused_disk_full",
       "A request was refused because the disk is full"},
      {request_open_at_shutdown, "request_open_at_shutdown", "A request was open when the server stopped"},
      {stream_stalled, "stream_stalled", "A stream waited for a request that had timed out"},
      {stream_cancelled, "stream_cancelled", "A queued request of a stream was cancelled"},
      {session_duplicate, "session_duplicate", "A session's command was answered from the session table"},
      {session_stale, "session_stale", "A session's command had a stale sequence number"},
      {session_unknown, "session_unknown", "A command named an expired or unknown session"},
      {wal_rotated, "wal_rotated", "The WAL was rewritten because its file was full"},
      {wal_commit_deferred, "wal_commit_deferred", "A write of the commit index alone was deferred"},
      {wal_disk_full, "wal_disk_full", "A WAL write found the disk full"},
      {wal_resumed, "wal_resumed", "The server resumed after a full disk"},
      {disk_failed, "disk_failed", "A disk error stopped the server"},
      {clock_jumped, "clock_jumped", "More time had passed than the replica is told about"},
      {snapshot_written, "snapshot_written", "A snapshot was written"},
      {snapshot_reused, "snapshot_reused", "A request for a snapshot was answered with the newest one"},
      {snapshot_busy, "snapshot_busy", "A request for a snapshot met another one in progress"},
      {snapshot_postponed, "snapshot_postponed", "A snapshot was postponed because the disk is full"},
      {snapshot_loaded, "snapshot_loaded", "A server started from a snapshot"},
      {snapshot_installed, "snapshot_installed", "A snapshot from another server was installed"},
      {snapshot_ahead_of_log, "snapshot_ahead_of_log", "A snapshot was newer than the index that named it"},
      {snapshot_dropped, "snapshot_dropped", "Old snapshots were deleted"},
      {log_compacted, "log_compacted", "The log was compacted"},
      {fetch_started, "fetch_started", "A snapshot transfer began"},
      {fetch_busy, "fetch_busy", "A message was dropped because another snapshot was in progress"},
      {fetch_part_repeated, "fetch_part_repeated", "A snapshot part was requested again"},
      {fetch_source_lost, "fetch_source_lost", "A snapshot transfer lost its source"},
      {fetch_restarted, "fetch_restarted", "A snapshot transfer had to start over"},
      {fetch_disk_full, "fetch_disk_full", "A snapshot transfer found the disk full"},
      {sent_newer_snapshot, "sent_newer_snapshot", "A newer snapshot was sent in place of a deleted one"},
      {join_accepted, "join_accepted", "A server joined"},
      {join_refused, "join_refused", "A request to join was refused"},
      {learner_joined, "learner_joined", "A learner joined"},
      {learner_promoted, "learner_promoted", "A learner was promoted"},
      {learner_removed, "learner_removed", "A learner was removed"},
      {members_changed, "members_changed", "A membership change was applied"},
      {leadership_transferred, "leadership_transferred", "A leadership transfer began"},
      {probe_found_majority, "probe_found_majority", "A majority answered the probe for a membership change"},
      {probe_found_no_majority, "probe_found_no_majority",
       "A membership change was refused for lack of a majority"},
      {probe_superseded, "probe_superseded", "The members changed during a probe"},
      {change_superseded, "change_superseded",
       "A membership entry was skipped because another one came first"},
      {membership_timed_out, "membership_timed_out",
       "A committed membership change did not complete in time"},
      {left_when_refused, "left_when_refused", "A removed server exited when the leader refused it"},
      {refused_removed_server, "refused_removed_server", "A removed server was refused"},
      {refused_wrong_recipient, "refused_wrong_recipient", "A hello for another server was refused"},
      {refused_other_directory, "refused_other_directory",
       "A server with another data directory was refused"},
      {stranger_admitted, "stranger_admitted", "A server was admitted before its join was applied"},
      {address_learned, "address_learned", "Gossip brought a new address"},
      {address_tried, "address_tried", "A server was tried at another address"},
      {restore_completed, "restore_completed", "A backup was restored"},
      {restore_part_repeated, "restore_part_repeated", "A part of a backup was proposed again"},
      {restore_refused, "restore_refused", "A part of a backup was refused"},
      {clock_held, "clock_held", "A follower's clock was paused while a long message arrived"},
      {repeat_dropped, "repeat_dropped",
       "A retransmission was dropped, because its original was still queued"},
      {successor_chosen, "successor_chosen", "A leader that was stopping or being removed chose a successor"},
      {successor_silent, "successor_silent", "A successor fell silent during a handover"},
      {joiner_silent, "joiner_silent", "A joiner did not answer the probe for a membership change"},
      {fetched_from_relay, "fetched_from_relay", "A relay supplied decided entries or a snapshot"},
      {silent_connection_replaced, "silent_connection_replaced",
       "An open connection was replaced, because the peer acknowledged nothing"},
      {snapshot_relayed, "snapshot_relayed", "A snapshot from a relay replaced the earlier ones"},
      {backlog_probed, "backlog_probed", "An empty entry was proposed after a backlog of writes timed out"},
      {wal_segment_began, "wal_segment_began", "The WAL was continued in a new file, without a checkpoint"},
      {wal_segment_dropped, "wal_segment_dropped", "A WAL file was deleted after its entries were compacted"},
      {founded, "founded", "A founder began to take part in its cluster"},
  };
  static_assert(std::size(kPaths) == kHostPathCount);
  const HostPathInfo& info = kPaths[static_cast<size_t>(path)];
  PAXO_ASSERT(info.path == path);
  return info;
}

}  // namespace paxoscope::native
