// The quorum register, as coordinator of requests: asking a quorum, storing on one (rules A1, A2, A4). Part of
// quorum_register.h.
#pragma once

namespace paxoscope::quorum_register {

template <class V, class K, class StateType, class Observer>
Result<uint64_t, Refusal> QuorumRegister<V, K, StateType, Observer>::request(RequestType request) {
  const bool writes = request.kind == RequestKind::write;
  if (last_number_ == UINT32_MAX)
    return Refusal::of(RefusalKind::numbers_used_up, "this server has run out of request IDs and must be restarted");
  if (operations_.size() + settled_.size() >= static_cast<size_t>(config_.max_running) + config_.max_waiting)
    return Refusal::of(RefusalKind::busy, std::to_string(operations_.size()) + " requests are already pending; try again later");
  if (writes && values().cells.size() >= config_.max_registers && values().find(request.key) == nullptr)
    return Refusal::of(RefusalKind::too_many_registers,
                       "the limit of " + std::to_string(config_.max_registers) + " registers has been reached; write to an existing key");
  const uint64_t id = static_cast<uint64_t>(values().incarnation) << 32 | ++last_number_;
  writes ? PAXO_LINE(lines_, "request.on", "write {}", traced_value(request.value))
         : PAXO_LINE(lines_, "request.on", "read");
  PAXO_LINE(lines_, "request.id", "{}, {}", values().incarnation, last_number_);
  if (config_.reads == Reads::local && PAXO_IF(lines_, "request.local", !writes, "")) {
    const Written<V> written = held(request.key);
    settled_.push_back({id, Outcome::read, written.stamp, written.value, false});
    return id;
  }
  OperationType& operation = operations_.emplace_back();
  operation.id = id;
  operation.request = std::move(request);
  operation.asked_at = operation.sent_at = now_;
  begin_waiting();
  return id;
}

template <class V, class K, class StateType, class Observer>
void QuorumRegister<V, K, StateType, Observer>::begin_waiting() {
  // They are begun in the order in which they came, but end in any.
  uint32_t running = 0;
  for (const OperationType& operation : operations_) running += operation.phase != Phase::waiting ? 1 : 0;
  for (OperationType& operation : operations_) {
    if (running >= config_.max_running) return;
    if (operation.phase != Phase::waiting) continue;
    begin(operation);
    ++running;
  }
}

template <class V, class K, class StateType, class Observer>
void QuorumRegister<V, K, StateType, Observer>::begin(OperationType& operation) {
  const bool writes = operation.request.kind == RequestKind::write;
  PAXO_LINE(lines_, "request.start", "");
  if (!PAXO_STEP(lines_, "request.query", on(Switch::A2_highest), writes, "") && writes) {
    operation.written = held(operation.request.key);
    begin_store(operation);
    return;
  }
  operation.phase = Phase::query;
  PAXO_LINE(lines_, "request.send", "{}", line_servers(config_.members));
  send_round(operation);
}

/// To all who have not answered in this phase, itself included.
template <class V, class K, class StateType, class Observer>
void QuorumRegister<V, K, StateType, Observer>::send_round(OperationType& operation) {
  const RequestType& request = operation.request;
  operation.sent_at = now_;
  for (ServerId to : servers_in(config_.members & ~operation.answered)) {
    if (operation.phase == Phase::query)
      send_after(start_write_, to, operation.id, Query<K>{request.key, request.session});
    else
      send_after(start_write_, to, operation.id, Store<V, K>{request.key, operation.written});
  }
}

template <class V, class K, class StateType, class Observer>
auto QuorumRegister<V, K, StateType, Observer>::find(uint64_t id, Phase phase) -> OperationType* {
  for (OperationType& operation : operations_)
    if (operation.phase == phase && (operation.id == id || !on(Switch::A3_operation))) return &operation;
  return nullptr;
}

/// A3: each server counts once. Returns whether the answer counted, and reports the test as the pseudo-code
/// line `line`.
template <class V, class K, class StateType, class Observer>
bool QuorumRegister<V, K, StateType, Observer>::count(const char* line, OperationType& operation,
                                                      ServerId from) {
  if (PAXO_RULE(lines_, line, on(Switch::A3_once), contains(operation.answered, from), "{}, {}",
                line_server(from), line_servers(operation.answered)))
    return false;
  operation.answered |= server_bit(from);
  ++operation.answers;
  return true;
}

template <class V, class K, class StateType, class Observer>
void QuorumRegister<V, K, StateType, Observer>::handle_query_answer(const Message<V, K>& m, const QueryAnswer<V>& answer) {
  OperationType* operation = find(m.operation, Phase::query);
  const Stamp& stamp = answer.written.stamp;
  PAXO_LINE(lines_, "found.on", "{}, {}, {}", static_cast<uint32_t>(m.operation), traced_stamp(stamp),
            traced_value(answer.written.value));
  (void)PAXO_STEP(lines_, "found.operation", on(Switch::A3_operation),
                  operation != nullptr && operation->id != m.operation, "");
  if (PAXO_IF(lines_, "found.none", operation == nullptr, "")) return;
  operation->repeated |= answer.repeated;
  const Stamp& highest = operation->written.stamp;
  if (PAXO_IF(lines_, "found.newer", stamp > highest, "{} > {}", traced_stamp(stamp),
              traced_stamp(highest)) ||
      !PAXO_STEP(lines_, "found.older", on(Switch::A1_highest), stamp < highest, ""))
    operation->written = answer.written;
  if (!count("found.repeat", *operation, m.from)) return;
  const uint32_t answers = operation->answers;
  PAXO_LINE(lines_, "found.count", "{}", answers);
  if (PAXO_IF(lines_, "found.quorum", answers < config_.to_read(), "{} < {}", answers, config_.to_read()))
    return;
  // The rule acts on the quorum sizes, when the server starts.
  (void)PAXO_STEP(lines_, "found.intersect", on(Switch::A4_intersect),
                  answers + config_.to_write() <= count_of(config_.members), "{} + {} > {}", answers,
                  config_.to_write(), count_of(config_.members));
  if (PAXO_IF(lines_, "found.write", operation->request.kind == RequestKind::write, "") ||
      PAXO_STEP(lines_, "found.write-back", on(Switch::A1_write_back), true, ""))
    begin_store(*operation);
  else
    settle(*operation, Outcome::read);
}

/// A2: above all that a quorum holds, and named by this start and this request.
template <class V, class K, class StateType, class Observer>
Stamp QuorumRegister<V, K, StateType, Observer>::next_stamp(const OperationType& operation) const {
  Stamp stamp;
  stamp.number = operation.written.stamp.number + 1;
  PAXO_LINE(lines_, "stamp.number", "{} → {}", stamp.number - 1, stamp.number);
  if (PAXO_STEP(lines_, "stamp.server", on(Switch::A2_server), true, "{}", line_server(config_.id)))
    stamp.writer.server = config_.id;
  if (PAXO_STEP(lines_, "stamp.incarnation", on(Switch::A2_incarnation), true, "{}", values().incarnation))
    stamp.writer.incarnation = values().incarnation;
  const auto counter = static_cast<uint32_t>(operation.id);
  if (PAXO_STEP(lines_, "stamp.counter", on(Switch::A2_counter), true, "{}", counter))
    stamp.writer.counter = counter;
  return stamp;
}

template <class V, class K, class StateType, class Observer>
void QuorumRegister<V, K, StateType, Observer>::begin_store(OperationType& operation) {
  const RequestType& request = operation.request;
  PAXO_LINE(lines_, "begin.on", "");
  if (PAXO_IF(lines_, "begin.write", request.kind == RequestKind::write && !operation.repeated, "")) {
    note(Rule::A2, "{s} picks a timestamp above {0}: that is the highest one reported by a quorum of {1}",
         {note_count("highest", operation.written.stamp.number), note_count("answers", operation.answers)});
    operation.written = {next_stamp(operation), request.value, request.session};
    PAXO_LINE(lines_, "stamp.value", "{}", traced_value(request.value));
  } else {
    note(Rule::A1, "{s} writes back the value with timestamp {0}: that is the highest one reported by a quorum of {1}",
         {note_count("highest", operation.written.stamp.number), note_count("answers", operation.answers)});
  }
  operation.phase = Phase::store;
  operation.answered = 0;
  operation.answers = 0;
  PAXO_LINE(lines_, "begin.reset", "");
  PAXO_LINE(lines_, "begin.send", "{}, {}", traced_stamp(operation.written.stamp),
            traced_value(operation.written.value));
  send_round(operation);
}

template <class V, class K, class StateType, class Observer>
void QuorumRegister<V, K, StateType, Observer>::handle_store_answer(const Message<V, K>& m) {
  OperationType* operation = find(m.operation, Phase::store);
  PAXO_LINE(lines_, "stored.on", "{}", static_cast<uint32_t>(m.operation));
  (void)PAXO_STEP(lines_, "stored.operation", on(Switch::A3_operation),
                  operation != nullptr && operation->id != m.operation, "");
  if (PAXO_IF(lines_, "stored.none", operation == nullptr, "")) return;
  const bool writes = operation->request.kind == RequestKind::write;
  if (!count("stored.repeat", *operation, m.from)) return;
  const uint32_t answers = operation->answers;
  const bool too_few = answers < config_.to_write();
  PAXO_LINE(lines_, "stored.count", "{}", answers);
  if (PAXO_IF(lines_, "stored.read", !writes && too_few, "{}\n{} < {}", writes ? "write" : "read", answers,
              config_.to_write()))
    return;
  if (PAXO_RULE(lines_, "stored.quorum", on(Switch::A2_majority), writes && too_few, "{}\n{} < {}",
                writes ? "write" : "read", answers, config_.to_write()))
    return;
  PAXO_LINE(lines_, "stored.answer", "{}", traced_value(operation->written.value));
  note(Rule::A4, "{s} has stored timestamp {0} on a quorum of {1}: every later read quorum will see it",
       {note_count("timestamp", operation->written.stamp.number), note_count("answers", operation->answers)});
  settle(*operation, !writes ? Outcome::read : operation->repeated ? Outcome::repeated : Outcome::written);
}

template <class V, class K, class StateType, class Observer>
void QuorumRegister<V, K, StateType, Observer>::settle(OperationType& operation, Outcome outcome) {
  Settled<V>& settled = settled_.emplace_back();
  settled.operation = operation.id;
  settled.outcome = outcome;
  settled.stamp = operation.written.stamp;
  if (outcome == Outcome::read) settled.value = std::move(operation.written.value);
  if (outcome == Outcome::gave_up)
    settled.may_take_effect = operation.request.kind == RequestKind::write && operation.phase == Phase::store;
  operations_.erase(operations_.begin() + (&operation - operations_.data()));
  begin_waiting();
}

template <class V, class K, class StateType, class Observer>
void QuorumRegister<V, K, StateType, Observer>::tick(uint32_t ticks) {
  now_ += ticks;
  for (size_t i = 0; config_.give_up_ticks != 0 && i < operations_.size();) {
    if (now_ - operations_[i].asked_at >= config_.give_up_ticks)
      settle(operations_[i], Outcome::gave_up);
    else
      ++i;
  }
  for (OperationType& operation : operations_) {
    const uint64_t waited = now_ - operation.sent_at;
    if (operation.phase == Phase::waiting || waited < config_.resend_ticks) continue;
    // Without A3.resend an operation stays overdue; it is reported once per period.
    if (on(Switch::A3_resend) || waited % config_.resend_ticks < ticks) resend(operation);
  }
}

template <class V, class K, class StateType, class Observer>
void QuorumRegister<V, K, StateType, Observer>::resend(OperationType& operation) {
  PAXO_LINE(lines_, "resend.on", "{}", static_cast<uint32_t>(operation.id));
  if (PAXO_STEP(lines_, "resend.send", on(Switch::A3_resend), true, "\n{}",
                line_servers(config_.members & ~operation.answered)))
    send_round(operation);
}

template <class V, class K, class StateType, class Observer>
void QuorumRegister<V, K, StateType, Observer>::fire_resend() {
  for (OperationType& operation : operations_)
    if (operation.phase != Phase::waiting) resend(operation);
}

template <class V, class K, class StateType, class Observer>
uint32_t QuorumRegister<V, K, StateType, Observer>::ticks_to_next_timer() const {
  uint64_t least = UINT32_MAX;
  const auto due = [&](uint64_t since, uint32_t after) {
    least = std::min(least, now_ - since >= after ? 1 : since + after - now_);
  };
  for (const OperationType& operation : operations_) {
    if (config_.give_up_ticks != 0) due(operation.asked_at, config_.give_up_ticks);
    if (operation.phase != Phase::waiting && on(Switch::A3_resend)) due(operation.sent_at, config_.resend_ticks);
  }
  return static_cast<uint32_t>(least);
}

}  // namespace paxoscope::quorum_register
