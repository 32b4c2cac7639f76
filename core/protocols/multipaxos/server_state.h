// What the parts of a server share: its settings, its clock, its role, its stable storage and its outbox.
#pragma once

#include <algorithm>
#include <cstdint>
#include <utility>
#include <vector>

#include "base/hash_members.h"
#include "multipaxos/config.h"
#include "multipaxos/explain/explainer.h"
#include "multipaxos/messages.h"
#include "replica/codec.h"
#include "replica/observer.h"
#include "storage/outbox.h"

namespace paxoscope::multipaxos::detail {

/// Each handler receives this as `server`.
template <class T>
struct ServerState {
  static constexpr size_t kMaxWaitingMessages = 4096;

  Config config;
  RuleSet rules{config.switches};
  paxoscope::detail::Observer<RuleSet, LineTracerFor<T>> observer{rules, config.id, config.explain};
  Storage<T> storage;
  bool has_open_write = true;  ///< The storage has changes that flush() has not yet passed to the disk.
  uint64_t now = 0;            ///< In ticks since the server started.
  uint64_t resend_at = kNoDeadline;
  Leadership own;
  uint64_t ballot_write = 0;  ///< The write that makes the round of `own.ballot` durable.
  Outbox<Message<T>, kMaxWaitingMessages> outbox;

  ServerState(const Config& own_config, Storage<T>&& own_storage)
      : config(own_config), storage(std::move(own_storage)) {
    edit_stable().members = config.members;
    ++edit_stable().incarnation;
  }

  [[nodiscard]] ServerSet others() const { return config.members & ~server_bit(config.id); }
  /// Returns the server that takes proposals, or 0. A candidate takes its own.
  [[nodiscard]] ServerId leader() const {
    return own.role == Role::follower ? own.leader_ballot.server : config.id;
  }
  /// Returns the last slot of the decided prefix.
  [[nodiscard]] LogIndex decided() const { return storage.decided.length(); }
  /// Returns the variables that survive a crash, including changes that are not on disk yet.
  [[nodiscard]] const Values& stable() const { return storage.state.values(); }
  Values& edit_stable() {
    has_open_write = true;
    return storage.state.edit();
  }
  /// Returns the write that will hold every change so far.
  [[nodiscard]] uint64_t latest_write() const { return storage.state.written() + (has_open_write ? 1 : 0); }

  void start_resend_timer() { resend_at = std::min(resend_at, now + config.resend_ticks); }
  [[nodiscard]] bool is_overdue(uint64_t sent_at) const { return sent_at + config.resend_ticks <= now; }

  /// The message leaves once `write` is on disk, so that a crash cannot take back what it says.
  void send(ServerId to, Body<T> body, uint64_t write = 0) {
    outbox.send_after(write, {config.id, to, std::move(body)});
  }
  void send_to_each(ServerSet servers, const Body<T>& body, uint64_t write = 0) {
    for (const ServerId to : servers_in(servers)) send(to, body, write);
  }
  /// Starts writing the changes to disk, and adds the messages that may leave now to `out`.
  void flush(std::vector<Message<T>>& out) {
    if (std::exchange(has_open_write, false)) storage.state.commit();
    outbox.release(out, [&](const Message<T>&) { return storage.state.durable(); });
  }

  void add_to(Hasher& hasher) const {
    // Durable::add_to() hashes the storage.
    PAXO_HASH_MEMBERS(hasher, add(has_open_write, own, outbox), add_clock(now, resend_at, ballot_write),
                      skip(config, rules, observer, storage));
    hasher.add_clock(storage.state.written(), storage.state.durable());
  }
};

}  // namespace paxoscope::multipaxos::detail
