// The simulated machines: each runs one replica, and has a clock, a timer and a disk.
#pragma once

#include <algorithm>
#include <cstdint>
#include <new>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/copied.h"
#include "base/hash_members.h"
#include "base/rng.h"
#include "base/shared.h"
#include "replica/command.h"
#include "replica/key_value.h"
#include "replica/replica.h"
#include "view/futures.h"
#include "view/observation.h"
#include "world/address_index.h"
#include "world/disk.h"
#include "world/event_queue.h"
#include "world/world_config.h"

namespace paxoscope {

/// One machine. SimHosts maintains its replica, clock and disk, and RequestTracker its state machine and
/// futures.
struct SimHost {
  SimHost(ServerId server_id, Copied<Durable<Command>> empty) : id(server_id), disk(std::move(empty)) {}

  ServerId id = 0;  ///< Its address, which differs from its identity if it is a twin.
  ServerStatus status = ServerStatus::up;
  bool state_lost = false;          ///< It is down, and will restart without its persistent state.
  Copied<Replica<Command>> server;  ///< The replica. It is empty exactly while the host is down.
  Facts facts = {};                 ///< The replica's status when its output was last taken.
  SimDisk disk;  ///< Its content is current only if writes take time, or while the host is down.
  uint64_t scheduled_write = 0;   ///< The newest write that the replica has issued.
  TimeUs tick_base_us = 0;        ///< The time up to which the replica has been given its ticks.
  TimeUs timer_due_us = 0;        ///< When the scheduled timer expires, or -1 if it must be scheduled again.
  uint32_t timer_generation = 0;  ///< Timer events of earlier generations are stale.
  TimeUs clock_offset_us = 0;
  int32_t rate_ppm = 0;  ///< How much faster than virtual time its clock runs.
  /// The state machine. It has a disk of its own, and applies only decided entries.
  Shared<KeyValues> store;
  LogIndex applied = 0;     ///< The last index that `store` reflects.
  bool store_whole = true;  ///< False if entries were trimmed without a snapshot before they were applied.
  std::vector<OpenFuture> futures;  ///< The unsettled futures, in ascending order of number.
  uint32_t starts = 0;
  uint32_t forgotten_starts = 0;  ///< The value of `starts` when the disk was last wiped.

  /// Returns the replica's persistent state, or what it left on the disk.
  const Durable<Command>& storage() const { return server ? server->durable() : disk.content(); }
  /// Returns the future with this number, or futures.end().
  auto future(uint64_t number) const {
    const auto at = std::lower_bound(futures.begin(), futures.end(), number,
                                     [](const OpenFuture& future, uint64_t n) { return future.number < n; });
    return at != futures.end() && at->number == number ? at : futures.end();
  }

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher,
                      add(id, status, state_lost, server, applied, store_whole, futures, forgotten_starts),
                      add_clock(disk, scheduled_write, tick_base_us, clock_offset_us, rate_ppm, starts),
                      skip(facts, timer_due_us, timer_generation, store));
    hasher.add(store->digest, storage());
  }
};

/// The configured servers, then the spare servers, then the twins. Functions name a host by its position,
/// which never changes.
///
/// Replicas count time in ticks, which they get lazily: when the timer expires, or from account_ticks().
/// After any call into a replica, the caller calls take_output(), start_writes() and update_timer().
class SimHosts {
 public:
  static constexpr TimeUs kTickUs = 1'000;

  /// Creates the configured servers' hosts with their initial disks. The caller must start() each of them.
  SimHosts(const Protocol<Command>& protocol, const WorldConfig& config);

  const std::vector<SimHost>& all() const { return hosts_; }
  uint32_t size() const { return index_.size(); }
  const SimHost& operator[](uint32_t position) const { return hosts_[position]; }
  SimHost& operator[](uint32_t position) { return hosts_[position]; }
  /// Returns null if no server or twin has this address.
  const SimHost* find(ServerId address) const {
    const int position = index_.position_of(address);
    return position < 0 ? nullptr : &hosts_[static_cast<size_t>(position)];
  }
  /// The address must be that of a host.
  uint32_t position_of(ServerId address) const {
    const int position = index_.position_of(address);
    PAXO_ASSERT(position >= 0);
    return static_cast<uint32_t>(position);
  }
  /// Returns the position of the running leader with the highest epoch, if there is a running leader.
  std::optional<uint32_t> newest_leader() const;

  // Life cycle

  /// Appends a host, which the caller must start(), and returns its position.
  uint32_t add(SimHost host);
  /// Appends the twin of `server` and returns its position. The twin has `empty_disk` if that is given, and
  /// is otherwise a running copy of the server. If it has no replica, the caller must start() it.
  uint32_t add_twin(ServerId server, Copied<Durable<Command>> empty_disk, EventQueue& queue);
  /// Starts a replica from the host's disk. `start` supplies the switches, the tracer and `explain`, and the
  /// rest comes from `config`. `is_first` says that the whole cluster is starting.
  void start(uint32_t position, Start start, bool is_first, const Protocol<Command>& protocol,
             const WorldConfig& config, TimeUs now_us, Rng& rng);
  /// Discards the replica and its unfinished writes. The host may be down already.
  void crash(uint32_t position, const DiskConfig& disks, Rng& rng);
  /// Replaces the disk of a host that is down, and empties its state machine.
  void wipe(uint32_t position, Copied<Durable<Command>> empty_disk);
  /// Makes a host that is down lose what its protocol keeps only in memory, including its state machine.
  void forget_volatile_state(uint32_t position);
  void pause(uint32_t position, TimeUs now_us);
  /// Ends a pause. With `catches_up`, the replica gets the ticks that it has missed.
  void resume(uint32_t position, bool catches_up, EventQueue& queue);
  void trace_lines(LineRecorder* recorder);

