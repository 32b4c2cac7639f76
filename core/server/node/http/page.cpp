#include "node/http/page.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/percent_decoding.h"
#include "node/http/live_site.h"
#include "node/http/server/http_server.h"
#include "node/socket/admission.h"

namespace paxoscope::native {

enum class PageRole : uint8_t { clients, monitoring, peer_port, live_view };

namespace {

static_assert(HttpServer::kMaxBodyBytes == kMostValueBytes);

constexpr std::string_view kKeys = "/keys/";
constexpr const char* kPlainText = "text/plain; charset=utf-8";
constexpr const char* kJsonText = "application/json";
constexpr const char* kPrometheusText = "text/plain; version=0.0.4; charset=utf-8";
/// OPTIONS is answered like GET, because it is HAProxy's default method for health checks.
constexpr std::string_view kMonitoringMethods = "GET, HEAD, OPTIONS";

bool is_monitoring_path(std::string_view path) { return path == "/health" || path == "/metrics"; }

/// DNS rebinding needs a registered domain, which an IP address or a name without a dot is not.
bool is_domain_name(std::string_view host) {
  host = host.substr(0, host.find(':'));
  return host.find('.') != std::string_view::npos && host.find_first_not_of("0123456789.") != std::string_view::npos;
}

HttpResponse typed_response(unsigned status, std::string body, const char* type) {
  return {status, {{"Content-Type", type}, {"X-Content-Type-Options", "nosniff"}}, std::move(body)};
}

/// Names the methods of the request's path, where the request asks for them or has used another one.
HttpResponse with_allow(HttpResponse response, const HttpRequest& request, std::string_view methods) {
  if (response.status == 405 || request.method == "OPTIONS") response.headers.emplace_back("Allow", methods);
  return response;
}

/// What a command's reply (resp.h) is over HTTP.
HttpResponse response_to_command(std::string_view reply) {
  constexpr const char* kBytes = "application/octet-stream";
  const std::string line(reply.substr(1, reply.find('\r') - 1));
  if (reply.front() == '-') return typed_response(line.starts_with("ERR") ? 400 : 503, line + "\n", kPlainText);
  if (reply.front() == '+' || reply == ":1\r\n") return typed_response(200, "", kBytes);
  if (line == "-1" || reply.front() == ':') return typed_response(404, "", kPlainText);
  return typed_response(200, std::string(reply.substr(line.size() + 3, reply.size() - line.size() - 5)), kBytes);
}

}  // namespace

/// The routes of a server's HTTP ports.
struct Page::Parts final : HttpRoutes {
  enum class Route : uint8_t { none, monitor, live_view, registers, keys };

  Parts(boost::asio::io_context& context, Commands* carry_out, const RegisterPage* of_registers, std::chrono::milliseconds patience)
      : commands(carry_out), registers(of_registers), server(context, *this, {.max_connections = kMostConnections, .timeout = patience}) {}

  Route route_of(std::string_view path) const {
    if (monitor != nullptr && is_monitoring_path(path)) return Route::monitor;
    if (live != nullptr && LiveSite::serves(path)) return Route::live_view;
    if (registers != nullptr && RegisterPage::has(path)) return Route::registers;
    return role == PageRole::clients && path.starts_with(kKeys) && path != kKeys ? Route::keys : Route::none;
  }
  bool accepts_host(std::string_view named) const {
    if (any_host || (role == PageRole::peer_port && !is_domain_name(named))) return true;
    return std::any_of(hosts.begin(), hosts.end(), [named](const std::string& host) { return resp::equals_keyword(named, host); });
  }
  const char* path_hint() const {
    if (role == PageRole::monitoring) return "/health or /metrics";
    if (role == PageRole::live_view) return "/ or /live";
    return role == PageRole::peer_port ? "/register or /status" : "/keys/NAME";
  }

  /// A register's errors outside /keys are JSON objects.
  HttpResponse error(const HttpRequest& request, unsigned status, const std::string& reason) const override {
    if (registers == nullptr || request.path.starts_with(kKeys)) return typed_response(status, reason + "\n", kPlainText);
    return typed_response(status, RegisterPage::error_body(reason), kJsonText);
  }

  std::optional<HttpResponse> refuse(const HttpRequest& request) const override {
    if (request.method == "PUT" && !request.has_length) return error(request, 411, "PUT requires a Content-Length header or chunked encoding");
    // HTTP/1.0 needs no Host header, and health checkers leave it out. Browsers always send one, so this allows no DNS rebinding.
    const bool omits_host = request.host.empty() && (request.is_http_1_0 || is_monitoring_path(request.path));
    if (!omits_host && !accepts_host(request.host)) return error(request, 403, "the Host header does not name this server; use " + hosts.front());
    if (!request.expect.empty() && !resp::equals_keyword(request.expect, "100-continue"))
      return error(request, 417, "the only supported Expect header is 100-continue");
    if (withholds_data && !is_monitoring_path(request.path) && request.path != "/status")
      return error(request, 403,
                   "this server uses TLS, so its HTTP port gives no access to keys or values; use redis-cli --tls, or paxoscope watch --tls "
                   "for the live view");
    const auto wrong_method = [&](std::string_view methods, const std::string& advice) {
      return with_allow(error(request, 405, "method not allowed; use " + advice), request, methods);
    };
    switch (route_of(request.path)) {
      case Route::none: return error(request, 404, std::string("no such path; use ") + path_hint());
      case Route::monitor:
        if (request.is_get_or_head() || request.method == "OPTIONS") break;
        return wrong_method(kMonitoringMethods, "GET, HEAD or OPTIONS");
      case Route::live_view:
        if (request.is_get_or_head()) break;
        return wrong_method("GET, HEAD", "GET or HEAD");
      case Route::registers: break;
      case Route::keys: {
        if (!decode_percent(request.path)) return error(request, 400, "invalid percent-encoding in the key; write % as %25");
        // A register cannot be deleted. Browsers ask with OPTIONS before another site's page may write: so it may not.
        if (request.is_get_or_head() || request.method == "PUT" || (request.method == "DELETE" && registers == nullptr)) break;
        const std::string methods = registers != nullptr ? "GET, HEAD, PUT" : "GET, HEAD, PUT, DELETE";
        return wrong_method(methods, "one of " + methods);
      }
    }
    return std::nullopt;
  }

