#include "node/http/server/http_server.h"

#include <fcntl.h>

#include <algorithm>
#include <utility>
#include <vector>

// Boost 1.74 needs <utility> first.
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/write.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/core/tcp_stream.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>

#include "base/ascii.h"
#include "base/assert.h"
#include "node/platform/clock.h"
#include "node/socket/admission.h"
#include "node/socket/adopt.h"
#include "node/socket/listen.h"

namespace paxoscope::native {

namespace {

using HttpParser = boost::beast::http::request_parser<boost::beast::http::string_body>;

std::string_view from_beast(boost::beast::string_view text) {
  return {text.data(), text.size()};
}

/// Returns as much of the request as has been parsed.
HttpRequest parsed_request(const HttpParser& parser) {
  constexpr std::string_view kScheme = "http://";
  const auto& message = parser.get();
  const auto header = [&](const char* name) { return from_beast(message[name]); };
  const std::string_view target = from_beast(message.target());
  HttpRequest request;
  request.method = from_beast(message.method_string());
  request.host = header("Host");
  request.path = target.substr(0, target.find('?'));
  request.query = target.substr(request.path.size());
  if (ascii_lowercase(request.path.substr(0, kScheme.size())) == kScheme) {
    const size_t slash = std::min(request.path.find('/', kScheme.size()), request.path.size());
    request.host = request.path.substr(kScheme.size(), slash - kScheme.size());
    request.path.remove_prefix(slash);
  }
  request.is_http_1_0 = message.version() == 10;
  request.has_length = parser.is_header_done() && (parser.content_length() || parser.chunked());
  request.content_type = header("Content-Type");
  request.expect = header("Expect");
  request.origin = header("Origin");
  request.fetch_mode = header("Sec-Fetch-Mode");
  request.accept_encoding = header("Accept-Encoding");
  request.if_none_match = header("If-None-Match");
  request.body = message.body();
  return request;
}

}  // namespace

struct HttpServer::State : std::enable_shared_from_this<State> {
  State(boost::asio::io_context& context, HttpRoutes& served, const HttpOptions& initial)
      : routes(served), options(initial), acceptor(context) {}

  void accept();
  void admit(boost::asio::ip::tcp::socket socket, std::string_view received);

  HttpRoutes& routes;
  HttpOptions options;
  boost::asio::ip::tcp::acceptor acceptor;
  std::vector<std::shared_ptr<Connection>> connections;
};

/// Reads a request, waits for its response, writes that, and starts again.
class HttpServer::Connection final : public HttpExchange, public std::enable_shared_from_this<Connection> {
 public:
  Connection(boost::asio::ip::tcp::socket socket, const std::shared_ptr<State>& server)
      : stream_(std::move(socket)),
        server_(server),
        options_(server->options),
        timer_(stream_.get_executor()),
        stall_timer_(stream_.get_executor()),
        memory_(options_.memory, [this] {
          boost::asio::post(stream_.get_executor(), [self = shared_from_this()] { self->try_to_build(); });
        }) {}

  void start(std::string_view received) {
    buffer_.commit(boost::asio::buffer_copy(buffer_.prepare(received.size()),
                                            boost::asio::buffer(received.data(), received.size())));
    read_request();
  }
  void close() {
    stream_.close();
    timer_.cancel();
    stall_timer_.cancel();
    memory_.stop_waiting();
    if (const Builder builder = std::exchange(builder_, nullptr)) builder(std::nullopt);
  }

  const HttpRequest& request() const override { return request_; }

  void schedule(Builder builder) override {
    PAXO_ASSERT(builder_ == nullptr);
    if (!stream_.socket().is_open()) return static_cast<void>(builder(std::nullopt));
    builder_ = std::move(builder);
    response_bytes_ = 0;
    scheduled_ms_ = now_ms();
    try_to_build();
  }

  void respond(HttpResponse response) override {
    constexpr unsigned kLengthRequired = 411;
    // The body of a request without a length would be taken for the next request.
    const bool keeps_alive =
        parser_->is_done() && parser_->get().keep_alive() && response.status != kLengthRequired;
    if (!keeps_alive || request_.is_http_1_0)
      response.headers.emplace_back("Connection", keeps_alive ? "keep-alive" : "close");
    finish_http_response(response, request_.method == "HEAD");
    output_ = format_http_head(response) + response.body;
    request_.body = {};
    std::string().swap(parser_->get().body());
    memory_.hold_replies(output_.size());
    if (output_.size() > ClientMemoryLimits().allowance) check_stall_later(0, now_ms());
    stream_.expires_after(options_.timeout);
    boost::asio::async_write(
        stream_, boost::asio::buffer(output_), [self = shared_from_this(), keeps_alive](Error error, size_t) {
          std::string().swap(self->output_);
          self->memory_.hold_replies(0);
          self->stall_timer_.cancel();
          if (error) return self->end();
          if (keeps_alive) return self->read_request();
          self->stream_.socket().shutdown(boost::asio::socket_base::shutdown_send, error);
          self->discard_input();
        });
  }

