#include "node_simulation/machine/peer_port.h"

#include <string>
#include <utility>

#include "node/host/host.h"
#include "replica/codec.h"

namespace paxoscope::native::sim {

class PeerPort::Outgoing final : public OutgoingLink,
                                 private SocketHandler,
                                 public std::enable_shared_from_this<Outgoing> {
 public:
  Outgoing(const ProcessContext& process, const LinkContext& context, const Hello& own,
           const ServerAddress& to)
      : OutgoingLink(context, own, to), process_(process) {}

 private:
  void dial() override { socket_ = process_.network.dial(process_.machine, to().port, *this); }
  void dial_after(int64_t delay_ms) override {
    waiting_ = true;
    process_.loop.after_ms(delay_ms, [self = shared_from_this()] {
      if (std::exchange(self->waiting_, false)) self->dial();
    });
  }
  bool transmit(std::string bytes) override {
    dropped_before_ = traffic().dropped;
    return process_.network.write(socket_, std::move(bytes));
  }
  void disconnect() override {
    if (socket_ != 0) process_.network.close(std::exchange(socket_, 0));
    waiting_ = false;
  }

  // The host may close the link during these calls.
  void on_connected(SocketId socket) override {
    process_.network.keep_alive(socket);
    shared_from_this()->OutgoingLink::on_connected();
  }
  void on_received(SocketId /*socket*/, std::string_view bytes) override {
    shared_from_this()->OutgoingLink::on_received(bytes);
  }
  void on_writable(SocketId /*socket*/) override {
    if (traffic().dropped != dropped_before_) process_.simulation.count(FaultEffect::message_dropped);
    OutgoingLink::on_writable();
  }
  void on_closed(SocketId /*socket*/) override { connected() ? on_broken() : on_unreachable(); }

  const ProcessContext& process_;
  SocketId socket_ = 0;
  bool waiting_ = false;
  uint64_t dropped_before_ = 0;  ///< The count of dropped messages at the last write.
};

class PeerPort::Incoming final : public IncomingLink, public SocketHandler {
 public:
  Incoming(Network& network, SocketId socket) : network_(network), socket_(socket) {}

  using IncomingLink::on_hello_timeout;

 private:
  void transmit(std::string bytes) override { network_.write(socket_, std::move(bytes)); }
  void disconnect() override { network_.close(socket_); }

  void on_received(SocketId /*socket*/, std::string_view bytes) override {
    const auto self = shared_from_this();
    input_.append(bytes);
    input_.erase(0, IncomingLink::on_received(input_));
  }
  void on_closed(SocketId /*socket*/) override { shared_from_this()->close(); }

  Network& network_;
  SocketId socket_;
  std::string input_;
};

PeerPort::PeerPort(const ProcessContext& process, const Rng& random, size_t max_queued_bytes)
    : process_(process),
      random_(random),
      links_(link_context(max_queued_bytes),
             [&process](const LinkContext& context, const Hello& own, const ServerAddress& to) {
               return std::make_shared<Outgoing>(process, context, own, to);
             }) {}

LinkContext PeerPort::link_context(size_t max_queued_bytes) {
  LinkContext context;
  context.receive = [this](ServerId from, std::string_view message) {
    process_.simulation.traffic().record_message(process_.simulation.now());
    host_->receive_message(from, message);
  };
  context.receive_apart = [this](ServerId from, RecordKind kind, std::string_view payload) {
    LogIndex snapshot = 0;  // Both kinds begin with it. It is 0 in a probe.
    Reader(payload).value(snapshot);
    if (snapshot != 0)
      process_.trigger(kind == RecordKind::ask ? Trigger::transfer_send : Trigger::transfer_receive);
    host_->receive_apart(from, kind, payload);
  };
  context.gossip = [this](std::string_view message) { host_->receive_gossip(message); };
  context.fragment = [this](ServerId from) { host_->receive_fragment(from); };
  context.join = [this](const Hello& hello, LinkContext::JoinReply reply) {
    process_.trigger(Trigger::join_request);
    host_->receive_join(hello, std::move(reply));
  };
  context.connected = [this](ServerId peer) { host_->peer_connected(peer); };
  context.refuse = [this](const Hello& hello) {
    std::string refusal = host_->admit(hello);
    if (!refusal.empty())
      process_.simulation.count(FaultEffect::hello_refused);
    else if (links_.hears(hello.id))
      process_.simulation.count(FaultEffect::connection_replaced);
    return refusal;
  };
  context.refused = [this](ServerId peer, const std::string& reason) { host_->peer_refused(peer, reason); };
  context.update_hello = [this](Hello& hello) { host_->update_hello(hello); };
  context.now_ms = [this] { return process_.loop.now_ms(); };
  context.draw_seed = [this] { return random_.next(); };
  context.max_queued_bytes = max_queued_bytes;
  return context;
}

void PeerPort::listen(uint16_t port, Host& host) {
  host_ = &host;
  process_.network.listen(port, [this](SocketId socket) { return accept(socket); });
}

SocketHandler* PeerPort::accept(SocketId socket) {
  const auto link = std::make_shared<Incoming>(process_.network, socket);
  if (!host_->running() || !links_.accept(link, kMaxServers)) {
    process_.network.close(socket);
    return nullptr;
  }
  process_.loop.after_ms(IncomingLink::kHelloTimeoutMs, [link] { link->on_hello_timeout(); });
  return link.get();
}

}  // namespace paxoscope::native::sim
