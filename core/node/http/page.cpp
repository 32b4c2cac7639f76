#include "node/http/page.h"

#include <utility>  // Boost 1.74 needs it first

#include <boost/asio/steady_timer.hpp>
#include <boost/asio/write.hpp>
#include <boost/beast/core.hpp>
#include <boost/beast/http.hpp>

#include <algorithm>
#include <charconv>
#include <chrono>
#include <optional>

#include "node/io/socket/admission.h"
#include "node/io/socket/listen.h"
#include "node/http/live_site.h"

namespace paxoscope::native {

namespace http = boost::beast::http;
using boost::asio::ip::tcp;
using boost::system::error_code;

enum class PageRole : uint8_t { clients, monitoring, peer_port, live_view };

namespace {

constexpr std::string_view kKeys = "/keys/";
constexpr std::string_view kKeyMethods = "GET, HEAD, PUT, DELETE";
constexpr const char* kPlainText = "text/plain; charset=utf-8";
constexpr const char* kPrometheusText = "text/plain; version=0.0.4; charset=utf-8";
constexpr const char* kTooManyConnections =
    "HTTP/1.1 503 Service Unavailable\r\nConnection: close\r\nRetry-After: 1\r\nContent-Type: text/plain\r\n"
    "Content-Length: 21\r\n\r\ntoo many connections\n";

bool is_monitoring_path(std::string_view path) { return path == "/health" || path == "/metrics"; }

/// DNS rebinding needs a registered domain, which an IP address or a name without a dot is not.
bool is_domain_name(std::string_view host) {
  host = host.substr(0, host.find(':'));
  return host.find('.') != std::string_view::npos && host.find_first_not_of("0123456789.") != std::string_view::npos;
}

std::string_view view_of(boost::beast::string_view text) { return {text.data(), text.size()}; }

/// The resource that a request addresses.
struct HttpTarget {
  std::string_view host;
  std::string_view path;  ///< Without the query.
};

/// A target in absolute form ("http://host/path") takes precedence over the Host header (RFC 9112, section 3.2.2).
HttpTarget http_target_of(const http::request<http::string_body>& request) {
  constexpr std::string_view kScheme = "http://";
  std::string_view target = view_of(request.target());
  target = target.substr(0, target.find('?'));
  if (!resp::equals_keyword(target.substr(0, kScheme.size()), kScheme)) return {view_of(request[http::field::host]), target};
  target.remove_prefix(kScheme.size());
  const size_t slash = std::min(target.find('/'), target.size());
  return {target.substr(0, slash), target.substr(slash)};
}

/// "a%20b"; nothing: it is not written so.
std::optional<std::string> unescaped(std::string_view text) {
  std::string plain;
  for (size_t i = 0; i < text.size(); ++i) {
    unsigned value = static_cast<unsigned char>(text[i]);
    if (text[i] == '%') {
      if (i + 3 > text.size()) return std::nullopt;
      const auto [end, error] = std::from_chars(text.data() + i + 1, text.data() + i + 3, value, 16);
      if (error != std::errc() || end != text.data() + i + 3) return std::nullopt;
      i += 2;
    }
    plain += static_cast<char>(value);
  }
  return plain;
}

/// What a command's reply (resp.h) is over HTTP.
std::pair<http::status, std::string> answer_of(std::string_view reply) {
  const std::string line(reply.substr(1, reply.find('\r') - 1));
  if (reply.front() == '-') return {line.rfind("ERR", 0) == 0 ? http::status::bad_request : http::status::service_unavailable, line + "\n"};
  if (reply.front() == '+' || reply == ":1\r\n") return {http::status::ok, ""};
  if (line == "-1" || reply.front() == ':') return {http::status::not_found, ""};
  return {http::status::ok, std::string(reply.substr(line.size() + 3, reply.size() - line.size() - 5))};
}

}  // namespace

struct Page::Parts {
  Parts(boost::asio::io_context& context, Commands* carry_out, const RegisterPage* of_registers, std::chrono::milliseconds for_each)
      : commands(carry_out), registers(of_registers), patience(for_each), acceptor(context) {}