  int release() override {
    Error error;
    const int socket = stream_.socket().release(error);
    end();
    return error ? -1 : socket;
  }

 private:
  using Error = boost::system::error_code;
  using ParseError = boost::beast::http::error;
  static constexpr size_t kReadBytes = size_t{64} << 10;

  void end() {
    close();
    if (const auto server = server_.lock()) std::erase(server->connections, shared_from_this());
  }

  [[nodiscard]] size_t unacknowledged_bytes() {
    return platform::unacknowledged_bytes(stream_.socket().native_handle());
  }

  void try_to_build() {
    if (builder_ == nullptr) return;
    const bool ahead =
        memory_.are_replies_crowded() && unacknowledged_bytes() > MemoryAccount::kMaxUnreadBytes;
    memory_.begin_turn();
    while (builder_ != nullptr && memory_.request_reply(response_bytes_, ahead)) {
      response_bytes_ = builder_(memory_.reply_room(ahead));
      if (response_bytes_ == 0) builder_ = nullptr;
    }
    constexpr size_t kTypicalRequestBytes = 64;
    memory_.end_turn(1 + buffer_.size() / kTypicalRequestBytes);
    if (builder_ == nullptr || !ahead) return;
    // The client is still reading an earlier response, for which it has a limited time.
    const int64_t waited_ms = now_ms() - scheduled_ms_;
    stall_timer_.expires_after(std::chrono::milliseconds(MemoryAccount::socket_poll_ms(waited_ms)));
    stall_timer_.async_wait([self = shared_from_this(), waited_ms](Error error) {
      if (!error) waited_ms > self->options_.timeout.count() ? self->end() : self->try_to_build();
    });
  }

  /// Disconnects a client that does not read its response while others need the memory. The socket has had
  /// `unacknowledged` bytes since `since_ms`.
  void check_stall_later(size_t unacknowledged, int64_t since_ms) {
    stall_timer_.expires_after(std::chrono::milliseconds(500));
    stall_timer_.async_wait([self = shared_from_this(), unacknowledged, since_ms](Error error) {
      if (error || self->output_.empty() || !self->stream_.socket().is_open()) return;
      const size_t current = self->unacknowledged_bytes();
      if (current != unacknowledged) return self->check_stall_later(current, now_ms());
      if (!self->memory_.must_evict(now_ms() - since_ms, false))
        return self->check_stall_later(current, since_ms);
      self->memory_.count_eviction();
      self->end();
    });
  }

  void read_request() {
    parser_.emplace();
    parser_->body_limit(kMaxBodyBytes);
    parser_->eager(true);
    has_sent_continue_ = false;
    stream_.expires_never();  // The stream's own timeout would close the connection without a response.
    timer_.expires_after(options_.timeout);
    timer_.async_wait([self = shared_from_this()](Error) {
      if (self->is_late()) self->stream_.cancel();
    });
    parse();
  }

  bool is_late() const { return timer_.expiry() <= std::chrono::steady_clock::now(); }

  /// Parses what has arrived so far.
  void parse() {
    Error error;
    while (!error && !parser_->is_done() && buffer_.size() != 0)
      buffer_.consume(parser_->put(buffer_.data(), error));
    request_ = parsed_request(*parser_);
    if (error == ParseError::need_more || (!error && !parser_->is_done())) {
      if (is_late()) return time_out();
      return expects_continue() ? send_continue() : receive();
    }
    timer_.expires_at(boost::asio::steady_timer::time_point::max());
    if (error == ParseError::body_limit) return fail(413, "value is too large: the limit is 1 MiB");
    if (error == ParseError::header_limit)
      return fail(431, "request headers are too large: the limit is 8 KiB");
    if (error) return fail(400, "malformed HTTP request: " + error.message());
    if (HttpRoutes* routes = routes_unless_refused()) routes->serve(shared_from_this());
  }

  /// Returns null if the request has been refused, or the server is gone.
  HttpRoutes* routes_unless_refused() {
    const auto server = server_.lock();
    if (!server) return nullptr;
    std::optional<HttpResponse> refusal = server->routes.refuse(request_);
    if (!refusal) return &server->routes;
    respond(std::move(*refusal));
    return nullptr;
  }

