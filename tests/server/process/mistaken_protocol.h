// Protocols of real servers with a mistake in them, which the servers' tests must find.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "replica/payload.h"
#include "replica/replica.h"

namespace paxoscope::test {

enum class Mistake : uint8_t {
  none,
  answers_early,  ///< what was written counts before the disk has it
  late_time,      ///< a server hears what time it is after it has answered
};

class MistakenReplica final : public Replica<Payload> {
 public:
  MistakenReplica(std::unique_ptr<Replica> own, Mistake mistake) : own_(std::move(own)), mistake_(mistake) {}

  std::unique_ptr<Replica> copy() const override { return std::make_unique<MistakenReplica>(own_->copy(), mistake_); }
  void tick(uint32_t ticks) override { mistake_ == Mistake::late_time ? void(late_ticks_ += ticks) : own_->tick(ticks); }
  void take(Output<Payload>& out) override {
    own_->take(out);
    if (late_ticks_ != 0) {
      own_->tick(std::exchange(late_ticks_, 0));
      own_->take(out);
    }
  }

  void completed(uint64_t write) override { own_->completed(write); }
  void deliver(const Envelope& message) override { own_->deliver(message); }
  Result<uint64_t> propose(const Payload& entry) override { return own_->propose(entry); }
  Result<uint64_t> read() override { return own_->read(); }
  const Durable<Payload>& durable() const override { return own_->durable(); }
  Facts facts() const override { return own_->facts(); }
  Aims aims() const override { return own_->aims(); }
  Quorum quorum(LogIndex index) const override { return own_->quorum(index); }
  void describe(const LogWindow& window, ServerView& view) const override { own_->describe(window, view); }
  void add_to(Hasher& hasher) const override { own_->add_to(hasher); }
  void reconnected(ServerId peer) override { own_->reconnected(peer); }

 private:
  std::unique_ptr<Replica> own_;
  Mistake mistake_;
  uint32_t late_ticks_ = 0;
};

class MistakenProtocol final : public Protocol<Payload> {
 public:
  MistakenProtocol(const Protocol& own, Mistake mistake) : own_(own), mistake_(mistake) {}

  Result<std::unique_ptr<Replica<Payload>>> start(const Start& start, const Durable<Payload>& durable) const override {
    Start mistaken = start;
    mistaken.synchronous = mistake_ == Mistake::answers_early;
    auto replica = own_.start(mistaken, durable);
    if (replica) *replica = std::make_unique<MistakenReplica>(std::move(*replica), mistake_);
    return replica;
  }

  const ProtocolInfo& info() const override { return own_.info(); }
  std::unique_ptr<Durable<Payload>> empty() const override { return own_.empty(); }
  MessageLabel label(const Envelope& message) const override { return own_.label(message); }
  void describe(const Envelope& message, MessageView& view) const override { own_.describe(message, view); }
  void add_to(const Envelope& message, Hasher& hasher) const override { own_.add_to(message, hasher); }
  std::string bytes(const Envelope& message) const override { return own_.bytes(message); }
  const StateOf<Payload>::Type* state_in(const Envelope& message) const override { return own_.state_in(message); }
  Result<Envelope> read_message(std::string_view bytes) const override { return own_.read_message(bytes); }
  Result<std::unique_ptr<Durable<Payload>>> read(std::string_view bytes) const override { return own_.read(bytes); }

 private:
  const Protocol& own_;
  Mistake mistake_;
};

}  // namespace paxoscope::test
