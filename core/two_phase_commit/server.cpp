#include "two_phase_commit/server.h"

#include <algorithm>

namespace paxoscope::two_phase_commit {

Server::Server(const Config& config, Storage storage) : site_(config, std::move(storage)) {
  if (is_coordinator())
    coordinator_.recover(site_);
  else
    participant_.recover(site_);
}

Result<uint64_t> Server::propose(const Command& command) {
  if (requests_.size() >= kMaxRequests || (is_coordinator() && !coordinator_.submit(command)))
    return fail("too many transactions are waiting at this server; try again later");
  Request& request = requests_.emplace_back(Request{next_request_++, command.identity()});
  PAXO_LINE(site_.lines(), "request.on", "{}", command);
  if (PAXO_IF(site_.lines(), "request.role", !is_coordinator(), "")) {
    // The incarnation must be on disk first, or a restart could reuse this ID.
    const ForwardId id{site_.state().incarnation, request.number};
    site_.send_when_durable(server_bit(config().coordinator()), Forward{id, command});
    request.deadline = site_.now() + uint64_t{kForwardTimeouts} * config().timeout_ticks;
  }
  return request.number;
}

void Server::handle(const Message& message) {
  if (message.to != config().id || !contains(config().members, message.from)) return;
  if (is_coordinator()) return coordinator_.handle(site_, message);
  if (const auto* prepare = std::get_if<Prepare>(&message.body))
    assign_transaction(prepare->command, prepare->transaction);
  participant_.handle(site_, message);
}

void Server::assign_transaction(const Command& command, TransactionId transaction) {
  for (Request& request : requests_) {
    if (request.transaction != 0 || request.identity != command.identity()) continue;
    request.transaction = transaction;
    request.deadline = kNoDeadline;
    return;
  }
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
  uint64_t deadline = role_deadline();
  for (const Request& request : requests_) deadline = std::min(deadline, request.deadline);
  if (deadline == kNoDeadline) return UINT32_MAX;
  return deadline <= site_.now() ? 1 : static_cast<uint32_t>(deadline - site_.now());
}

void Server::take_outgoing(std::vector<Message>& out) {
  while (coordinator_.begin_next(site_)) {
    const PersistentState& state = site_.state();
    const TransactionId transaction = state.length();
    assign_transaction(state.prepared ? state.prepared_command : state.outcomes.at(transaction).command,
                       transaction);
  }
  site_.flush(out);
  coordinator_.start_vote_timer(site_);
}

void Server::take_results(std::vector<News<Command>>& out) {
  std::vector<Request> pending;
  for (Request& request : requests_) {
    News<Command> result{.number = request.number, .ballot = transaction_epoch(request.transaction)};
    const bool finished = request.transaction != 0 && request.transaction <= site_.decided();
    if (finished && site_.state().has_committed(request.transaction)) {
      result.fate = Fate::decided;
      result.index = request.transaction;
    } else if (finished) {
      result.fate = Fate::never;
      result.reason = "the transaction aborted";
    } else if (request.deadline <= site_.now()) {
      result.fate = Fate::unknown;
      result.reason = "the coordinator did not answer";
    } else {
      const bool report =
          config().explain && request.transaction != 0 && !std::exchange(request.reported, true);
      pending.push_back(request);
      if (!report) continue;
      result.fate = Fate::placed;
      result.index = request.transaction;
    }
    out.push_back(result);
  }
  requests_ = std::move(pending);
}

void Server::add_to(Hasher& hasher) const {
  site_.add_to(hasher);
  coordinator_.add_to(site_, hasher);
  participant_.add_to(site_, hasher);
  hasher.add(next_request_);
  for (const Request& request : requests_) {
    hasher.add(request.number, request.identity, request.transaction);
    site_.add_deadline(hasher, request.deadline);
  }
}

}  // namespace paxoscope::two_phase_commit