  /// Returns whether the client waits for "100 Continue" before it sends the body. HTTP/1.0 has no such
  /// response.
  bool expects_continue() const {
    return parser_->is_header_done() && !has_sent_continue_ && !request_.is_http_1_0 &&
           ascii_lowercase(request_.expect) == "100-continue";
  }

  void send_continue() {
    static constexpr std::string_view kContinue = "HTTP/1.1 100 Continue\r\n\r\n";
    has_sent_continue_ = true;
    if (routes_unless_refused() == nullptr) return;
    boost::asio::async_write(stream_, boost::asio::buffer(kContinue.data(), kContinue.size()),
                             [self = shared_from_this()](Error error, size_t) {
                               error || self->is_late() ? self->end() : self->receive();
                             });
  }

  void receive() {
    stream_.async_read_some(buffer_.prepare(kReadBytes),
                            [self = shared_from_this()](Error error, size_t bytes) {
                              self->buffer_.commit(bytes);
                              // Bytes that have arrived count even if this thread was late to read them.
                              if (!error) return self->parse();
                              self->is_late() ? self->time_out() : self->end();
                            });
  }

  void time_out() {
    if (options_.closes_idle_silently && !parser_->got_some()) return end();
    fail(408, "timed out waiting for the complete request");
  }

  void fail(unsigned status, const std::string& reason) {
    if (const auto server = server_.lock()) respond(server->routes.error(request_, status, reason));
  }

  /// Reads until the client hangs up or the response's time is over. Closing with unread input would reset
  /// the connection and could lose the response.
  void discard_input() {
    buffer_.clear();
    stream_.async_read_some(buffer_.prepare(kReadBytes), [self = shared_from_this()](Error error, size_t) {
      error ? self->end() : self->discard_input();
    });
  }

  boost::beast::tcp_stream stream_;
  std::weak_ptr<State> server_;
  HttpOptions options_;
  boost::asio::steady_timer timer_;  ///< Expires when the current request must have arrived.
  boost::asio::steady_timer stall_timer_;
  MemoryAccount memory_;
  Builder builder_;            ///< Set while the response waits for memory.
  size_t response_bytes_ = 0;  ///< The size that `builder_` last asked for.
  int64_t scheduled_ms_ = 0;
  boost::beast::flat_buffer buffer_;
  std::optional<HttpParser> parser_;
  HttpRequest request_;  ///< Points into `parser_`.
  bool has_sent_continue_ = false;
  std::string output_;
};

void HttpServer::State::accept() {
  acceptor.async_accept(
      [weak = weak_from_this()](boost::system::error_code error, boost::asio::ip::tcp::socket socket) {
        const auto self = weak.lock();
        if (!self || error == boost::asio::error::operation_aborted) return;
        if (error) {
          return back_off(self->acceptor, [weak] {
            if (const auto later = weak.lock()) later->accept();
          });
        }
        self->admit(std::move(socket), {});
        self->accept();
      });
}

void HttpServer::State::admit(boost::asio::ip::tcp::socket socket, std::string_view received) {
  constexpr std::string_view kTooManyConnections =
      "HTTP/1.1 503 Service Unavailable\r\nConnection: close\r\nRetry-After: 1\r\n"
      "Content-Type: text/plain\r\nContent-Length: 21\r\n\r\ntoo many connections\n";
  if (connections.size() >= options.max_connections)
    return reject_connection(std::move(socket), kTooManyConnections);
  const auto connection = std::make_shared<Connection>(std::move(socket), shared_from_this());
  connections.push_back(connection);
  connection->start(received);
}

HttpServer::HttpServer(boost::asio::io_context& context, HttpRoutes& routes, const HttpOptions& options)
    : state_(std::make_shared<State>(context, routes, options)) {}

HttpServer::~HttpServer() {
  for (const auto& connection : state_->connections) connection->close();
}

HttpOptions& HttpServer::options() {
  return state_->options;
}

Result<uint16_t> HttpServer::listen(const ServerAddress& at) {
  boost::system::error_code ignored;
  state_->acceptor.close(ignored);
  if (const auto listening = native::listen(state_->acceptor, at); !listening)
    return tl::unexpected<Error>(listening.error());
  // A child process, such as a browser, must not inherit the port and keep it open.
  ::fcntl(state_->acceptor.native_handle(), F_SETFD, FD_CLOEXEC);
  state_->accept();
  return state_->acceptor.local_endpoint(ignored).port();
}

void HttpServer::adopt(int socket, std::string_view received) {
  boost::asio::ip::tcp::socket adopted(state_->acceptor.get_executor());
  if (adopt_socket(adopted, socket)) state_->admit(std::move(adopted), received);
}

}  // namespace paxoscope::native
