// What the parts of a PBFT server share: its identity and key, its disk, its messages and its observer.
#pragma once

#include <cstdint>
#include <vector>

#include "pbft/cluster.h"
#include "pbft/explain/explainer.h"
#include "pbft/storage.h"
#include "replica/observer.h"
#include "storage/outbox.h"

namespace paxoscope::pbft {

/// The parts receive it as an argument and keep no pointer to it, so a server can be copied as a value.
class Context {
 public:
  /// Start::signer must not be null.
  Context(const Start& start, Storage storage);

  const Cluster cluster;
  const Signer key;
  const ServerId id;
  detail::Observer<Cluster, LineTracer> observer;

  bool has(Switch which) const { return cluster.has(which); }
  ServerSet peers() const { return cluster.members & ~server_bit(id); }
  /// Returns whether it is the primary of the view that it is in, and has not asked for another.
  bool leads() const { return !storage_.is_changing_view() && cluster.primary(storage_.view) == id; }
  /// Returns whether it votes in the view that it last entered (Z7.stop).
  bool may_vote() const { return !storage_.is_changing_view() || !has(Switch::Z7_stop); }

  const Storage& storage() const { return storage_; }
  /// Returns the storage for a change, which becomes part of the next write.
  Storage& edit() {
    dirty_ = true;
    return storage_;
  }
  bool has_slow_disk() const { return !synchronous_; }
  void defer_writes() { synchronous_ = false; }
  uint64_t written() const { return written_; }
  void completed(uint64_t write) { durable_ = std::max(durable_, write); }

  /// Sends a message once everything that has been changed so far is on disk.
  void send(ServerId to, const Body& body);
  void broadcast(const Body& body);
  /// Sends a message that promises nothing about this server's disk.
  void send_at_once(ServerId to, const Body& body);
  /// Starts a write if anything has changed, and adds the messages that may leave now.
  void take_outgoing(std::vector<Message>& out);

  /// Adds everything but the storage.
  void add_to(Hasher& hasher) const;

 private:
  static constexpr size_t kMaxWaitingMessages = 4096;

  Storage storage_;
  bool synchronous_;
  bool dirty_ = false;
  uint64_t written_ = 0;
  uint64_t durable_ = 0;
  Outbox<Message, kMaxWaitingMessages> outbox_;
};

}  // namespace paxoscope::pbft
