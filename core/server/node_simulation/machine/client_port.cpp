#include "node_simulation/machine/client_port.h"

#include <string>
#include <utility>

namespace paxoscope::native::sim {

class ClientPort::Connection final : public SocketHandler, private ClientTransport {
 public:
  Connection(ClientPort& port, SocketId socket)
      : process_(port.process_),
        socket_(socket),
        connection_(port.commands_, *this, ++port.counts_->accepted, port.counts_, port.limits_) {}

  void check_timeouts() {
    if (is_closed()) return;
    connection_.check_timeouts(process_.loop.now_ms());
    move_bytes();
  }

 private:
  [[nodiscard]] bool is_closed() const { return connection_.state() == ClientConnection::State::closed; }

  void request_advance() override {
    process_.loop.post([this] {
      connection_.advance(process_.loop.now_ms());
      move_bytes();
    });
  }
  bool has_unread_input() override { return !unread_.empty() || process_.network.has_unread_bytes(socket_); }

  void on_received(SocketId /*socket*/, std::string_view bytes) override {
    unread_.append(bytes);
    move_bytes();
  }
  void on_writable(SocketId /*socket*/) override {
    connection_.sent(std::exchange(writing_, 0), process_.loop.now_ms());
    move_bytes();
  }
  void on_closed(SocketId /*socket*/) override { connection_.close(); }

  void move_bytes() {
    const int64_t now_ms = process_.loop.now_ms();
    while (!is_closed()) {
      if (const std::string_view output = connection_.output(); writing_ == 0 && !output.empty()) {
        process_.trigger(Trigger::client_reply);
        writing_ = output.size();
        if (process_.network.write(socket_, std::string(output)))
          connection_.sent(std::exchange(writing_, 0), now_ms);
      } else if (!unread_.empty() && connection_.wants_input()) {
        connection_.receive(std::exchange(unread_, {}), now_ms);
      } else if (connection_.state() == ClientConnection::State::lingering) {
        connection_.close();
      } else {
        return;
      }
    }
    process_.network.close(socket_);
  }

  const ProcessContext& process_;
  SocketId socket_;
  ClientConnection connection_;
  std::string unread_;
  size_t writing_ = 0;  ///< The size of the write that waits for room in the send buffer.
};

ClientPort::ClientPort(const ProcessContext& process, uint16_t port, Commands& commands,
                       const ClientLimits& limits)
    : process_(process), commands_(commands), limits_(limits) {
  process.network.listen(port, [this](SocketId socket) {
    return connections_.emplace_back(std::make_unique<Connection>(*this, socket)).get();
  });
  check_timeouts_later();
}

ClientPort::~ClientPort() = default;

void ClientPort::check_timeouts_later() {
  process_.loop.after_ms(1'000, [this] {
    for (const auto& connection : connections_) connection->check_timeouts();
    check_timeouts_later();
  });
}

}  // namespace paxoscope::native::sim