  bool accepts_host(std::string_view named) const {
    if (any_host || (role == PageRole::peer_port && !is_domain_name(named))) return true;
    return std::any_of(hosts.begin(), hosts.end(), [named](const std::string& host) { return resp::equals_keyword(named, host); });
  }
  const char* path_hint() const {
    if (role == PageRole::monitoring) return "/health or /metrics";
    if (role == PageRole::live_view) return "/ or /live";
    return role == PageRole::peer_port ? "/register or /status" : "/keys/NAME";
  }

  Commands* commands;  ///< Null for the live view alone.
  const RegisterPage* registers;
  std::chrono::milliseconds patience;
  tcp::acceptor acceptor;
  std::vector<std::string> hosts;
  bool any_host = false;
  PageRole role = PageRole::clients;
  const Monitor* monitor = nullptr;
  LiveSite* live = nullptr;
  size_t limit = kMostConnections;
  std::vector<std::shared_ptr<Connection>> connections;
};

class Page::Connection : public std::enable_shared_from_this<Connection> {
 public:
  Connection(tcp::socket socket, const std::shared_ptr<Parts>& parts)
      : stream_(std::move(socket)), parts_(parts), patience_(parts->patience), timer_(stream_.get_executor()),
        on_peer_port_(parts->role == PageRole::peer_port), json_errors_(parts->registers != nullptr) {}

  /// Starts with bytes that were read before this object had the socket.
  void read(std::string_view received) {
    buffer_.commit(boost::asio::buffer_copy(buffer_.prepare(received.size()), boost::asio::buffer(received.data(), received.size())));
    read();
  }
  void read() {
    parser_.emplace();
    parser_->body_limit(kMostValueBytes);
    parser_->eager(true);
    expectation_handled_ = false;
    allow_ = {};
    stream_.expires_never();  // it would close the connection, and nobody would hear why
    timer_.expires_after(patience_);
    timer_.async_wait([self = shared_from_this()](error_code) {
      if (self->is_late()) self->stream_.cancel();
    });
    parse();
  }
  void close() {
    stream_.close();
    timer_.cancel();
  }

 private:
  void end() {
    close();
    if (const auto parts = parts_.lock()) std::erase(parts->connections, shared_from_this());
  }

  bool is_late() const { return timer_.expiry() <= std::chrono::steady_clock::now(); }

  /// What has come so far.
  void parse() {
    error_code error;
    while (!error && !parser_->is_done() && buffer_.size() != 0) buffer_.consume(parser_->put(buffer_.data(), error));
    if (error == http::error::need_more || (!error && !parser_->is_done())) return expects_continue() ? send_continue() : receive();
    timer_.expires_at(boost::asio::steady_timer::time_point::max());
    error ? refuse(error) : take();
  }
  /// Returns whether the client is waiting for "100 Continue" before it sends the body. HTTP/1.0 has no such response.
  bool expects_continue() const {
    const auto& request = parser_->get();
    return parser_->is_header_done() && !expectation_handled_ && request.version() >= 11 &&
           resp::equals_keyword(view_of(request[http::field::expect]), "100-continue");
  }
  void send_continue() {
    expectation_handled_ = true;
    if (refuse_header()) return;
    static constexpr std::string_view kContinue = "HTTP/1.1 100 Continue\r\n\r\n";
    boost::asio::async_write(stream_, boost::asio::buffer(kContinue.data(), kContinue.size()), [self = shared_from_this()](error_code error, size_t) {
      error || self->is_late() ? self->end() : self->receive();
    });
  }
  void receive() {
    stream_.async_read_some(buffer_.prepare(kReadBytes), [self = shared_from_this()](error_code error, size_t bytes) {
      self->buffer_.commit(bytes);
      if (self->is_late()) return self->time_out();
      error ? self->end() : self->parse();
    });
  }
  /// On the peer port, as in release 9676fd3, an idle connection just closes and an incomplete header is a bad request.
  void time_out() {
    if (on_peer_port_ && !parser_->got_some()) return end();
    answer(on_peer_port_ && !parser_->is_header_done() ? http::status::bad_request : http::status::request_timeout,
           "timed out waiting for the complete request\n");
  }
  void refuse(error_code error) {
    if (error == http::error::body_limit) return answer(http::status::payload_too_large, "value is too large: the limit is 1 MiB\n");
    if (error == http::error::header_limit) return answer(http::status::request_header_fields_too_large, "request headers are too large: the limit is 8 KiB\n");
    answer(http::status::bad_request, "malformed HTTP request: " + error.message() + "\n");
  }

