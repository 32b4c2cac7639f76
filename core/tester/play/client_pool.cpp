#include "play/client_pool.h"

#include <algorithm>

#include "base/assert.h"

namespace paxoscope::testing {

void ClientPool::assign_client(Operation& operation) {
  PAXO_ASSERT(operation.id == kFirstCommand + static_cast<int64_t>(outcomes_.size()));
  auto client = std::find_if(clients_.begin(), clients_.end(), [&](const Client& one) {
    return one.server == operation.server && one.waits_for == 0 && !one.gave_up;
  });
  if (client == clients_.end()) client = clients_.insert(client, {operation.server});
  client->waits_for = operation.id;
  operation.client = static_cast<uint32_t>(client - clients_.begin()) + 1;
  outcomes_.push_back(Outcome::open);
}

void ClientPool::observe(const Transcript& transcript, const Event& event) {
  if (event.type == EventType::gave_up)
    clients_[transcript.operation(event.command).client - 1].gave_up = true;
  if (event.type != EventType::answered || is_answered(event.command)) return;
  const Operation& operation = transcript.operation(event.command);
  const Answer& answer = *event.answer;
  const bool error = answer.kind == Answer::Kind::failed || answer.kind == Answer::Kind::unknown;
  const bool result = operation.kind == OperationKind::write ? answer.kind == Answer::Kind::ok : !error;
  outcomes_[operation.id - kFirstCommand] = result ? Outcome::result : Outcome::error;
  clients_[operation.client - 1].waits_for = 0;
  // An operation of unknown outcome stays open in the history, so its client cannot begin another.
  clients_[operation.client - 1].gave_up |= answer.kind == Answer::Kind::unknown;
  const int64_t value = operation.kind == OperationKind::read ? answer.value.value_or(0) : operation.id;
  // A faulty node can return anything, but a cas must expect the number of an earlier operation.
  if (answer.kind == Answer::Kind::ok && is_command(value) &&
      value < kFirstCommand + static_cast<int64_t>(outcomes_.size()))
    values_[operation.key] = value;
}

ClientPool::Outcome ClientPool::outcome(int64_t id) const {
  const auto position = static_cast<size_t>(id - kFirstCommand);
  return position < outcomes_.size() ? outcomes_[position] : Outcome::error;
}

int64_t ClientPool::last_value(int64_t key) const {
  const auto found = values_.find(key);
  return found != values_.end() ? found->second : 0;
}

}  // namespace paxoscope::testing
