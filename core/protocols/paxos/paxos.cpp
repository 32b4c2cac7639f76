#include "paxos/paxos.h"

#include <algorithm>
#include <optional>
#include <variant>

namespace paxoscope::paxos {

Paxos::Paxos(const Config& config, State storage)
    : server_(config, storage), acceptor_(server_), proposer_(server_), learner_(server_) {}

// ---- Messages

void Paxos::handle(const Message& message) {
  if (message.to != config().id || !contains(config().members, message.from)) return;
  std::visit([&](const auto& body) { receive(message.from, body); }, message.body);
}

void Paxos::receive(ServerId from, const Prepare& prepare) {
  proposer_.observe(prepare.ballot);
  acceptor_.handle_prepare(server_, from, prepare);
}

void Paxos::receive(ServerId from, const Promise& promise) {
  if (const std::optional<Command> value = proposer_.handle_promise(server_, from, promise)) learn(*value);
}

void Paxos::receive(ServerId from, const Accept& accept) {
  proposer_.observe(accept.ballot);
  acceptor_.handle_accept(server_, from, accept);
}

void Paxos::receive(ServerId from, const Accepted& accepted) {
  server_.observer.report(detail::AcceptedReceived{from, accepted});
  proposer_.handle_accepted(server_, from, accepted);
  if (learner_.handle_accepted(server_, from, accepted)) learn(accepted.value);
}

void Paxos::receive(ServerId, const Refused& refused) {
  proposer_.handle_refused(server_, refused);
}

void Paxos::receive(ServerId from, const Query&) {
  detail::Learner::handle_query(server_, from);
}

void Paxos::receive(ServerId, const Decided& decided) {
  server_.observer.report(detail::DecidedReceived{decided.value});
  learn(decided.value);
}

void Paxos::learn(const Command& chosen) {
  learner_.learn(server_, chosen);
  proposer_.finish(values().decision);
}

// ---- Time and the disk

void Paxos::tick(uint32_t ticks) {
  server_.now += ticks;
  proposer_.tick(server_);
  learner_.tick(server_);
}

uint32_t Paxos::ticks_to_next_timer() const {
  const uint64_t deadline = std::min(proposer_.deadline(server_), learner_.deadline(server_));
  if (deadline == detail::kNoDeadline) return UINT32_MAX;
  return deadline <= server_.now ? 1 : static_cast<uint32_t>(deadline - server_.now);
}

void Paxos::completed(uint64_t write) {
  server_.observer.report(detail::WriteCompleted{write});
  server_.storage.set_durable(write);
}

void Paxos::trace_lines(LineTracer tracer) {
  server_.config.lines = tracer;
  server_.observer.trace_lines(tracer);
}

}  // namespace paxoscope::paxos