  /// Sends an error response and returns true if the header alone shows that the request must fail.
  bool refuse_header() {
    const auto refused = [this](http::status status, const std::string& reason) {
      answer(status, reason + "\n");
      return true;
    };
    const auto& request = parser_->get();
    const auto parts = parts_.lock();
    if (!parts) return refused(http::status::service_unavailable, "the server is shutting down");
    const http::verb method = request.method();
    if (method == http::verb::put && !parser_->content_length() && !parser_->chunked())
      return refused(http::status::length_required, "PUT requires a Content-Length header or chunked encoding");
    const HttpTarget target = http_target_of(request);
    // HTTP/1.0 needs no Host header, and health checkers leave it out. Browsers always send one, so this allows no DNS rebinding.
    const bool omits_host = target.host.empty() && (request.version() == 10 || is_monitoring_path(target.path));
    if (!omits_host && !parts->accepts_host(target.host))
      return refused(http::status::forbidden, "the Host header does not name this server; use " + parts->hosts.front());
    const std::string_view expectation = view_of(request[http::field::expect]);
    if (!expectation.empty() && !resp::equals_keyword(expectation, "100-continue"))
      return refused(http::status::expectation_failed, "the only supported Expect header is 100-continue");
    if (parts->monitor != nullptr && is_monitoring_path(target.path)) {
      // OPTIONS is answered like GET, because it is HAProxy's default method for health checks.
      allow_ = "GET, HEAD, OPTIONS";
      const bool reads = method == http::verb::get || method == http::verb::head || method == http::verb::options;
      return !reads && refused(http::status::method_not_allowed, "method not allowed; use GET, HEAD or OPTIONS");
    }
    if (parts->live != nullptr && LiveSite::serves(target.path)) {
      allow_ = "GET, HEAD";
      return method != http::verb::get && method != http::verb::head && refused(http::status::method_not_allowed, "method not allowed; use GET or HEAD");
    }
    if (parts->registers != nullptr && RegisterPage::has(target.path)) {
      allow_ = RegisterPage::allowed_methods(target.path);
      return false;
    }
    if (parts->role != PageRole::clients || !target.path.starts_with(kKeys) || target.path == kKeys)
      return refused(http::status::not_found, std::string("no such path; use ") + parts->path_hint());
    if (!unescaped(target.path)) return refused(http::status::bad_request, "invalid percent-encoding in the key; write % as %25");
    // A register cannot be deleted.
    allow_ = parts->registers != nullptr ? std::string_view("GET, HEAD, PUT") : kKeyMethods;
    const bool allowed = method == http::verb::get || method == http::verb::head || method == http::verb::put ||
                         (method == http::verb::delete_ && parts->registers == nullptr);
    // Browsers ask with OPTIONS before another site's page may write: so it may not.
    return !allowed && refused(http::status::method_not_allowed, "method not allowed; use one of " + std::string(allow_));
  }

