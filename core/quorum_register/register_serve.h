// The quorum register, as one of the servers that are asked (rule A3), and how messages leave. Part of quorum_register.h.
#pragma once

namespace paxoscope::quorum_register {

template <class V, class K, class StateType, class Observer>
void QuorumRegister<V, K, StateType, Observer>::handle(const Message<V, K>& m) {
  if (m.to != config_.id || !contains(config_.members, m.from)) return;
  if (const auto* query = std::get_if<Query<K>>(&m.body))
    handle_query(m, *query);
  else if (const auto* query_answer = std::get_if<QueryAnswer<V>>(&m.body))
    handle_query_answer(m, *query_answer);
  else if (const auto* store = std::get_if<Store<V, K>>(&m.body))
    handle_store(m, *store);
  else
    handle_store_answer(m);
}

template <class V, class K, class StateType, class Observer>
void QuorumRegister<V, K, StateType, Observer>::handle_query(const Message<V, K>& m, const Query<K>& query) {
  const Cell<V, K>* cell = values().find(query.key);
  QueryAnswer<V> answer;
  if (cell != nullptr) {
    answer.written = cell->written;
    answer.repeated = config_.drop_repeats && cell->knows(query.session);
  }
  PAXO_LINE(lines_, "query.on", "{}", static_cast<uint32_t>(m.operation));
  PAXO_LINE(lines_, "query.reply", "{}, {}", traced_stamp(answer.written.stamp),
            traced_value(answer.written.value));
  send(m.from, m.operation, std::move(answer));
}

template <class V, class K, class StateType, class Observer>
void QuorumRegister<V, K, StateType, Observer>::handle_store(const Message<V, K>& m, const Store<V, K>& store) {
  PAXO_LINE(lines_, "store.on", "{}, {}, {}", static_cast<uint32_t>(m.operation),
            traced_stamp(store.written.stamp), traced_value(store.written.value));
  if (!hold(store)) return;
  // One commit for all that arrive together; more than these are lost, as on a network.
  if (due_.size() < kMostWaiting) due_.push_back({m.from, m.operation});
}

/// A3. False: there is no room for another register, so it is not held and not acknowledged.
template <class V, class K, class StateType, class Observer>
bool QuorumRegister<V, K, StateType, Observer>::hold(const Store<V, K>& store) {
  const Written<V>& written = store.written;
  if (written.stamp.number == 0) return true;  // a read of what was never written
  const Cell<V, K>* held = values().find(store.key);
  if (held == nullptr && values().cells.size() >= config_.max_registers) return false;
  const bool newer = held == nullptr || written.stamp > held->written.stamp;
  if (held != nullptr && written.stamp == held->written.stamp)
    fact(written.value == held->written.value, "a timestamp identifies exactly one write");
  if (PAXO_IF(lines_, "store.newer", newer, "{} > {}", traced_stamp(written.stamp),
              traced_stamp(held == nullptr ? Stamp{} : held->written.stamp)) ||
      !PAXO_STEP(lines_, "store.older", on(Switch::A3_order), written.stamp < held->written.stamp, "")) {
    note(Rule::A3, "{s} stores {1}'s write with timestamp {0}",
         {note_count("timestamp", written.stamp.number), note_server("writer", written.stamp.writer.server)});
    storage_.edit().at(store.key).written = written;
    dirty_ = true;
  }
  if (config_.drop_repeats && written.session && !values().find(store.key)->knows(written.session)) {
    storage_.edit().at(store.key).remember(written.session, config_.max_sessions);
    dirty_ = true;
  }
  return true;
}

/// What was stored since the last time becomes one write. A store that changed nothing waits for the newest write, which
/// holds what was newer.
template <class V, class K, class StateType, class Observer>
void QuorumRegister<V, K, StateType, Observer>::commit_stores() {
  if (dirty_) write_ = Write::commit(storage_);
  dirty_ = false;
  for (const DueAnswer& due : due_) send_after(write_, due.to, due.operation, StoreAnswer{});
  due_.clear();
}

/// Reports the pseudo-code lines at which the outbox's messages wait for the disk, or are about to leave.
template <class V, class K, class StateType, class Observer>
void QuorumRegister<V, K, StateType, Observer>::trace_waiting() const {
  for (const auto& waiting : outbox_.waiting) {
    const bool pending = waiting.write > storage_.durable();
    const char* const state = pending ? "not yet" : "on disk";
    if (std::holds_alternative<StoreAnswer>(waiting.message.body)) {
      if (!PAXO_STEP(lines_, "store.wait", on(Switch::A2_durable), pending, state) || !pending)
        PAXO_LINE(lines_, "store.reply", "to {}", line_server(waiting.message.to));
    } else if (pending || std::holds_alternative<Query<K>>(waiting.message.body)) {
      (void)PAXO_STEP(lines_, "request.wait", on(Switch::A2_start), pending, state);
    }
  }
}

/// A coordinator is one of the servers: what it says to itself never leaves.
template <class V, class K, class StateType, class Observer>
void QuorumRegister<V, K, StateType, Observer>::take_outgoing(std::vector<Message<V, K>>& out) {
  const auto durable_for = [&](const Message<V, K>& message) {
    const bool answers = std::holds_alternative<StoreAnswer>(message.body);
    return on(answers ? Switch::A2_durable : Switch::A2_start) ? storage_.durable() : storage_.written();
  };
  const auto take = [&](std::vector<Message<V, K>>& said) {
    commit_stores();
    if (PAXO_TRACING(lines_)) trace_waiting();
    outbox_.release(said, durable_for);
  };
  take_for_others(config_.id, out, take, [&](const Message<V, K>& message) { handle(message); });
}

template <class V, class K, class StateType, class Observer>
void QuorumRegister<V, K, StateType, Observer>::add_to(Hasher& hasher) const {
  HashWriter(hasher).value(values());
  hasher.add(storage_.written() - storage_.durable(),
             (static_cast<uint64_t>(last_number_) << 1) | (dirty_ ? 1 : 0), outbox_.at_once.size());
  for (const Message<V, K>& message : outbox_.at_once) HashWriter(hasher).value(message);
  for (const auto& [write, message] : outbox_.waiting) {
    hasher.add(write);
    HashWriter(hasher).value(message);
  }
  for (const DueAnswer& due : due_)
    hasher.add(due.to, due.operation);
  for (const OperationType& operation : operations_) operation.add_to(hasher, now_);
}

}  // namespace paxoscope::quorum_register
