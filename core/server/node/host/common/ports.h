// Everything that a host needs from outside. `serve` implements these interfaces with Asio, the system's
// clock and its random source. The simulator implements them with a seed.
//
// A host runs on one thread. No port may call back into the host before it returns.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "node/files/records.h"
#include "node/host/common/hello.h"
#include "node/node.h"

namespace paxoscope::native {

/// The process that a host runs in.
class HostRuntime {
 public:
  virtual ~HostRuntime() = default;

  /// Returns the time on a monotonic clock that keeps running while the process is paused.
  virtual int64_t now_us() = 0;
  /// Returns 64 random bits.
  virtual uint64_t random() = 0;
  /// Runs `job` on the host's thread, later and in order. Storage callbacks call this from their own thread.
  /// Jobs refer to the host, so they must be dropped when it is destroyed.
  virtual void post(std::function<void()> job) = 0;
  /// Arranges one call of Host::timer_expired() after `delay_ms`, which is at least 1. It replaces the timer
  /// that was set before.
  virtual void set_timer(int64_t delay_ms) = 0;
  /// Reports that the host has stopped and has answered every request. Host::failure() says why.
  virtual void stopped() = 0;

  int64_t now_ms() { return now_us() / 1'000; }
};

/// The connections to the other servers, as described in io/peers.h. What arrives is passed to the host.
class PeerNetwork {
 public:
  static constexpr int64_t kSilenceCheckMs = 1'000;

  virtual ~PeerNetwork() = default;

  /// Keeps an outgoing connection to exactly these servers. The host's own address is among them.
  virtual void connect(const Hello& own, const std::vector<ServerAddress>& servers) = 0;
  /// Queues a protocol message. All messages up to flush() travel in one record.
  virtual void send(ServerId to, std::string_view message) = 0;
  virtual void flush() = 0;
  /// Sends a record of its own: a request for a snapshot part, a probe, the answer to one, or gossip.
  virtual void send_apart(ServerId to, RecordKind kind, std::string_view payload) = 0;
  /// Closes the incoming connection from that server, which then has to send another hello.
  virtual void hang_up(ServerId from) = 0;
  /// Refuses the incoming connection from that server, although its hello was admitted. If it has been
  /// refused before and is still open, closes it.
  virtual void turn_away(ServerId from, std::string_view /*reason*/) { hang_up(from); }
  /// Keeps the outgoing connections busy, and replaces those on which nothing has been
  /// acknowledged during several calls. Returns the peers that have just fallen silent. Called every
  /// kSilenceCheckMs.
  virtual ServerSet replace_silent() { return 0; }
  /// Closes all connections for good.
  virtual void close() = 0;

  /// Returns whether the outgoing connection to that server is open.
  virtual bool connected(ServerId to) const = 0;
  /// Returns whether the outgoing connection is open and that server has welcomed it.
  virtual bool accepted(ServerId to) const = 0;
  /// Returns whether an admitted connection from that server is open.
  virtual bool hears(ServerId from) const = 0;
  /// Returns why that server prevents a connection. Empty if it accepts one or is simply unreachable.
  virtual std::string problem(ServerId to) const = 0;
  virtual PeerTraffic traffic(ServerId to) const = 0;
};

/// Receives the events that make up a trace. `number` identifies a message among those of its sender.
class HostObserver {
 public:
  virtual ~HostObserver() = default;

  virtual void received(const Envelope& /*message*/, uint64_t /*number*/) {}
  /// Reports the end of the replica's step. Its notes are empty unless NodeOptions::explain is set.
  virtual void stepped(const Output<Payload>& /*output*/) {}
  virtual void sent(const Envelope& /*message*/, uint64_t /*number*/) {}
  virtual void began_write(uint64_t /*write*/) {}
  virtual void finished_write(uint64_t /*write*/, int64_t /*duration_us*/) {}
  /// Reports that the log has been applied up to `index`.
  virtual void applied(LogIndex /*index*/) {}
  /// Called before messages leave and at the end of each round.
  virtual void flush() {}
};

/// The ports of one host. They must outlive it.
struct HostPorts {
  HostRuntime& runtime;
  PeerNetwork& network;
  Storage& storage;
  NodeCore::Machine& machine;
};

/// The thresholds of a host. Servers use the defaults. The simulator lowers them to reach rare paths sooner.
struct HostLimits {
  /// A snapshot is taken whenever the WAL has grown by this much.
  uint64_t snapshot_interval_bytes = uint64_t{24} << 20;
  /// The log is compacted up to a snapshot once the WAL has grown by this much since. Until then, slow
  /// followers can catch up without a snapshot.
  uint64_t retained_log_bytes = uint64_t{8} << 20;
  /// New writes wait while the proposed ones add up to this size.
  size_t max_bytes_in_flight = NodeCore::kMaxEntryBytes;
  /// New writes wait once this much has been proposed without a commit. A new leader sends all of it again,
  /// and while that overflows a link's queue, its heartbeats are dropped too.
  size_t max_uncommitted_bytes = NodeCore::kMaxEntryBytes;
  int64_t snapshot_part_timeout_ms = 2'000;  ///< A snapshot part is requested again after this time.
  int64_t full_disk_retry_ms = 1'000;        ///< A write to a full disk is repeated after this time.
  /// A committed membership change is reported as unknown if it has not completed after this time.
  int64_t membership_timeout_ms = 30'000;
  /// A log with more bytes of entries than this is not written again when its WAL file is full.
  uint64_t max_checkpoint_bytes = uint64_t{16} << 20;
};

}  // namespace paxoscope::native
