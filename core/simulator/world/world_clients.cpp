// World: requests on their way from clients to servers.
#include <algorithm>

#include "world/signing_clients.h"
#include "world/world.h"

namespace paxoscope {

void World::add_client(const ClientConfig& config) {
  clients_.add(config, queue_);
  if (signing_clients_) signing_clients_->add(*this);
}

/// One thing at a time: what is overdue first, then the next operation.
void World::client_acts(uint32_t position, Recorder* recorder) {
  const std::optional<size_t> which = clients_.most_overdue(position, now_us());
  if (!which) return ask_next(position, recorder);
  if (signing_clients_) {
    begin(EventKind::timer, client_address(position + 1), recorder, [](EventInfo& event) { event.timer = SigningClients::kTimer; });
    return signing_clients_->time_out(*this, position, recorder);
  }
  if (clients_.prepare_retry(position, *which, config_)) {
    const Waiting& late = clients_[position].open[*which];
    begin(EventKind::client, late.at, recorder);
    clients_.record(HistoryEventKind::asked, late.at, late.command, queue_);
    return ask(position, *which, recorder);
  }
  if (clients_.give_up(position, *which, queue_)) return ask_next(position, recorder);
  begin(EventKind::client, clients_[position].at, recorder);
}

void World::ask_next(uint32_t position, Recorder* recorder) {
  const Client& client = clients_[position];
  begin(EventKind::client, signing_clients_ ? client_address(position + 1) : client.at, recorder);
  if (!clients_.take_turn(position, queue_)) return;
  // The world's generator is used in either case, so that the option changes no message's latency.
  ShortText text = clients_.draw_operation(position, kind_->clients, rng_);
  if (config_.same_commands) {
    Rng own(uint64_t{position} << 32 | client.number);
    text = clients_.draw_operation(position, kind_->clients, own);
  }
  if (signing_clients_) {
    const bool follows_primary = client.number > 0 && !client.config.stay;
    return signing_clients_->request(*this, position, text, follows_primary ? 0 : client.config.server, recorder);
  }
  ask(position, clients_.invoke(position, text, config_.sessions, queue_), recorder);
}

/// Its server answers at once what it has applied already; one that does not run, or takes nothing, is silent.
void World::ask(uint32_t position, size_t which, Recorder* recorder) {
  clients_.start_attempt(position, which, queue_);
  const Waiting& waiting = clients_[position].open[which];
  const uint32_t at = hosts_.position_of(waiting.at);
  Host& host = hosts_[at];
  if (host.status != ServerStatus::up) return;
  clients_.set_accepted(position, which, true);
  if (waiting.command.attempt > 0)
    if (const auto* known = host.store->answer(waiting.command.client, waiting.command.number)) {
      requests_.answer(host, waiting.command, known->result, request_context());
      return;
    }
  if (counts_ticks()) hosts_.account_ticks(at, now_us());
  clients_.set_accepted(position, which, propose_at(host, waiting.command));
  if (waiting.stamp.number != 0) host.server->adopt_timestamp({waiting.command.client, waiting.command.number, waiting.stamp});
  pump(at, recorder);
}

/// A write that got two timestamps could be read, overwritten and then read again. So a coordinator has the client confirm its
/// timestamp before it stores, and the client confirms only the first. Clients reach servers without delay, so that amounts to
/// telling the client and all other coordinators now.
void World::share_timestamp(const ChosenTimestamp& chosen) {
  clients_.keep_timestamp(chosen);
  const auto is_attempt = [&](const OpenFuture& open) { return open.command.client == chosen.client && open.command.number == chosen.number; };
  for (uint32_t position = 0; position < hosts_.size(); ++position)
    if (Host& host = hosts_[position]; std::any_of(host.futures.begin(), host.futures.end(), is_attempt))
      host.server->adopt_timestamp(chosen);
}

bool World::propose_at(Host& host, const Command& command) {
  const Result<uint64_t> number =
      traits().reads_beside_log && is_read(command) ? host.server->read() : host.server->propose(command);
  if (number) add_future(host, *number, command, true);
  return number.has_value();
}

void World::add_future(Host& host, uint64_t number, const Command& command, bool operation) {
  requests_.add_future(host, number, command, operation, queue_);
  if (explain_ && traits().has_shadow_log) lives_.begin(*this, futures().made(), host.id, command);
}

}  // namespace paxoscope
