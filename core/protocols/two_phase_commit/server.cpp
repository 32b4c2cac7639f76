#include "two_phase_commit/server.h"

#include "base/hash_members.h"

namespace paxoscope::two_phase_commit {

Server::Server(const Config& config, Storage storage) : site_(config, std::move(storage)) {
  if (is_coordinator())
    coordinator_.recover(site_);
  else
    participant_.recover(site_);
}

Result<uint64_t> Server::propose(const Command& command) {
  if (requests_.size() >= kMaxRequests || (is_coordinator() && !coordinator_.submit(command)))
    return fail(ClientRequests::kBusyError);
  return requests_.add(site_, command);
}

void Server::handle(const Message& message) {
  if (message.to != config().id || !contains(config().members, message.from)) return;
  if (is_coordinator()) return coordinator_.handle(site_, message);
  if (const auto* prepare = std::get_if<Prepare>(&message.body))
    requests_.assign_transaction(prepare->command, prepare->transaction);
  participant_.handle(site_, message);
}

void Server::tick(uint32_t ticks) {
  site_.advance_clock(ticks);
  expire(site_.now());
}

void Server::fire_timer() {
  if (role_deadline() != kNoDeadline) expire(role_deadline());
}

void Server::expire(uint64_t time) {
  if (is_coordinator())
    coordinator_.expire(site_, time);
  else
    participant_.expire(site_, time);
}

uint32_t Server::ticks_to_next_timer() const {
  return requests_.ticks_to_first_deadline(site_, role_deadline());
}

void Server::take_outgoing(std::vector<Message>& out) {
  while (coordinator_.begin_next(site_)) {
    const PersistentState& state = site_.state();
    const TransactionId transaction = state.length();
    requests_.assign_transaction(
        state.prepared ? state.prepared_command : state.outcomes.at(transaction).command, transaction);
  }
  site_.flush(out);
  coordinator_.start_vote_timer(site_);
}

void Server::take_results(std::vector<News<Command>>& out) {
  requests_.take_results(site_, out);
}

void Server::add_to(Hasher& hasher) const {
  PAXO_HASH_MEMBERS(hasher, add(site_, coordinator_, participant_, requests_));
}

}  // namespace paxoscope::two_phase_commit