  void take() {
    if (refuse_header()) return;
    const auto& request = parser_->get();
    const std::string_view path = http_target_of(request).path;
    if (is_monitoring_path(path)) return ask_monitor(*parts_.lock()->monitor, path);
    if (LiveSite* live = parts_.lock()->live; live != nullptr && LiveSite::serves(path)) return hand_over(*live);
    if (!path.starts_with(kKeys)) return ask_register(*parts_.lock()->registers, path);
    const std::string key = unescaped(path.substr(kKeys.size())).value_or("");
    switch (request.method()) {
      case http::verb::delete_: return ask({"DEL", key});
      case http::verb::put: return ask({"SET", key, request.body()});
      default: return ask({"GET", key});
    }
  }
  void ask(const std::vector<std::string>& texts) {
    const std::vector<std::string_view> words(texts.begin(), texts.end());
    const Result<const ClientCommand*> command = find_client_command(words);
    if (!command) return answer(http::status::bad_request, command.error().text + "\n");
    stream_.expires_never();
    parts_.lock()->commands->take(client_, **command, words, [self = shared_from_this()](const std::string& reply) {
      const auto [status, body] = answer_of(reply);
      self->answer(status, body, status == http::status::ok ? "application/octet-stream" : kPlainText);
    });
  }

  void hand_over(LiveSite& live) {
    const auto& request = parser_->get();
    const auto header = [&](const char* name) { return std::string(view_of(request[name])); };
    const HttpTarget target = http_target_of(request);
    const std::string_view whole = view_of(request.target());
    const std::string_view query = whole.substr(std::min(whole.find('?'), whole.size()));
    error_code error;
    const int socket = stream_.socket().release(error);
    if (!error)
      live.adopt(socket, {std::string(target.path).append(query), request.method() == http::verb::head, std::string(target.host), header("Origin"),
                          header("Sec-Fetch-Mode"), header("Accept-Encoding"), header("If-None-Match")});
    end();
  }

  void ask_monitor(const Monitor& monitor, std::string_view path) {
    if (path == "/metrics") return answer(http::status::ok, monitor.metrics(), kPrometheusText);
    monitor.health([self = shared_from_this()](bool healthy, std::string json) {
      self->answer(healthy ? http::status::ok : http::status::service_unavailable, std::move(json), "application/json");
    });
  }

  void ask_register(const RegisterPage& registers, std::string_view path) {
    const auto& request = parser_->get();
    const auto text = [](const auto& view) { return std::string_view(view.data(), view.size()); };
    stream_.expires_never();
    registers.take({text(request.method_string()), path, text(request[http::field::content_type]), request.body()},
                   [self = shared_from_this()](const PageAnswer& answer) {
                     self->answer(static_cast<http::status>(answer.status), answer.body, "application/json");
                   });
  }

  void answer(http::status status, std::string body, const char* type = kPlainText) {
    const auto& request = parser_->get();
    if (json_errors_ && std::string_view(type) == kPlainText && !http_target_of(request).path.starts_with(kKeys)) {
      body = RegisterPage::error_body(body.substr(0, body.find('\n')));
      type = "application/json";
    }
    response_ = http::response<http::string_body>(status, 11);
    response_.set(http::field::content_type, type);
    response_.set("X-Content-Type-Options", "nosniff");
    if (status == http::status::method_not_allowed || (request.method() == http::verb::options && !allow_.empty()))
      response_.set(http::field::allow, std::string(allow_));
    response_.body() = std::move(body);
    // Without a length the value would pass for the next request.
    response_.keep_alive(parser_->is_done() && request.keep_alive() && status != http::status::length_required);
    if (response_.keep_alive() && request.version() == 10) response_.set(http::field::connection, "keep-alive");
    response_.prepare_payload();
    if (request.method() == http::verb::head) response_.body().clear();  // Content-Length stays that of GET
    stream_.expires_after(patience_);
    http::async_write(stream_, response_, [self = shared_from_this()](error_code error, size_t) {
      if (error) return self->end();
      if (self->response_.keep_alive()) return self->read();
      self->stream_.socket().shutdown(tcp::socket::shutdown_send, error);
      self->pass_over();
    });
  }
  /// Until the client hangs up, or the time for the answer is over: a connection that ends with unread bytes may lose the answer.
  void pass_over() {
    buffer_.clear();
    stream_.async_read_some(buffer_.prepare(kReadBytes), [self = shared_from_this()](error_code error, size_t) {
      error ? self->end() : self->pass_over();
    });
  }

  static constexpr size_t kReadBytes = 64u << 10;

