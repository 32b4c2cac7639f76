#include "node/http/site_server.h"

#include <chrono>
#include <csignal>
#include <utility>

// Boost 1.74 needs <utility> first.
#include <boost/asio/io_context.hpp>
#include <boost/asio/signal_set.hpp>

#include "node/http/server/http_server.h"

namespace paxoscope::native {

namespace {

/// Another site could point its own host name at loopback (DNS rebinding). The port is not compared, so
/// that forwarded ports work.
bool names_loopback(std::string_view host) {
  if (!host.ends_with(']')) host = host.substr(0, host.rfind(':'));
  return host == "127.0.0.1" || host == "localhost" || host == "[::1]";
}

}  // namespace

struct SiteServer::State final : HttpRoutes {
  explicit State(Handler files) : handler(std::move(files)) {}

  std::optional<HttpResponse> refuse(const HttpRequest& request) const override {
    if (!names_loopback(request.host))
      return error(request, 403, "The Host header must be 127.0.0.1 or localhost.");
    if (request.is_get_or_head()) return std::nullopt;
    HttpResponse response = error(request, 405, "Use GET or HEAD.");
    response.headers.emplace_back("Allow", "GET, HEAD");
    return response;
  }

  void serve(const std::shared_ptr<HttpExchange>& exchange) override {
    const HttpRequest& request = exchange->request();
    const std::string target = std::string(request.path).append(request.query);
    exchange->respond(handler({target, request.accept_encoding, request.if_none_match}));
  }

  HttpResponse error(const HttpRequest& /*request*/, unsigned status,
                     const std::string& reason) const override {
    return {status, {{"Content-Type", "text/plain"}}, reason + "\n"};
  }

  Handler handler;
  boost::asio::io_context context;
  boost::asio::signal_set signals{context, SIGINT, SIGTERM};
  HttpServer server{context, *this, {.timeout = std::chrono::seconds(60), .closes_idle_silently = true}};
};

SiteServer::SiteServer(Handler handler) : state_(std::make_unique<State>(std::move(handler))) {}

SiteServer::~SiteServer() = default;

Result<std::string> SiteServer::listen(uint16_t port) {
  ServerAddress address;
  address.port = port;
  const Result<uint16_t> listening = state_->server.listen(address);
  if (!listening) return tl::unexpected<Error>(listening.error());
  address.port = *listening;
  return "http://" + text_of(address) + "/";
}

void SiteServer::run() {
  state_->signals.async_wait([this](boost::system::error_code, int) { state_->context.stop(); });
  state_->context.run();
}

}  // namespace paxoscope::native
