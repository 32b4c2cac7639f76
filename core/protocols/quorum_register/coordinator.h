// The coordinator: the role in which a server carries out its clients' reads and writes.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/assert.h"
#include "base/hash_members.h"
#include "quorum_register/request.h"
#include "quorum_register/safety_rules.h"
#include "quorum_register/server_state.h"

namespace paxoscope::quorum_register::detail {

/// Takes each operation through two phases. It queries a read quorum for the highest timestamp, and then
/// stores on a write quorum: a write its own value, and a read the value that it found. A crash loses all of
/// its state.
template <class V, class K, class Server>
class Coordinator {
 public:
  using Operation = quorum_register::Operation<V, K>;

  /// Returns the ID of the new operation.
  Result<uint64_t, Refusal> handle_request(Server& server, Request<V, K>&& request) {
    const Config& config = server.config;
    const bool writes = request.kind == RequestKind::write;
    if (last_counter_ == UINT32_MAX)
      return Refusal::of(RefusalKind::numbers_used_up,
                         "this server has run out of request IDs and must be restarted");
    if (operations_.size() + results_.size() >= static_cast<size_t>(config.max_running) + config.max_waiting)
      return Refusal::of(RefusalKind::busy, std::to_string(operations_.size()) +
                                                " requests are already pending; try again later");
    if (writes && !server.has_room_for(request.key))
      return Refusal::of(RefusalKind::too_many_registers,
                         "the limit of " + std::to_string(config.max_registers) +
                             " registers has been reached; write to an existing key");
    if (std::optional<Refusal> refusal = check_retry(server, request))
      return tl::unexpected<Refusal>(std::move(*refusal));

    const uint64_t id = static_cast<uint64_t>(server.stable().incarnation) << 32 | ++last_counter_;
    server.observer.report(RequestReceived<V>{id, writes ? &request.value : nullptr, config.reads});
    if (!writes && config.reads == Reads::local) {
      const Written<V> own = server.own_copy(request.key);
      results_.push_back({id, Outcome::read, own.stamp, own.value, false});
      return id;
    }
    Operation& operation = operations_.emplace_back();
    operation.id = id;
    operation.request = std::move(request);
    operation.asked_at = operation.sent_at = now_;
    start_waiting_operations(server);
    return id;
  }

  /// Returns why this server refuses a write because of its session, if it does.
  static std::optional<Refusal> check_retry(const Server& server, const Request<V, K>& request) {
    if (request.kind != RequestKind::write) return std::nullopt;
    return check_session(request.session, server.stable().find(request.key), server.config);
  }

  /// Keeps the attempts of a write that have not reached their store phase from choosing a second timestamp.
  void adopt_timestamp(const WriteTimestamp& chosen) {
    for (Operation& operation : operations_)
      if (operation.request.write_id == chosen.write_id && operation.phase != Phase::store)
        operation.adopted = chosen.stamp;
  }

  void handle_query_reply(Server& server, ServerId from, uint64_t id, const QueryAnswer<V>& reply) {
    Operation* const operation = find_operation(server, id, Phase::query);
    server.observer.report(QueryReplyReceived<V>{id, operation ? operation->id : 0, reply.written});
    if (operation == nullptr) return;

    operation->repeated |= reply.repeated;
    Written<V>& highest = operation->written;
    server.observer.report(TimestampsCompared{reply.written.stamp, highest.stamp});
    if (replaces_highest(reply.written.stamp, highest.stamp, server.rules)) highest = reply.written;

    server.observer.report(SenderChecked{Phase::query, from, operation->answered});
    if (is_duplicate_reply(from, operation->answered, server.rules)) return;
    count_reply(*operation, from);

    server.observer.report(QueryRepliesCounted{operation->answers, is_write(*operation), server.config});
    if (!has_read_quorum(operation->answers, server.config)) return;
    if (is_home_write(server, *operation)) return resume_home_write(server, *operation);
    if (needs_store_phase(is_write(*operation), server.rules)) return start_store_phase(server, *operation);
    finish(server, *operation, Outcome::read);
  }

