#include "pbft/context.h"

#include <utility>

#include "replica/codec.h"

namespace paxoscope::pbft {

Context::Context(const Start& start, Storage storage)
    : cluster(Cluster::of(start)),
      key(*start.signer),
      id(start.id),
      lines(start.lines),
      storage_(std::move(storage)),
      synchronous_(start.synchronous),
      explains_(start.explain) {}

bool Context::is_forged(const Signature& signature, uint64_t digest) const {
  const bool is_member = cluster.has_member(signature.signer());
  return PAXO_RULE(lines, "verify.forged", on(Switch::Z1_signature) || !is_member,
                   !is_member || !signature.verifies(digest), "signed as {}",
                   line_server(signature.signer()));
}

void Context::send(ServerId to, const Body& body) {
  const uint64_t write = written_ + (dirty_ ? 1 : 0);
  if (synchronous_ || write <= durable_) return send_at_once(to, body);
  outbox_.send_after(write, {id, to, body});
}

void Context::broadcast(const Body& body) {
  for (const ServerId peer : servers_in(peers())) send(peer, body);
}

void Context::send_at_once(ServerId to, const Body& body) {
  outbox_.at_once.push_back({id, to, body});
}

void Context::take_outgoing(std::vector<Message>& out) {
  if (std::exchange(dirty_, false)) ++written_;
  if (synchronous_) durable_ = written_;
  outbox_.release(out, [&](const Message&) { return durable_; });
}

void Context::note(Rule rule, const char* sentence, std::initializer_list<NoteValue> values) {
  if (explains_) notes_.add(static_cast<uint8_t>(rule), id, sentence, values);
}

void Context::add_to(Hasher& hasher) const {
  HashWriter writer(hasher);
  writer(dirty_, outbox_.at_once);
  for (const auto& waiting : outbox_.waiting) {
    hasher.add(waiting.write - std::min(waiting.write, durable_));
    writer(waiting.message);
  }
}

bool falls_short(const LineTracer& lines, const char* line, uint32_t count, uint32_t needed,
                 uint32_t in_force, const LineValue& subject) {
  const bool is_short = count < in_force;
  return PAXO_RULE(lines, line, is_short || in_force == needed, count < needed, "{} < {}", count,
                   is_short ? in_force : needed, subject);
}

}  // namespace paxoscope::pbft
