// What the two roles of a server share: its settings, its stable storage and its outbox.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>
#include <variant>
#include <vector>

#include "base/hash_members.h"
#include "quorum_register/explain/explainer.h"
#include "quorum_register/messages.h"
#include "quorum_register/retry_rules.h"
#include "replica/observer.h"
#include "storage/outbox.h"

namespace paxoscope::quorum_register::detail {

/// At most this many messages wait for the disk. Further ones are lost, as they could be on the network.
inline constexpr size_t kMaxWaitingMessages = 4096;

/// Each handler of a role receives this as `server`.
template <class V, class K, class Storage>
struct ServerState {
  Config config;
  RuleSet rules{config.switches};
  paxoscope::detail::Observer<RuleSet, LineTracer> observer{rules, config.id, config.explain};
  Storage storage;
  /// Persists the incarnation. Queries and Stores wait for it, because a restart that used the same number
  /// again would repeat operation IDs and timestamps (A2).
  Write incarnation_write = begin_incarnation(storage);
  Outbox<Message<V, K>, kMaxWaitingMessages> outbox;
  /// Persists the timestamp of the latest write that has its home here. Every later message waits for it.
  std::optional<Write> timestamp_write;

  ServerState(const Config& own_config, Storage own_storage)
      : config(own_config), storage(std::move(own_storage)) {}

  /// Returns the variables that survive a crash, including changes that are not on disk yet.
  [[nodiscard]] const RegisterValues<V, K>& stable() const { return storage.values(); }
  [[nodiscard]] Written<V> own_copy(const K& key) const {
    const Cell<V, K>* cell = stable().find(key);
    return cell != nullptr ? cell->written : Written<V>{};
  }
  [[nodiscard]] bool has_room_for(const K& key) const {
    return stable().cells.size() < config.max_registers || stable().find(key) != nullptr;
  }

  /// Stores a client's numbered write at its home server. If another server learned the timestamp first, a
  /// crash could make this one forget it, and choose a second timestamp for the retry.
  void persist_timestamp(const K& key, const Written<V>& written) {
    Cell<V, K>& cell = storage.edit().at(key);
    if (written.stamp > cell.written.stamp) cell.written = written;
    remember_highest_clients(cell, written.session, config);
    timestamp_write = Write::commit(storage);
  }
  [[nodiscard]] bool is_persisting_timestamp() const {
    return timestamp_write && !timestamp_write->done(storage.durable());
  }

  void send(ServerId to, uint64_t id, Body<V, K> body) {
    if (is_persisting_timestamp()) return send_once_durable(incarnation_write, to, id, std::move(body));
    outbox.at_once.push_back({config.id, to, id, std::move(body)});
  }
  void send_once_durable(Write write, ServerId to, uint64_t id, Body<V, K> body) {
    if (timestamp_write) write = Write::later(write, *timestamp_write);
    outbox.send_after(write.number(), {config.id, to, id, std::move(body)});
  }
  /// Adds the messages that may leave now to `out`.
  void flush(std::vector<Message<V, K>>& out) {
    const uint64_t durable = storage.durable();
    for (const auto& [write, message] : outbox.waiting)
      observer.report(MessageHeld{message.to, std::holds_alternative<Query<K>>(message.body),
                                  std::holds_alternative<StoreAnswer>(message.body), write <= durable});
    outbox.release(out, [&](const Message<V, K>& message) {
      const bool is_store_reply = std::holds_alternative<StoreAnswer>(message.body);
      return rules.has(is_store_reply ? Switch::A2_durable : Switch::A2_start) ? durable : storage.written();
    });
  }

  void add_to(Hasher& hasher) const {
    // Durable::add_to() hashes the storage.
    PAXO_HASH_MEMBERS(hasher, add(outbox), add_clock(incarnation_write, timestamp_write),
                      skip(config, rules, observer, storage));
    hasher.add_clock(storage.written(), storage.durable());
  }

 private:
  static Write begin_incarnation(Storage& stable_storage) {
    ++stable_storage.edit().incarnation;
    return Write::commit(stable_storage);
  }
};

}  // namespace paxoscope::quorum_register::detail
