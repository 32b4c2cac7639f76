// A register that a few servers share without a leader or a log. Any server coordinates a read or a write, by
// querying a quorum and storing on one. The code does no I/O: the host passes in requests, messages, time and
// completed disk writes, and takes out messages and results.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>
#include <variant>
#include <vector>

#include "base/hash_members.h"
#include "quorum_register/coordinator.h"
#include "quorum_register/responder.h"

namespace paxoscope::quorum_register {

/// One server, which passes each event to its coordinator or its responder. It holds an independent register
/// for each key K, whose value is V{} until it is written. Copies belong to one thread.
///
/// StateType is a RegisterState.
template <class V, class K = OneKey, class StateType = MemoryValues<RegisterValues<V, K>>>
class QuorumRegister {
  static_assert(RegisterState<StateType, V, K>);

 public:
  static constexpr bool kTalksToItself = false;
  using State = StateType;
  using MessageType = Message<V, K>;
  using RequestType = Request<V, K>;
  using OperationType = Operation<V, K>;
  using Values = RegisterValues<V, K>;

  /// Starts a server. If `storage` has been used before, this is a restart.
  static Result<QuorumRegister> with(const Config& config, State storage) {
    if (Result<void> valid = validate(config); !valid) return tl::unexpected<Error>(valid.error());
    return QuorumRegister(config, std::move(storage));
  }

  // ---- Clients

  /// Returns the operation ID that take_settled() will name. The request starts at once, unless
  /// Config::max_running others are running.
  Result<uint64_t, Refusal> request(RequestType request) {
    return coordinator_.handle_request(server_, std::move(request));
  }
  /// Returns the refusal that request() would give because of the request's session, if any.
  std::optional<Refusal> check_retry(const RequestType& request) const {
    return coordinator_.check_retry(server_, request);
  }
  /// Returns the operations that have finished since the last call.
  std::vector<Settled<V>> take_settled() { return coordinator_.take_results(); }
  /// Returns the timestamps that writes with a Request::write_id have been given here since the last call.
  std::vector<WriteTimestamp> take_timestamps() { return coordinator_.take_timestamps(); }
  /// Makes the open attempts of that write finish it with that timestamp.
  void adopt_timestamp(const WriteTimestamp& chosen) { coordinator_.adopt_timestamp(chosen); }

  // ---- Time

  void tick(uint32_t ticks = 1) {
    coordinator_.advance_clock(ticks);
    coordinator_.handle_timeouts(server_, ticks);
  }
  /// Returns UINT32_MAX if no timer is running. The host may skip fewer ticks with pass_quiet_ticks().
  uint32_t ticks_to_next_timer() const { return coordinator_.ticks_to_next_timeout(server_); }
  void pass_quiet_ticks(uint32_t ticks) { coordinator_.advance_clock(ticks); }
  /// Retransmits to every server that has not replied.
  void fire_resend() { coordinator_.resend_all(server_); }

  // ---- Messages and the disk

  void handle(const Message<V, K>& message) {
    const auto& [from, to, id, body] = message;
    if (to != config().id || !contains(config().members, from)) return;
    if (const auto* query = std::get_if<Query<K>>(&body))
      responder_.handle_query(server_, from, id, *query);
    else if (const auto* reply = std::get_if<QueryAnswer<V>>(&body))
      coordinator_.handle_query_reply(server_, from, id, *reply);
    else if (const auto* store = std::get_if<Store<V, K>>(&body))
      responder_.handle_store(server_, from, id, *store);
    else
      coordinator_.handle_store_reply(server_, from, id);
  }
  void completed(uint64_t write) { server_.storage.set_durable(write); }
  /// Commits the storage's changes, and adds the messages that may leave now to `out`. Messages to this
  /// server itself are handled at once. Call it after each call that may change something, and whenever
  /// State::durable() has advanced.
  void take_outgoing(std::vector<Message<V, K>>& out) {
    const auto flush = [&](std::vector<Message<V, K>>& messages) {
      responder_.persist_and_acknowledge(server_);
      server_.flush(messages);
    };
    take_for_others(config().id, out, flush, [&](const Message<V, K>& own) { handle(own); });
  }

  // ---- Inspection

  const Config& config() const { return server_.config; }
  const State& storage() const { return server_.storage; }
  State& storage() { return server_.storage; }
  uint64_t written() const { return server_.storage.written(); }
  const Values& values() const { return server_.stable(); }
  /// Returns this server's copy of a register. Its timestamp is 0 if nothing has been stored.
  Written<V> held(const K& key = {}) const { return server_.own_copy(key); }
  /// Returns the unfinished requests, in the order of their arrival.
  const std::vector<OperationType>& operations() const { return coordinator_.operations(); }
  /// Returns how many messages wait for a disk write.
  size_t waiting_for_disk() const { return server_.outbox.waiting.size() + responder_.due_replies().size(); }
  /// Returns an invariant that did not hold, or null.
  const char* broken_fact() const { return responder_.broken_invariant(); }
  /// Returns which rules have acted since the last call.
  std::vector<Note> take_notes() { return server_.observer.notes().take(); }
  /// Reports executed pseudo-code lines to `lines`.
  void trace_lines(LineTracer lines) { server_.observer.trace_lines(lines); }

  /// Hashes the volatile state, but not the contents of storage().
  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(server_, responder_, coordinator_)); }

 private:
  using Server = detail::ServerState<V, K, State>;

  QuorumRegister(const Config& config, State storage)
      : server_(config, std::move(storage)), responder_(server_) {}

  Server server_;
  detail::Responder<V, K, Server> responder_;
  detail::Coordinator<V, K, Server> coordinator_;
};

}  // namespace paxoscope::quorum_register
