#include "node/http/site_server.h"

#include <fcntl.h>

#include <chrono>
#include <csignal>
#include <utility>

// Boost 1.74 needs <utility> first.
#include <boost/asio/signal_set.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/beast/core.hpp>
#include <boost/beast/http.hpp>

#include "node/io/socket/listen.h"

namespace paxoscope::native {

namespace {

/// One browser connection. It lives for as long as one of its operations is pending.
class SiteConnection : public std::enable_shared_from_this<SiteConnection> {
 public:
  SiteConnection(boost::asio::ip::tcp::socket socket, const SiteServer::Handler& handler)
      : stream_(std::move(socket)), handler_(handler) {}

  void read_request() {
    request_ = {};
    stream_.expires_after(kTimeout);
    boost::beast::http::async_read(stream_, buffer_, request_,
                                   [self = shared_from_this()](boost::system::error_code error, size_t) {
                                     if (!error) self->send(self->respond());
                                   });
  }

 private:
  using Field = boost::beast::http::field;
  using Verb = boost::beast::http::verb;
  static constexpr std::chrono::seconds kTimeout{60};

  static std::string_view view(boost::beast::string_view text) { return {text.data(), text.size()}; }

  /// Another site could point its own host name at loopback (DNS rebinding). The port is not compared, so
  /// that forwarded ports work.
  bool names_loopback() const {
    std::string_view host = view(request_[Field::host]);
    if (!host.ends_with(']')) host = host.substr(0, host.rfind(':'));
    return host == "127.0.0.1" || host == "localhost" || host == "[::1]";
  }

  SiteResponse respond() const {
    if (!names_loopback())
      return {403, {{"Content-Type", "text/plain"}}, "The Host header must be 127.0.0.1 or localhost.\n"};
    if (request_.method() != Verb::get && request_.method() != Verb::head)
      return {405, {{"Content-Type", "text/plain"}, {"Allow", "GET, HEAD"}}, "Use GET or HEAD.\n"};
    return handler_({view(request_.target()), view(request_[Field::accept_encoding]),
                     view(request_[Field::if_none_match])});
  }

  void send(SiteResponse content) {
    response_ = {};
    response_.result(content.status);
    response_.version(request_.version());
    response_.keep_alive(request_.keep_alive());
    for (const auto& [name, value] : content.headers) response_.set(name, value);
    if (content.status != 304) response_.content_length(content.body.size());
    if (request_.method() != Verb::head) response_.body() = std::move(content.body);
    stream_.expires_after(kTimeout);
    boost::beast::http::async_write(stream_, response_,
                                    [self = shared_from_this()](boost::system::error_code error, size_t) {
                                      if (!error && self->response_.keep_alive()) self->read_request();
                                    });
  }

  boost::beast::tcp_stream stream_;
  const SiteServer::Handler& handler_;
  boost::beast::flat_buffer buffer_;
  boost::beast::http::request<boost::beast::http::string_body> request_;
  boost::beast::http::response<boost::beast::http::string_body> response_;
};

}  // namespace

struct SiteServer::State {
  void accept() {
    acceptor.async_accept([this](boost::system::error_code error, boost::asio::ip::tcp::socket socket) {
      if (!error) {
        std::make_shared<SiteConnection>(std::move(socket), handler)->read_request();
        return accept();
      }
      // Without the pause, running out of file descriptors would become a busy loop.
      retry_timer.expires_after(std::chrono::milliseconds(100));
      retry_timer.async_wait([this](boost::system::error_code) { accept(); });
    });
  }

  Handler handler;
  boost::asio::io_context context;
  boost::asio::signal_set signals{context, SIGINT, SIGTERM};
  boost::asio::ip::tcp::acceptor acceptor{context};
  boost::asio::steady_timer retry_timer{context};
};

SiteServer::SiteServer(Handler handler) : state_(std::make_unique<State>()) {
  state_->handler = std::move(handler);
}

SiteServer::~SiteServer() = default;

Result<std::string> SiteServer::listen(uint16_t port) {
  boost::system::error_code ignored;
  state_->acceptor.close(ignored);
  ServerAddress address;
  address.port = port;
  if (const auto listening = native::listen(state_->acceptor, address); !listening)
    return tl::unexpected<Error>(listening.error());
  // A browser that this process starts must not inherit the port and keep it open.
  ::fcntl(state_->acceptor.native_handle(), F_SETFD, FD_CLOEXEC);
  address.port = state_->acceptor.local_endpoint().port();
  return "http://" + text_of(address) + "/";
}

void SiteServer::run() {
  state_->signals.async_wait([this](boost::system::error_code, int) { state_->context.stop(); });
  state_->accept();
  state_->context.run();
}

}  // namespace paxoscope::native
