// A connection, in plain text or under TLS.
#pragma once

#include <utility>  // Boost 1.74 needs it first

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/ssl.hpp>

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "base/result.h"

namespace paxoscope::native {

/// The certificates of one server. Null, where one is expected: no TLS.
using Tls = std::shared_ptr<boost::asio::ssl::context>;

/// ca.pem, cert.pem and key.pem in this folder: TLS 1.3, and both sides must have a certificate of that authority.
/// Channels that use the result report failed handshakes to `log`.
Result<Tls> open_tls(const std::string& folder, std::function<void(const std::string&)> log = {});

/// An asynchronous stream, as Boost.Asio has them.
class Channel {
 public:
  using Socket = boost::asio::ip::tcp::socket;
  using executor_type = Socket::executor_type;

  Channel(Socket socket, const Tls& tls) : socket_(std::move(socket)), tls_(tls) {
    if (tls_) secured_.emplace(socket_, *tls_);
  }
  Channel(const Channel&) = delete;
  Channel& operator=(const Channel&) = delete;

  executor_type get_executor() { return socket_.get_executor(); }
  Socket& socket() { return socket_; }
  /// Before anything is read or written. `host`: whom the certificate of the other side must name; empty: whoever came.
  template <class Done>
  void greet(const std::string& host, Done done) {
    namespace ssl = boost::asio::ssl;
    if (!secured_) return boost::asio::post(get_executor(), [done = std::move(done)]() mutable { done(boost::system::error_code()); });
    if (!host.empty()) secured_->set_verify_callback(ssl::host_name_verification(host));
    remember_remote(!host.empty());
    secured_->async_handshake(host.empty() ? ssl::stream_base::server : ssl::stream_base::client,
                              [this, done = std::move(done)](boost::system::error_code error) mutable {
                                if (error) log_failed_handshake(error);
                                done(error);
                              });
  }
  /// After greet(): succeeds if the other side's certificate entitles it to act as the server at `host`, or if there is no TLS.
  Result<void> check_server(const std::string& host);
  /// Explains an error of this channel, with the reason if a certificate was rejected.
  std::string describe(boost::system::error_code error);
  void log_failed_handshake(boost::system::error_code error);
  template <class Buffers, class Done>
  void async_read_some(const Buffers& buffers, Done&& done) {
    secured_ ? (void)secured_->async_read_some(buffers, std::forward<Done>(done)) : (void)socket_.async_read_some(buffers, std::forward<Done>(done));
  }
  template <class Buffers, class Done>
  void async_write_some(const Buffers& buffers, Done&& done) {
    secured_ ? (void)secured_->async_write_some(buffers, std::forward<Done>(done)) : (void)socket_.async_write_some(buffers, std::forward<Done>(done));
  }
  /// Sends as much as the socket takes at once, and returns how many bytes that was. It saves a short write the detour through the
  /// event loop. The caller passes the rest to async_write, which also reports any error. No such write may be in progress.
  size_t try_write(std::string_view bytes);
  bool is_open() const { return socket_.is_open(); }
  void close() {
    boost::system::error_code ignored;
    socket_.close(ignored);
  }

 private:
  void remember_remote(bool outgoing);

  std::string remote_;  ///< The other side's address, for the log.
  Socket socket_;
  Tls tls_;
  std::optional<boost::asio::ssl::stream<Socket&>> secured_;
};

}  // namespace paxoscope::native
