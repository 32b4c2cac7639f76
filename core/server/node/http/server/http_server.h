// The HTTP/1.1 server behind every HTTP port. It accepts connections, parses requests and enforces the
// limits. What a path means is up to its routes.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "base/result.h"
#include "node/address.h"
#include "node/http/server/http_message.h"
#include "node/store/client_memory.h"
#include "node/store/reply_scheduler.h"

namespace boost::asio {
class io_context;
}

namespace paxoscope::native {

/// One complete request. Exactly one of respond() and release() must be called, at any later time. A
/// route whose response can be large builds it through schedule(), at most once.
class HttpExchange : public ReplyScheduler {
 public:
  virtual const HttpRequest& request() const = 0;
  /// The server adds the Connection and Content-Length headers.
  virtual void respond(HttpResponse response) = 0;
  /// Gives up the connection. Returns its file descriptor, or -1 if it has been closed.
  virtual int release() = 0;
};

class HttpRoutes {
 public:
  virtual ~HttpRoutes() = default;
  /// Returns an error response if the header alone shows that the request must fail. The body may still be
  /// missing, so that a client that waits for "100 Continue" need not send it.
  virtual std::optional<HttpResponse> refuse(const HttpRequest& request) const = 0;
  /// Serves a request that refuse() has let through.
  virtual void serve(const std::shared_ptr<HttpExchange>& exchange) = 0;
  /// Formats an error that the server itself has found. Any part of `request` may be missing.
  virtual HttpResponse error(const HttpRequest& request, unsigned status,
                             const std::string& reason) const = 0;
};

struct HttpOptions {
  size_t max_connections = 1'000;  ///< Further connections get status 503.
  /// The time in which a request must arrive completely, and in which a response must be taken.
  std::chrono::milliseconds timeout{10'000};
  bool closes_idle_silently = false;  ///< An idle connection is closed without status 408.
  /// Responses count toward this memory until they have been sent.
  std::shared_ptr<ClientMemory> memory = std::make_shared<ClientMemory>();
};

class HttpServer {
 public:
  static constexpr size_t kMaxBodyBytes = size_t{1} << 20;

  /// `routes` must outlive the server.
  HttpServer(boost::asio::io_context& context, HttpRoutes& routes, const HttpOptions& options);
  HttpServer(const HttpServer&) = delete;
  HttpServer& operator=(const HttpServer&) = delete;
  /// Closes every connection. An exchange that is still open can be answered, to no effect.
  ~HttpServer();

  /// Changes apply to the connections that are opened afterwards.
  HttpOptions& options();
  /// Returns the port, which the system chooses if that of `at` is 0. After a failure it may be called again.
  Result<uint16_t> listen(const ServerAddress& at);
  /// Takes over an open socket, from which `received` has been read.
  void adopt(int socket, std::string_view received);

 private:
  class Connection;
  struct State;

  std::shared_ptr<State> state_;
};

}  // namespace paxoscope::native
