// The connections between servers. Each server opens one to every other server and only sends on it, so that links can break one
// way. What cannot be sent is lost, as on any network: protocols live with that.
#pragma once

#include <utility>  // Boost 1.74 needs it first

#include <boost/asio/io_context.hpp>

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "base/types.h"
#include "node/address.h"
#include "node/io/socket/channel.h"
#include "node/files/records.h"
#include "node/host/hello.h"
#include "node/live/watch_protocol.h"
#include "node/node.h"

namespace paxoscope::native {

class Peers {
 public:
  static constexpr size_t kMostQueuedBytes = 16u << 20;  ///< for one server; more is lost

  /// All are called on the context's thread.
  struct Host {
    std::function<void(ServerId from, std::string_view message)> receive;
    /// What send_apart() sent.
    std::function<void(ServerId from, RecordKind kind, std::string_view payload)> hear_apart;
    /// A server without an id wants one. `answer` may be called later, once.
    std::function<void(const Hello&, std::function<void(RecordKind kind, std::string_view payload)> answer)> join;
    /// A server has come back, or is there for the first time: what was on its way may be lost.
    std::function<void(ServerId)> connected;
    /// Why this one is not welcome; empty: it is.
    std::function<std::string(const Hello&)> refuse;
    /// A server does not talk to this one.
    std::function<void(ServerId by, const std::string& reason)> refused;
    /// Returns the host that the certificate of this server must name. If unset, the host in its hello is used.
    std::function<std::string(const Hello&)> host_of = {};
    /// Reports that a connection claiming to be server `id` (0 for a new server) was refused for its certificate. Optional.
    std::function<void(ServerId id, const std::string& reason)> rejected = {};
    /// Receives a record of gossip. Optional.
    std::function<void(std::string_view message)> gossip = {};
    /// Takes over a watcher's connection and returns an empty string, or returns why it is refused. Optional.
    std::function<std::string(std::shared_ptr<Channel>, const WatchRequest&)> watch = {};
    /// Brings a hello up to date just before it is sent. Optional.
    std::function<void(Hello&)> update_hello = {};
    /// Reports that a part of a record has arrived from a server. Optional.
    std::function<void(ServerId from)> fragment = {};
  };

  /// `tls` null: in plain text.
  Peers(boost::asio::io_context& context, Host host, Tls tls);
  ~Peers();

  /// Others may connect from now on.
  Result<void> listen(const ServerAddress& own);
  /// `handler` takes over each plain-text connection that begins with an HTTP request.
  void serve_http(NodeCore::HttpHandler handler);
  /// Connects to these and to nobody else; the own address may be among them.
  void connect(const Hello& own, const std::vector<ServerAddress>& others);

  /// All messages up to flush() travel together.
  void send(ServerId to, std::string_view message);
  void flush();
  /// A record of its own, which is no message of the protocol.
  void send_apart(ServerId to, RecordKind kind, std::string_view payload);
  PeerTraffic traffic(ServerId to) const;
  /// What this server has sent before is dropped, and it has to say anew who it is.
  void hang_up(ServerId from);
  /// Refuses the connection from that server, although its hello was admitted.
  void turn_away(ServerId from, std::string_view reason);
  /// Replaces the connections on which nothing has been acknowledged during several calls, and returns the
  /// peers that have just fallen silent. Call it once a second.
  ServerSet replace_silent();
  bool connected(ServerId to) const;
  /// Whether the connection to that server is open and the server has welcomed it.
  bool accepted(ServerId to) const;
  /// Why that server, or its certificate, currently prevents a connection. Empty if it is accepted or simply unreachable.
  std::string problem(ServerId to) const;
  /// Whether an accepted connection from that server is open.
  bool hears(ServerId from) const;
  void close();

 private:
  class Sender;
  class Receiver;
  struct Parts;
  static void accept(const std::shared_ptr<Parts>& parts);

  std::shared_ptr<Parts> parts_;
};

}  // namespace paxoscope::native