  boost::beast::tcp_stream stream_;
  std::weak_ptr<Parts> parts_;
  std::chrono::milliseconds patience_;
  boost::asio::steady_timer timer_;  ///< of a request that is read
  bool on_peer_port_;
  bool json_errors_;  ///< Errors outside /keys are JSON objects.
  Client client_;
  bool expectation_handled_ = false;  ///< The current request's Expect header has been answered.
  std::string_view allow_;            ///< The methods that the current request's path supports.
  boost::beast::flat_buffer buffer_;
  std::optional<http::request_parser<http::string_body>> parser_;
  http::response<http::string_body> response_;
};

Page::Page(boost::asio::io_context& context, Commands& commands, const RegisterPage* registers, std::chrono::milliseconds patience)
    : parts_(std::make_shared<Parts>(context, &commands, registers, patience)) {}

Page::Page(boost::asio::io_context& context, LiveSite& live) : parts_(std::make_shared<Parts>(context, nullptr, nullptr, kPatience)) {
  parts_->role = PageRole::live_view;
  parts_->live = &live;
}

Page::~Page() {
  error_code ignored;
  parts_->acceptor.close(ignored);
  for (const auto& connection : parts_->connections) connection->close();
  parts_->connections.clear();
}

Result<void> Page::listen(const ServerAddress& at) {
  if (auto listens = native::listen(parts_->acceptor, at); !listens) return listens;
  parts_->hosts = {text_of(at), "localhost:" + std::to_string(at.port)};
  if (at.port == 80)  // clients omit the default port
    for (const std::string& host : std::vector(parts_->hosts)) parts_->hosts.push_back(host.substr(0, host.rfind(':')));
  parts_->limit = std::min(parts_->limit, connection_limits().http);
  accept(parts_);
  return {};
}

void Page::set_monitor(const Monitor& monitor) { parts_->monitor = &monitor; }

void Page::set_live_site(LiveSite& live) { parts_->live = &live; }

Result<void> Page::listen_for_monitoring(const ServerAddress& at) {
  constexpr size_t kMaxMonitoringConnections = 32;
  parts_->role = PageRole::monitoring;
  parts_->registers = nullptr;
  parts_->any_host = true;
  parts_->limit = kMaxMonitoringConnections;
  return listen(at);
}

void Page::share_peer_port(const ServerAddress& at) {
  parts_->role = PageRole::peer_port;
  parts_->hosts = {text_of(at)};
  parts_->any_host = !is_loopback(at.host);
  parts_->limit = connection_limits().peers;
}

void Page::adopt(int socket, std::string_view received) {
  sockaddr_storage local{};
  socklen_t length = sizeof local;
  ::getsockname(socket, reinterpret_cast<sockaddr*>(&local), &length);
  tcp::socket adopted(parts_->acceptor.get_executor());
  error_code error;
  adopted.assign(local.ss_family == AF_INET6 ? tcp::v6() : tcp::v4(), socket, error);
  if (error) return (void)::close(socket);
  if (parts_->connections.size() >= parts_->limit) return reject_connection(std::move(adopted), kTooManyConnections);
  parts_->connections.push_back(std::make_shared<Connection>(std::move(adopted), parts_));
  parts_->connections.back()->read(received);
}

void Page::accept(const std::shared_ptr<Parts>& parts) {
  parts->acceptor.async_accept([weak = std::weak_ptr(parts)](error_code error, tcp::socket socket) {
    const auto parts = weak.lock();
    if (!parts || !parts->acceptor.is_open()) return;
    if (error) {
      return back_off(parts->acceptor, [weak] {
        if (const auto alive = weak.lock(); alive && alive->acceptor.is_open()) accept(alive);
      });
    }
    if (parts->connections.size() >= parts->limit) {
      reject_connection(std::move(socket), kTooManyConnections);
    } else {
      parts->connections.push_back(std::make_shared<Connection>(std::move(socket), parts));
      parts->connections.back()->read();
    }
    accept(parts);
  });
}

}  // namespace paxoscope::native
