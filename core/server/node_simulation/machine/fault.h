// Faults as plain values. Each one ends by itself and has its own random seed, so a shrinker can remove any
// of them without changing what the others do.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/rng.h"
#include "base/types.h"

namespace paxoscope::native::sim {

enum class FaultKind : uint8_t {
  // The process ends, and is restarted after the fault's duration.
  power_loss,    ///< Unsynced writes and names are lost or torn, and connections go silent.
  blackout,      ///< Every machine loses power at once.
  kill,          ///< SIGKILL: the page cache survives, and connections are reset.
  stop,          ///< SIGTERM: a leader hands over first.
  reconfigure,   ///< SIGTERM, then a start with other settings.
  move,          ///< SIGKILL, then a start at another address.
  failing_disk,  ///< EIO: the server must stop by itself.
  // The process keeps running.
  pause,            ///< SIGSTOP. The clock keeps going.
  failing_reads,    ///< EIO, but only for reads.
  slow_disk,        ///< Each write takes tens or hundreds of milliseconds.
  full_disk,        ///< ENOSPC for everything but reserved space.
  isolate,          ///< No peer connection to or from the machine carries anything.
  partition,        ///< The machines are split into two sides.
  cut_link,         ///< Only the link to one other machine is cut, in both directions.
  mute,             ///< The connections that the machine opens are cut.
  deafen,           ///< The connections that others open to the machine are cut.
  reset_links,      ///< Peer connections are reset, and what is in flight is lost.
  half_open_links,  ///< Peer connections go silent for good. New ones work.
  slow_network,     ///< Peer traffic to and from the machine is delayed.
  packet_loss,      ///< Some segments arrive only after a retransmission.
  drop_clients,     ///< Client connections are reset.
  clock_drift,      ///< The monotonic clock runs fast or slow.
  clock_jump,       ///< The wall clock is wrong by minutes. That is too little to end a session.
};
inline constexpr size_t kFaultKinds = static_cast<size_t>(FaultKind::clock_jump) + 1;

/// The moment for which a fault waits.
enum class Trigger : uint8_t {
  time,              ///< It does not wait.
  wal_write,         ///< A server is appending to its WAL.
  wal_rotation,      ///< A server is beginning a new WAL file.
  snapshot_write,    ///< A server is writing a part of a snapshot, its own or a fetched one.
  snapshot_end,      ///< A server is writing the end of a snapshot.
  transfer_send,     ///< A server sends a part of a snapshot.
  transfer_receive,  ///< A server receives one.
  join_request,      ///< A server receives a request to join.
  joined,            ///< A new server has been given its ID.
  elected,           ///< A server has become the leader.
  started,           ///< A server has started.
  client_reply,      ///< A server sends a reply to a client.
};
inline constexpr size_t kTriggers = static_cast<size_t>(Trigger::client_reply) + 1;

/// Whom a fault hits. If there is no such leader, follower or source, it hits any running server.
enum class Victim : uint8_t {
  picked,    ///< Machine `pick`, modulo the number of machines. Only its own triggers count.
  leader,    ///< The server that leads in the highest epoch.
  follower,  ///< A running server that does not lead.
  source,    ///< The machine on which the trigger happened.
  any,       ///< Any running server.
};

struct Fault {
  FaultKind kind = FaultKind::kill;
  TimeUs at = 0;  ///< When it strikes, or begins to wait for its trigger.
  TimeUs duration = 0;
  Trigger trigger = Trigger::time;
  Victim victim = Victim::picked;
  uint32_t pick = 0;
  uint64_t seed = 0;  ///< Decides the details, such as which sectors are torn.

  bool operator==(const Fault&) const = default;
};

/// Draws `count` faults that begin in [from, until), in order of time. Each call uses a random subset of the
/// kinds (swarm testing), and moves at most one server, because servers that all move cannot find each other.
std::vector<Fault> draw_faults(Rng& random, size_t count, TimeUs from, TimeUs until);

std::string_view name_of(FaultKind kind);
std::string_view name_of(Trigger trigger);
/// For example, "at 1200 ms: power loss of the leader for 300 ms, during the next WAL write".
std::string describe(const Fault& fault);

}  // namespace paxoscope::native::sim