  void handle_store_reply(Server& server, ServerId from, uint64_t id) {
    Operation* const operation = find_operation(server, id, Phase::store);
    server.observer.report(StoreReplyReceived{id, operation ? operation->id : 0});
    if (operation == nullptr) return;

    server.observer.report(SenderChecked{Phase::store, from, operation->answered});
    if (is_duplicate_reply(from, operation->answered, server.rules)) return;
    count_reply(*operation, from);

    const uint32_t replies = operation->answers, quorum = server.config.to_write();
    const bool writes = is_write(*operation);
    const bool has_quorum = has_write_quorum(replies, quorum, writes, server.rules);
    server.observer.report(
        StoreRepliesCounted{operation->written.stamp, replies, quorum, writes, has_quorum});
    if (!has_quorum) return;

    server.observer.report(OperationCompleted<V>{operation->written.value});
    if (!writes) return finish(server, *operation, Outcome::read);
    finish(server, *operation, operation->repeated ? Outcome::repeated : Outcome::written);
  }

  // ---- Timeouts, which safety does not depend on

  void advance_clock(uint32_t ticks) { now_ += ticks; }

  /// Acts on the timeouts that have expired within the last `ticks`.
  void handle_timeouts(Server& server, uint32_t ticks) {
    const Config& config = server.config;
    for (size_t i = 0; config.give_up_ticks != 0 && i < operations_.size();) {
      if (now_ - operations_[i].asked_at >= config.give_up_ticks)
        finish(server, operations_[i], Outcome::gave_up);
      else
        ++i;
    }
    for (Operation& operation : operations_) {
      const uint64_t waited = now_ - operation.sent_at;
      if (operation.phase == Phase::waiting || waited < config.resend_ticks) continue;
      // Without retransmission an operation stays overdue, and is reported once per period.
      if (server.rules.has(Switch::A3_resend) || waited % config.resend_ticks < ticks)
        resend(server, operation);
    }
  }

  void resend_all(Server& server) {
    for (Operation& operation : operations_)
      if (operation.phase != Phase::waiting) resend(server, operation);
  }

  [[nodiscard]] uint32_t ticks_to_next_timeout(const Server& server) const {
    uint64_t earliest = UINT32_MAX;
    const auto consider = [&](uint64_t since, uint32_t timeout) {
      earliest = std::min(earliest, now_ - since >= timeout ? 1 : since + timeout - now_);
    };
    for (const Operation& operation : operations_) {
      if (server.config.give_up_ticks != 0) consider(operation.asked_at, server.config.give_up_ticks);
      if (operation.phase != Phase::waiting && server.rules.has(Switch::A3_resend))
        consider(operation.sent_at, server.config.resend_ticks);
    }
    return static_cast<uint32_t>(earliest);
  }

