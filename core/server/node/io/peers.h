// The connections between servers. Each server opens one to every other server and only sends on it, so that links can break one
// way. What cannot be sent is lost, as on any network: protocols live with that.
#pragma once

#include <utility>  // Boost 1.74 needs it first

#include <boost/asio/io_context.hpp>

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "base/types.h"
#include "node/address.h"
#include "node/socket/channel.h"
#include "node/files/records.h"
#include "node/host/common/ports.h"
#include "node/links/link_context.h"
#include "node/live/watch_protocol.h"
#include "node/node.h"

namespace paxoscope::native {

class Peers final : public PeerNetwork {
 public:
  static constexpr size_t kMostQueuedBytes = 16u << 20;  ///< for one server; more is lost

  /// All are called on the context's thread. Peers itself supplies the clock, the seeds and the queue's limit.
  struct Callbacks : LinkContext {
    /// Returns the host that the certificate of this server must name. If unset, the host in its hello is used.
    std::function<std::string(const Hello&)> host_of = {};
    /// Reports that a connection claiming to be server `id` (0 for a new server) was refused for its certificate. Optional.
    std::function<void(ServerId id, const std::string& reason)> rejected = {};
    /// Takes over a watcher's connection and returns an empty string, or returns why it is refused. Optional.
    std::function<std::string(std::shared_ptr<Channel>, const WatchRequest&)> watch = {};
  };

  /// `tls` null: in plain text.
  Peers(boost::asio::io_context& context, Callbacks host, Tls tls);
  ~Peers() override;

  /// Others may connect from now on.
  Result<void> listen(const ServerAddress& own);
  /// `handler` takes over each plain-text connection that begins with an HTTP request.
  void serve_http(NodeCore::HttpHandler handler);

  void connect(const Hello& own, const std::vector<ServerAddress>& others) override;
  void send(ServerId to, std::string_view message) override;
  void flush() override;
  void send_apart(ServerId to, RecordKind kind, std::string_view payload) override;
  PeerTraffic traffic(ServerId to) const override;
  void hang_up(ServerId from) override;
  void turn_away(ServerId from, std::string_view reason) override;
  ServerSet replace_silent() override;
  bool connected(ServerId to) const override;
  bool accepted(ServerId to) const override;
  std::string problem(ServerId to) const override;
  bool hears(ServerId from) const override;
  void close() final;

 private:
  class Sender;
  class Receiver;
  struct Parts;
  static void accept(const std::shared_ptr<Parts>& parts);

  std::shared_ptr<Parts> parts_;
};

}  // namespace paxoscope::native