  /// Moves the replica's output into `output`, and refreshes SimHost::facts. Returns whether the replica has
  /// entered or left a configuration, or begun or ceased to join one.
  bool take_output(uint32_t position, const Protocol<Command>& protocol, Output<Command>& output);

  // Clocks and timers

  /// Gives the replica the ticks that have passed, but never the one on which its timer expires.
  void account_ticks(uint32_t position, TimeUs now_us);
  /// Schedules the replica's next timeout, unless it is scheduled already. With `restarts`, it counts from
  /// now.
  void update_timer(uint32_t position, bool restarts, EventQueue& queue);
  bool is_timer_stale(const ScheduledEvent& timer) const {
    const SimHost& host = hosts_[timer.position];
    return host.timer_generation != timer.generation || host.status != ServerStatus::up;
  }
  /// Gives the replica the ticks up to and including its timeout.
  void expire_timer(uint32_t position, TimeUs now_us);
  /// Fires the timer with this name before it is due.
  void fire_timer(uint32_t position, const std::string& name, TimeUs now_us);
  void set_clock_rate(uint32_t position, int32_t rate_ppm, EventQueue& queue);

  // Disks

  /// Returns how long a write takes that starts now.
  static LatencyConfig disk_latency(const SimHost& host, const WorldConfig& config);
  /// Starts writing the replica's state as of write number `newest`, unless that has begun or disks are
  /// instant.
  void start_writes(uint32_t position, uint64_t newest, const WorldConfig& config, EventQueue& queue,
                    Rng& rng);
  bool is_write_stale(const ScheduledEvent& write) const {
    const SimHost& host = hosts_[write.position];
    const SimDisk::Write* next = host.disk.next();
    return host.status != ServerStatus::up || next == nullptr || next->number != write.generation ||
           next->due_us != write.time_us;
  }
  /// Completes the oldest write, and tells the replica.
  void complete_write(uint32_t position, const DiskConfig& disks);
  /// DiskState::ok also ends a slowdown.
  void set_disk_state(uint32_t position, DiskState state, EventQueue& queue);
  /// Returns whether every replica supports defer_writes().
  bool can_defer_writes() const;
  /// Switches all replicas from instant disks to asynchronous ones.
  void defer_writes();

  /// Shifts all timers to match EventQueue::postpone(), which comes first. Writes are not postponed, so one
  /// that became due meanwhile completes next.
  void postpone(TimeUs duration_us, EventQueue& queue);

  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(hosts_), skip(index_)); }

 private:
  void write_asynchronously(uint32_t position, uint64_t newest, const WorldConfig& config, EventQueue& queue,
                            Rng& rng);
  void schedule_timer(uint32_t position, EventQueue& queue);
  /// Schedules the queued writes again, after the host or its disk has stalled.
  void resume_writes(uint32_t position, EventQueue& queue);

  std::vector<SimHost> hosts_;
  AddressIndex index_;  ///< Maps each host's address to its position in `hosts_`.
};

// These three run after every event, so they are inlined.

[[gnu::always_inline]] inline bool SimHosts::take_output(uint32_t position, const Protocol<Command>& protocol,
                                                         Output<Command>& output) {
  SimHost& host = hosts_[position];
  output.clear();
  host.server->take(output);
  const std::pair before(host.facts.runs, host.facts.joins);
  // The status is built in place, because copying what was just written field by field stalls the processor.
  new (&host.facts) Facts(host.server->facts());
  const auto is_to_itself = [](const Envelope& message) { return message.to == message.from; };
  if (std::any_of(output.messages.begin(), output.messages.end(), is_to_itself) &&
      !protocol.info().sends_to_itself) {
    std::erase_if(output.messages, is_to_itself);
    host.facts.broken = "a server never sends a message to itself";
  }
  return before != std::pair(host.facts.runs, host.facts.joins);
}

[[gnu::always_inline]] inline void SimHosts::start_writes(uint32_t position, uint64_t newest,
                                                          const WorldConfig& config, EventQueue& queue,
                                                          Rng& rng) {
  if (config.disk.max_us != 0) write_asynchronously(position, newest, config, queue, rng);
  hosts_[position].scheduled_write = newest;
}

[[gnu::always_inline]] inline void SimHosts::update_timer(uint32_t position, bool restarts,
                                                          EventQueue& queue) {
  SimHost& host = hosts_[position];
  if (restarts) host.tick_base_us = queue.now_us();
  if (host.tick_base_us > queue.now_us() && host.facts.leads)
    host.server->clock_starts_in(
        static_cast<uint32_t>((host.tick_base_us - queue.now_us() + kTickUs - 1) / kTickUs));
  schedule_timer(position, queue);
}

}  // namespace paxoscope
