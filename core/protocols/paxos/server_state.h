// What the three roles of a server share: its settings, its clock, its stable storage and its outbox.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "base/hash_members.h"
#include "paxos/config.h"
#include "paxos/explain/explainer.h"
#include "paxos/messages.h"
#include "replica/codec.h"
#include "replica/observer.h"
#include "storage/outbox.h"
#include "storage/storage.h"

namespace paxoscope::paxos::detail {

/// The deadline of a timer that is not running.
inline constexpr uint64_t kNoDeadline = UINT64_MAX;

/// Each handler of a role receives this as `server`.
struct ServerState {
  static constexpr size_t kMaxWaitingMessages = 1024;

  Config config;
  RuleSet rules{config.switches, config.optimizations};
  paxoscope::detail::Observer<RuleSet, LineTracer> observer{rules, config.id, config.explain};
  uint64_t now = 0;  ///< In ticks since the server started.
  MemoryValues<Values> storage;
  bool has_open_write = false;  ///< The storage has changes that flush() has not yet passed to the disk.
  Outbox<Message, kMaxWaitingMessages> outbox;

  ServerState(const Config& own_config, MemoryValues<Values> own_storage)
      : config(own_config), storage(own_storage) {
    observer.trace_lines(config.lines);
    edit_stable().id = config.id;
    edit_stable().members = config.members;
    edit_stable().roles = config.roles;
  }

  /// Returns the variables that survive a crash, including changes that are not on disk yet.
  [[nodiscard]] const Values& stable() const { return storage.values(); }
  Values& edit_stable() {
    has_open_write = true;
    return storage.edit();
  }
  /// Returns whether send_once_durable() would have to wait for the disk.
  [[nodiscard]] bool has_unwritten_changes() const {
    return storage.written() > storage.durable() || (has_open_write && !storage.synchronous());
  }

  void send(ServerId to, const Body& body) { outbox.at_once.push_back({config.id, to, body}); }
  /// Holds a message back until every change so far is on disk, so that a crash cannot take back what it
  /// says. If `rule` is disabled, the message does not wait.
  void send_once_durable(ServerId to, const Body& body, Switch rule) {
    const uint64_t last_write = storage.written() + (has_open_write ? 1 : 0);
    outbox.send_after(rules.has(rule) ? last_write : 0, {config.id, to, body});
  }
  /// Starts writing the changes to disk, and adds the messages that may leave now to `out`.
  void flush(std::vector<Message>& out) {
    if (std::exchange(has_open_write, false)) storage.commit();
    outbox.release(out, [&](const Message&) { return storage.durable(); });
  }

  void add_to(Hasher& hasher) const {
    // Durable::add_to() hashes the storage.
    PAXO_HASH_MEMBERS(hasher, add(has_open_write, outbox), add_clock(now),
                      skip(config, rules, observer, storage));
    hasher.add_clock(storage.written(), storage.durable());
  }
};

}  // namespace paxoscope::paxos::detail
