// The responder: the role in which a server keeps its copy of each register, and answers coordinators.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "base/hash_members.h"
#include "quorum_register/safety_rules.h"
#include "quorum_register/server_state.h"

namespace paxoscope::quorum_register::detail {

/// Answers Queries and Stores. Apart from ServerState::persist_timestamp(), it alone changes the registers on
/// stable storage. A register's timestamp never decreases, and a Store is acknowledged only once that
/// timestamp or a higher one is on disk.
template <class V, class K, class Server>
class Responder {
 public:
  /// A Store that is acknowledged with the next disk write.
  struct DueReply {
    ServerId to;
    uint64_t id;

    void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(to, id)); }
  };

  explicit Responder(const Server& server) : last_write_(server.incarnation_write) {}

  /// The reply promises nothing, so it does not wait until the value is on disk.
  void handle_query(Server& server, ServerId from, uint64_t id, const Query<K>& query) {
    QueryAnswer<V> reply;
    if (const Cell<V, K>* cell = server.stable().find(query.key)) {
      reply.written = cell->written;
      reply.repeated = server.config.drop_repeats && cell->knows(query.session);
    }
    server.observer.report(QueryAnswered<V>{id, reply.written});
    server.send(from, id, std::move(reply));
  }

  void handle_store(Server& server, ServerId from, uint64_t id, const Store<V, K>& store) {
    server.observer.report(StoreReceived<V>{id, store.written});
    // A read of a register that was never written has nothing to write back.
    if (store.written.stamp.number != 0) {
      if (!server.has_room_for(store.key)) return;
      store_if_newer(server, store.key, store.written);
      remember_session(server, store.key, store.written.session);
    }
    if (due_replies_.size() < kMaxWaitingMessages) due_replies_.push_back({from, id});
  }

  /// Starts one disk write for all Stores since the last call, and acknowledges them once it is durable (A2).
  /// A Store that changed nothing waits too, because the newer value may not be on disk yet.
  void persist_and_acknowledge(Server& server) {
    if (std::exchange(has_open_write_, false)) last_write_ = Write::commit(server.storage);
    for (const auto [to, id] : due_replies_) server.send_once_durable(last_write_, to, id, StoreAnswer{});
    due_replies_.clear();
  }

  [[nodiscard]] const std::vector<DueReply>& due_replies() const { return due_replies_; }
  /// Returns an invariant that did not hold, or null.
  [[nodiscard]] const char* broken_invariant() const {
    return has_seen_shared_timestamp_ ? "a timestamp identifies exactly one write" : nullptr;
  }

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(has_open_write_, has_seen_shared_timestamp_, due_replies_),
                      add_clock(last_write_));
  }

 private:
  void store_if_newer(Server& server, const K& key, const Written<V>& written) {
    const Cell<V, K>* cell = server.stable().find(key);
    const Stamp stored = cell != nullptr ? cell->written.stamp : Stamp{};
    if (cell != nullptr && written.stamp == stored && !(written.value == cell->written.value))
      has_seen_shared_timestamp_ = true;

    const bool replaces = replaces_stored(written.stamp, stored, server.rules);
    server.observer.report(StoreChecked{written.stamp, stored, replaces});
    if (replaces) edit_cell(server, key).written = written;
  }

  /// Lets a later Query recognize a retry of this write, even after it has been overwritten.
  void remember_session(Server& server, const K& key, const Session& session) {
    if (!server.config.drop_repeats || !session || server.stable().find(key)->knows(session)) return;
    if (server.config.retry_anywhere)
      edit_cell(server, key).remember(session, server.config.max_sessions);
    else
      remember_highest_clients(edit_cell(server, key), session, server.config);
  }

  Cell<V, K>& edit_cell(Server& server, const K& key) {
    has_open_write_ = true;
    return server.storage.edit().at(key);
  }

  Write last_write_;
  bool has_open_write_ = false;  ///< The storage has changed since `last_write_`.
  bool has_seen_shared_timestamp_ = false;
  std::vector<DueReply> due_replies_;
};

}  // namespace paxoscope::quorum_register::detail