  std::vector<Settled<V>> take_results() { return std::exchange(results_, {}); }
  std::vector<WriteTimestamp> take_timestamps() { return std::exchange(timestamps_, {}); }
  [[nodiscard]] const std::vector<Operation>& operations() const { return operations_; }
  [[nodiscard]] uint64_t now() const { return now_; }

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(operations_, last_counter_), add_clock(now_), skip(results_, timestamps_));
  }

 private:
  /// Operations start in the order of their arrival, but can finish in any order.
  void start_waiting_operations(Server& server) {
    uint32_t running = 0;
    for (const Operation& operation : operations_) running += operation.phase != Phase::waiting ? 1 : 0;
    for (Operation& operation : operations_) {
      if (running >= server.config.max_running) return;
      if (operation.phase != Phase::waiting) continue;
      start_query_phase(server, operation);
      ++running;
    }
  }

  void start_query_phase(Server& server, Operation& operation) {
    server.observer.report(OperationStarted{is_write(operation), server.config.members});
    if (!needs_query_phase(is_write(operation), server.rules)) {
      operation.written = server.own_copy(operation.request.key);
      return start_store_phase(server, operation);
    }
    operation.phase = Phase::query;
    send_to_unanswered(server, operation);
  }

  /// Ends the query phase of a client's numbered write. An earlier attempt may have reached no other server,
  /// so this server's own copy counts even if its reply was not part of the quorum.
  void resume_home_write(Server& server, Operation& operation) {
    const Request<V, K>& request = operation.request;
    // Other writes have been stored since this one was accepted.
    if (check_retry(server, request) || !server.has_room_for(request.key))
      return finish(server, operation, Outcome::gave_up);
    if (const Cell<V, K>* own = server.stable().find(request.key)) {
      operation.repeated |= own->knows(request.session);
      if (own->written.stamp > operation.written.stamp) operation.written = own->written;
    }
    start_store_phase(server, operation);
  }

  void start_store_phase(Server& server, Operation& operation) {
    PAXO_ASSERT(operation.phase != Phase::store);
    // If another attempt of this write has a timestamp, a second one would apply it twice. The retry writes
    // back instead, as a read does. The quorum may have missed that attempt, so it counts like a reply.
    const Request<V, K>& request = operation.request;
    const bool uses_adopted = operation.adopted > operation.written.stamp;
    if (uses_adopted) operation.written = {operation.adopted, request.value, request.session};
    operation.repeated |= operation.adopted.number != 0;
    const bool is_new_write = is_write(operation) && !operation.repeated;
    const Writer writer{server.config.id, server.stable().incarnation, static_cast<uint32_t>(operation.id)};
    const Stamp highest = operation.written.stamp;
    server.observer.report(
        QueryPhaseEnded{highest, operation.answers, is_new_write ? &writer : nullptr, uses_adopted});
    operation.phase = Phase::store;
    if (is_new_write) {
      operation.written = {next_timestamp(highest, writer, server.rules), request.value, request.session};
      if (is_home_write(server, operation)) server.persist_timestamp(request.key, operation.written);
      if (request.write_id != 0)
        adopt_timestamp(timestamps_.emplace_back(WriteTimestamp{request.write_id, operation.written.stamp}));
    }

    operation.answered = 0;
    operation.answers = 0;
    server.observer.report(StoreSent<V>{operation.written, is_new_write});
    send_to_unanswered(server, operation);
  }

  /// Removes `operation`, which makes room for a waiting one.
  void finish(Server& server, Operation& operation, Outcome outcome) {
    Settled<V>& result = results_.emplace_back();
    result.operation = operation.id;
    result.outcome = outcome;
    result.stamp = operation.written.stamp;
    if (outcome == Outcome::read) result.value = std::move(operation.written.value);
    if (outcome == Outcome::gave_up)
      result.may_take_effect = is_write(operation) && operation.phase == Phase::store;
    operations_.erase(operations_.begin() + (&operation - operations_.data()));
    start_waiting_operations(server);
  }

  void resend(Server& server, Operation& operation) {
    server.observer.report(ResendTimedOut{operation.id, unanswered(server, operation)});
    if (server.rules.has(Switch::A3_resend)) send_to_unanswered(server, operation);
  }

  /// Sends the current phase's message. This server is a recipient like any other.
  void send_to_unanswered(Server& server, Operation& operation) {
    PAXO_ASSERT(operation.phase != Phase::waiting);
    const Request<V, K>& request = operation.request;
    const Write write = server.incarnation_write;
    operation.sent_at = now_;
    for (const ServerId to : servers_in(unanswered(server, operation))) {
      if (operation.phase == Phase::query)
        server.send_once_durable(write, to, operation.id, Query<K>{request.key, request.session});
      else
        server.send_once_durable(write, to, operation.id, Store<V, K>{request.key, operation.written});
    }
  }

  /// Returns null if the reply's phase is over.
  Operation* find_operation(const Server& server, uint64_t reply_id, Phase phase) {
    for (Operation& operation : operations_)
      if (operation.phase == phase && is_reply_to(operation.id, reply_id, server.rules)) return &operation;
    return nullptr;
  }

  static void count_reply(Operation& operation, ServerId from) {
    operation.answered |= server_bit(from);
    ++operation.answers;
  }
  static ServerSet unanswered(const Server& server, const Operation& operation) {
    return server.config.members & ~operation.answered;
  }
  static bool is_write(const Operation& operation) { return operation.request.kind == RequestKind::write; }
  static bool is_home_write(const Server& server, const Operation& operation) {
    return is_write(operation) && has_home_server(operation.request.session, server.config);
  }

  std::vector<Operation> operations_;  ///< Ascending by ID.
  std::vector<Settled<V>> results_;
  std::vector<WriteTimestamp> timestamps_;
  uint32_t last_counter_ = 0;  ///< Numbers the requests of this incarnation.
  uint64_t now_ = 0;           ///< In ticks since the server started.
};

}  // namespace paxoscope::quorum_register::detail
