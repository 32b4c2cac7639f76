// What faults did to the simulated machines, as opposed to which faults were injected.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

namespace paxoscope::native::sim {

enum class FaultEffect : uint8_t {
  write_interrupted,
  write_lost,
  write_torn,
  name_lost,
  removal_undone,
  no_space,
  read_error,
  write_error,
  sync_error,
  dial_refused,
  dial_retransmitted,
  segment_split,
  segment_retransmitted,
  dead_link_timeout,
  half_open_reset,
  send_buffer_full,
  message_dropped,
  hello_refused,
  connection_replaced,
  leader_handed_over,
  restarted_without_flags,
};

inline constexpr std::array<std::string_view, 21> kEffectNames = {
    "disk: the process ended in the middle of a job",
    "disk: an unsynced write was lost",
    "disk: an unsynced write was torn",
    "disk: an unsynced file name was lost",
    "disk: an unsynced removal was undone",
    "disk: a call failed with ENOSPC",
    "disk: a read failed with EIO",
    "disk: a write failed with EIO",
    "disk: a sync failed with EIO",
    "network: a connection attempt was refused",
    "network: a connection attempt was retransmitted",
    "network: a write arrived in two parts",
    "network: a segment was retransmitted",
    "network: a dead link timed out",
    "network: a half-open connection was reset",
    "network: a send buffer was full",
    "links: a full queue dropped a message",
    "links: a hello was refused",
    "links: a connection replaced an older one",
    "process: a stopping leader handed over",
    "process: a server restarted with --data alone",
};
static_assert(kEffectNames.size() == static_cast<size_t>(FaultEffect::restarted_without_flags) + 1);

}  // namespace paxoscope::native::sim
