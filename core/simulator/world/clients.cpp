#include "world/clients.h"

#include <algorithm>
#include <string>
#include <string_view>

#include "base/address.h"
#include "base/hash_members.h"
#include "base/text.h"
#include "replica/key_value.h"

namespace paxoscope {

namespace {

constexpr std::string_view kWorkloadKeys = "xyzwvuts";
static_assert(kWorkloadKeys.size() == ClientConfig::kMaxKeys);

bool has_attempts_left(const SimClient& client, const SimOperation& operation) {
  return operation.command.attempt + 1u <
         (client.config.tries == 0 ? SimClients::kMaxAttempts : client.config.tries);
}

/// Turns the client to the next server that takes requests, unless it has left `failed` already.
void fail_over(SimClient& client, ServerId failed, const WorldConfig& config) {
  if (client.config.stay || client.at != failed) return;
  const std::vector<ServerId>& servers = config.servers;
  auto server = std::find(servers.begin(), servers.end(), identity_of(failed));
  PAXO_ASSERT(server != servers.end());
  do {
    if (++server == servers.end()) server = servers.begin();
  } while (!contains(config.roles.proposers, *server));
  client.at = *server;
}

uint32_t oldest_open_number(const SimClient& client) {
  return client.open.empty() ? client.number + 1 : client.open.front().command.number;
}

/// Remembers the value that a successful operation read or wrote, which a later compare-and-swap expects.
void remember_value(SimClient& client, const Command& command, const ShortText& result) {
  const Operation done = parse_operation(command.label());
  const size_t key = kWorkloadKeys.find(done.key);
  if (key >= client.seen.size()) return;
  if (done.kind == OperationKind::get) client.seen[key] = result;
  if (done.kind == OperationKind::put || (done.kind == OperationKind::cas && result.view() == "true"))
    client.seen[key] = ShortText(done.value);
}

}  // namespace

void SimClients::add(const ClientConfig& config, EventQueue& queue) {
  SimClient& client = clients_.emplace_back();
  client.config = config;
  client.at = config.server;
  client.next_us = config.start_us;
  schedule(size() - 1, queue);
}

void SimClients::remove(uint32_t position, EventQueue& queue) {
  SimClient& client = clients_[position];
  while (client.waiting())
    end_operation(position, 0, HistoryEventKind::unknown, client.open.front().at, ShortText("left"), queue);
  client.gone = true;
  client.next_us = -1;
  schedule(position, queue);
}

void SimClients::schedule(uint32_t position, EventQueue& queue) {
  SimClient& client = clients_[position];
  TimeUs due_us = client.next_us;
  for (const SimOperation& operation : client.open)
    if (due_us < 0 || operation.due_us < due_us) due_us = operation.due_us;
  ++client.generation;
  if (due_us >= 0) queue.schedule(due_us, ScheduledEvent::Kind::client, position, client.generation);
}

bool SimClients::take_turn(uint32_t position, EventQueue& queue) {
  SimClient& client = clients_[position];
  const bool is_open_loop = client.config.every_us != 0;
  const bool has_finished = client.config.operations != 0 && client.number >= client.config.operations;
  const bool is_saturated =
      is_open_loop && client.number + 1 - oldest_open_number(client) >= client.config.most_open;
  client.next_us = is_open_loop && !has_finished ? queue.now_us() + client.config.every_us : -1;
  if (!has_finished && !is_saturated) return true;
  schedule(position, queue);
  return false;
}

// Commands are short and use few keys, so that a screen can show them. In a workload with reads, each value
// is written only once, so that a read identifies its write.
ShortText SimClients::draw_operation(uint32_t position, const ClientSemantics& semantics, Rng& rng) const {
  if (semantics.command != nullptr) return ShortText(semantics.command);
  const SimClient& client = clients_[position];
  OperationMix mix = client.config.mix;
  if (semantics.only_put_and_get) mix = {mix[0], mix[1]};
  uint32_t weights = 0;
  for (const uint16_t weight : mix) weights += weight;
  const bool only_puts = weights == mix[0];
  size_t kind = 0;
  if (!only_puts)
    for (uint64_t drawn = rng.below(weights); drawn >= mix[kind]; ++kind) drawn -= mix[kind];
  const auto key_index = static_cast<size_t>(rng.below(client.config.keys));
  const std::string key(1, kWorkloadKeys[key_index]);
  const std::string letter(1, static_cast<char>('a' + position % 26));
  const std::string unique_value = concat(letter, client.number + 1);
  switch (static_cast<OperationKind>(kind)) {
    case OperationKind::get:
      return ShortText("get " + key);
    case OperationKind::del:
      return ShortText("del " + key);
    case OperationKind::append:
      return ShortText(concat(key, "+=", letter));
    case OperationKind::cas: {
      // If the known value does not fit into the command, the client expects 0, as if it knew none.
      const std::string_view seen = client.seen[key_index].view();
      const bool fits = !seen.empty() && 6 + seen.size() + 1 + unique_value.size() <= ShortText::kMax;
      return ShortText(concat("cas ", key, " ", fits ? std::string(seen) : "0", " ", unique_value));
    }
    default:
      if (!only_puts || semantics.unique_values) return ShortText(concat(key, "=", unique_value));
      return ShortText(concat(key, "=", std::string(1, static_cast<char>('1' + rng.below(9)))));
  }
}

size_t SimClients::invoke(uint32_t position, const ShortText& text, bool has_session,
                          const EventQueue& queue) {
  SimClient& client = clients_[position];
  PAXO_ASSERT(!client.gone);
  Command command{position + 1, client.number + 1, 0, 0, text};
  command.open =
      has_session ? static_cast<uint16_t>(command.number - oldest_open_number(client)) : Command::kNoSession;
  client.number = command.number;
  client.open.push_back({command, client.at});
  record(HistoryEventKind::invoked, client.at, command, queue);
  return client.open.size() - 1;
}

void SimClients::start_attempt(uint32_t position, size_t operation, EventQueue& queue) {
  SimClient& client = clients_[position];
  SimOperation& open = client.open[operation];
  open.again = open.asked = false;
  open.due_us = queue.now_us() + client.config.timeout_us;
  schedule(position, queue);
}

std::optional<size_t> SimClients::most_overdue(uint32_t position, TimeUs now_us) const {
  const std::vector<SimOperation>& open = clients_[position].open;
  std::optional<size_t> first;
  for (size_t i = 0; i < open.size(); ++i)
    if (open[i].due_us <= now_us && (!first || open[i].due_us < open[*first].due_us)) first = i;
  return first;
}

bool SimClients::prepare_retry(uint32_t position, size_t operation, const WorldConfig& config) {
  SimClient& client = clients_[position];
  SimOperation& late = client.open[operation];
  if (!late.again) {
    ++timeouts_;
    late.certain = false;
    fail_over(client, late.at, config);
  }
  if (!has_attempts_left(client, late)) return false;
  late.at = client.at;
  ++late.command.attempt;
  return true;
}

bool SimClients::give_up(uint32_t position, size_t operation, EventQueue& queue) {
  SimClient& client = clients_[position];
  end_operation(position, operation, HistoryEventKind::unknown, client.open[operation].at,
                ShortText("no answer"), queue);
  return client.config.every_us == 0;
}

bool SimClients::complete(const Command& command, ServerId server, HistoryEventKind outcome,
                          const ShortText& result, EventQueue& queue) {
  PAXO_ASSERT(command.client != 0);
  if (command.client > clients_.size()) return false;
  const uint32_t position = command.client - 1;
  const std::vector<SimOperation>& open = clients_[position].open;
  for (size_t i = 0; i < open.size(); ++i) {
    if (open[i].command.number != command.number || open[i].at != server || !open[i].asked) continue;
    end_operation(position, i, outcome, server, result, queue);
    return true;
  }
  return false;
}

void SimClients::cancel(const Command& command, ServerId server, const ClientSemantics& semantics,
                        const WorldConfig& config, EventQueue& queue) {
  PAXO_ASSERT(command.client != 0 && command.client <= clients_.size());
  const uint32_t position = command.client - 1;
  SimClient& client = clients_[position];
  for (size_t i = 0; i < client.open.size(); ++i) {
    SimOperation& open = client.open[i];
    if (open.command.identity() != command.identity() || open.at != server || !open.asked) continue;
    fail_over(client, server, config);
    if (!has_attempts_left(client, open) || !semantics.retries_cancelled) {
      const HistoryEventKind outcome = open.certain ? HistoryEventKind::failed : HistoryEventKind::unknown;
      return end_operation(position, i, outcome, server, ShortText("cancelled"), queue);
    }
    open.asked = false;
    open.again = true;
    open.due_us = queue.now_us() + kRetryUs;
    return schedule(position, queue);
  }
}

void SimClients::keep_timestamp(const ChosenTimestamp& chosen) {
  PAXO_ASSERT(chosen.client != 0 && chosen.client <= clients_.size());
  Hasher hasher;
  hasher.add(chosen.client, chosen.number, chosen.stamp);
  timestamps_hash_ += hasher.value();
  for (SimOperation& operation : clients_[chosen.client - 1].open)
    if (operation.command.number == chosen.number) operation.stamp = chosen.stamp;
}

void SimClients::forget_accepted(ServerId server) {
  for (SimClient& client : clients_)
    for (SimOperation& operation : client.open)
      if (operation.at == server) operation.asked = false;
}

void SimClients::add_on_demand(ServerId server, TimeUs timeout_us) {
  SimClient& client = clients_.emplace_back();
  client.config.server = server;
  client.config.timeout_us = timeout_us;
  client.next_us = -1;
  client.on_demand = true;
}

void SimClients::make_signing(uint32_t position) {
  clients_[position].config.most_open = 1;
  clients_[position].config.tries = 0;
}

void SimClients::invoke_signed(const Command& command, ServerId server, EventQueue& queue) {
  const uint32_t position = command.client - 1;
  SimClient& client = clients_[position];
  PAXO_ASSERT(!client.waiting() && command.number == client.number + 1);
  client.number = command.number;
  client.at = server;
  client.open.push_back({command, server, queue.now_us() + client.config.timeout_us, true});
  record(HistoryEventKind::invoked, server, command, queue);
  schedule(position, queue);
}

void SimClients::retransmit_signed(uint32_t position, EventQueue& queue) {
  SimClient& client = clients_[position];
  PAXO_ASSERT(client.open.size() == 1);
  ++timeouts_;
  SimOperation& open = client.open.front();
  open.due_us = queue.now_us() + client.config.timeout_us;
  record(HistoryEventKind::asked, open.at, open.command, queue);
  schedule(position, queue);
}

void SimClients::end_operation(uint32_t position, size_t operation, HistoryEventKind outcome, ServerId server,
                               const ShortText& text, EventQueue& queue) {
  SimClient& client = clients_[position];
  PAXO_ASSERT(operation < client.open.size());
  const Command& command = client.open[operation].command;
  record(outcome, server, command, queue, text);
  if (outcome == HistoryEventKind::ok) remember_value(client, command, text);
  client.open.erase(client.open.begin() + static_cast<std::ptrdiff_t>(operation));
  ++(outcome == HistoryEventKind::ok ? client.completed : client.given_up);
  if (client.config.every_us == 0 && !client.on_demand)
    client.next_us = queue.now_us() + client.config.think_us;
  schedule(position, queue);
}

void SimClients::postpone(TimeUs duration_us) {
  for (SimClient& client : clients_) {
    if (client.next_us >= 0) client.next_us += duration_us;
    for (SimOperation& operation : client.open) operation.due_us += duration_us;
  }
}

void SimClients::add_to(Hasher& hasher) const {
  // The history, the count and the hash only record the past.
  PAXO_HASH_MEMBERS(hasher, add(clients_, next_proposal_), skip(history_, timeouts_, timestamps_hash_));
}

}  // namespace paxoscope
