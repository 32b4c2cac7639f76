#include "pbft/context.h"

#include <utility>

#include "base/hash_members.h"
#include "replica/codec.h"

namespace paxoscope::pbft {

Context::Context(const Start& start, Storage storage)
    : cluster(Cluster::of(start)),
      key(*start.signer),
      id(start.id),
      observer(cluster, start.id, start.explain),
      storage_(std::move(storage)),
      synchronous_(start.synchronous) {
  observer.trace_lines(start.lines);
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

void Context::add_to(Hasher& hasher) const {
  // Durable::add_to() hashes the storage.
  PAXO_HASH_MEMBERS(hasher, add(dirty_, outbox_), add_clock(synchronous_, written_, durable_),
                    skip(cluster, key, id, observer, storage_));
}

}  // namespace paxoscope::pbft