  void serve(const std::shared_ptr<HttpExchange>& exchange) override {
    switch (route_of(exchange->request().path)) {
      case Route::monitor: return ask_monitor(exchange);
      case Route::live_view: return hand_over(*exchange);
      case Route::registers: return ask_register(exchange);
      case Route::keys: return ask_store(exchange);
      case Route::none: break;
    }
  }

  void ask_store(const std::shared_ptr<HttpExchange>& exchange) const {
    const HttpRequest& request = exchange->request();
    const std::string key = decode_percent(request.path.substr(kKeys.size())).value_or("");
    std::vector<std::string_view> words = {request.method == "DELETE" ? "DEL" : "GET", key};
    if (request.method == "PUT") words = {"SET", key, request.body};
    const Result<const ClientCommand*> command = find_client_command(words);
    if (!command) return exchange->respond(error(request, 400, command.error().text));
    const auto client = std::make_shared<Client>();
    client->scheduler = exchange.get();
    commands->take(*client, **command, words, [exchange, client](const std::string& reply) { exchange->respond(response_to_command(reply)); });
  }

  void hand_over(HttpExchange& exchange) const {
    const HttpRequest& request = exchange.request();
    LiveRequest copy{std::string(request.path).append(request.query), request.method == "HEAD", std::string(request.host),
                     std::string(request.origin), std::string(request.fetch_mode), std::string(request.accept_encoding),
                     std::string(request.if_none_match)};
    if (const int socket = exchange.release(); socket >= 0) live->adopt(socket, std::move(copy));
  }

  void ask_monitor(const std::shared_ptr<HttpExchange>& exchange) const {
    const auto respond = [exchange](HttpResponse response) {
      exchange->respond(with_allow(std::move(response), exchange->request(), kMonitoringMethods));
    };
    if (exchange->request().path == "/metrics") return respond(typed_response(200, monitor->metrics(), kPrometheusText));
    monitor->health([respond](bool healthy, std::string json) { respond(typed_response(healthy ? 200 : 503, std::move(json), kJsonText)); });
  }

  void ask_register(const std::shared_ptr<HttpExchange>& exchange) const {
    const HttpRequest& request = exchange->request();
    registers->take({request.method, request.path, request.content_type, request.body}, [exchange](const PageAnswer& answer) {
      const HttpRequest& asked = exchange->request();
      exchange->respond(with_allow(typed_response(answer.status, answer.body, kJsonText), asked, RegisterPage::allowed_methods(asked.path)));
    });
  }

  Commands* commands;  ///< Null for the live view alone.
  const RegisterPage* registers;
  std::vector<std::string> hosts;
  bool any_host = false;
  bool withholds_data = false;
  PageRole role = PageRole::clients;
  const Monitor* monitor = nullptr;
  LiveSite* live = nullptr;
  HttpServer server;
};

Page::Page(boost::asio::io_context& context, Commands& commands, const RegisterPage* registers, std::chrono::milliseconds patience)
    : parts_(std::make_shared<Parts>(context, &commands, registers, patience)) {}

Page::Page(boost::asio::io_context& context, LiveSite& live) : parts_(std::make_shared<Parts>(context, nullptr, nullptr, kPatience)) {
  parts_->role = PageRole::live_view;
  parts_->live = &live;
}

Page::~Page() = default;

Result<void> Page::listen(const ServerAddress& at) {
  if (const auto listens = parts_->server.listen(at); !listens) return tl::unexpected<Error>(listens.error());
  parts_->hosts = {text_of(at), "localhost:" + std::to_string(at.port)};
  if (at.port == 80)  // clients omit the default port
    for (const std::string& host : std::vector(parts_->hosts)) parts_->hosts.push_back(host.substr(0, host.rfind(':')));
  size_t& limit = parts_->server.options().max_connections;
  limit = std::min(limit, connection_limits().http);
  return {};
}

void Page::set_monitor(const Monitor& monitor) { parts_->monitor = &monitor; }

void Page::set_live_site(LiveSite& live) { parts_->live = &live; }

void Page::withhold_data() { parts_->withholds_data = true; }

void Page::share_memory(std::shared_ptr<ClientMemory> memory) { parts_->server.options().memory = std::move(memory); }

Result<void> Page::listen_for_monitoring(const ServerAddress& at) {
  constexpr size_t kMaxMonitoringConnections = 32;
  parts_->role = PageRole::monitoring;
  parts_->registers = nullptr;
  parts_->any_host = true;
  parts_->server.options().max_connections = kMaxMonitoringConnections;
  return listen(at);
}

void Page::share_peer_port(const ServerAddress& at) {
  parts_->role = PageRole::peer_port;
  parts_->hosts = {text_of(at)};
  parts_->any_host = !is_loopback(at.host);
  parts_->server.options().max_connections = connection_limits().peers;
}

void Page::adopt(int socket, std::string_view received) { parts_->server.adopt(socket, received); }

}  // namespace paxoscope::native
