#include "node/http/live_site.h"

#include <algorithm>
#include <array>
#include <atomic>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/write.hpp>
#include <chrono>
#include <deque>
#include <mutex>
#include <optional>
#include <thread>

#include "base/text.h"
#include "node/http/live_page.h"
#include "node/http/server/http_message.h"
#include "node/http/shared_bodies.h"
#include "node/platform/clock.h"
#include "node/site/access_token.h"
#include "node/socket/admission.h"
#include "node/socket/adopt.h"

namespace paxoscope::native {

namespace {

constexpr std::string_view kLivePath = "/live";

/// Counts itself for as long as it lives.
class CountedUse {
 public:
  explicit CountedUse(std::atomic<size_t>& count) : count_(count) { ++count_; }
  CountedUse(const CountedUse&) = delete;
  CountedUse& operator=(const CountedUse&) = delete;
  ~CountedUse() { --count_; }

 private:
  std::atomic<size_t>& count_;
};

/// The connection has left the HTTP server for this thread, so it serves no further request.
std::string closing_head(HttpResponse response) {
  response.headers.emplace_back("Connection", "close");
  return format_http_head(response);
}

bool has_query_flag(std::string_view target, std::string_view flag) {
  const size_t query = target.find('?');
  return query != std::string_view::npos &&
         concat("&", target.substr(query + 1), "&").find(concat("&", flag, "&")) != std::string::npos;
}

/// One connection to a browser. It lives for as long as one of its operations is pending.
class LiveConnection : public std::enable_shared_from_this<LiveConnection> {
 public:
  LiveConnection(boost::asio::io_context& context, std::atomic<size_t>& connections, SharedBodies& bodies)
      : socket(context), context_(context), bodies_(bodies), timer_(context), connection_(connections) {}

  /// Sends one response. The client has a limited time to take it.
  void respond(SiteResponse response, bool head) {
    constexpr std::chrono::seconds kTimeout{30};
    finish_http_response(response, head);
    out_ = closing_head({response.status, std::move(response.headers), {}});
    body_ = bodies_.share(std::move(response.body));
    timer_.expires_after(kTimeout);
    timer_.async_wait([self = shared_from_this()](boost::system::error_code) { self->close(); });
    write();
    wait_for_hangup();
  }

  /// Sends `head` and then the cluster's trace, until the client hangs up.
  void stream(std::string head, const WatchOptions& cluster, bool with_status, std::atomic<size_t>& viewers) {
    constexpr int kSocketBufferBytes = 256 << 10;
    boost::system::error_code ignored;
    socket.set_option(boost::asio::socket_base::send_buffer_size(kSocketBufferBytes), ignored);
    socket.set_option(boost::asio::ip::tcp::no_delay(true), ignored);
    viewer_.emplace(viewers);
    watcher_.emplace(context_, cluster);
    with_status_ = with_status;
    out_ = std::move(head);
    write();
    wait_for_hangup();
    poll();
  }

  boost::asio::ip::tcp::socket socket;

 private:
  /// While a write is pending, no events are taken. The watcher then stops reading, and the servers drop
  /// them.
  void poll() {
    constexpr size_t kMaxWriteBytes = size_t{1} << 20;
    constexpr int64_t kStatusIntervalUs = 250'000;
    if (!watcher_) return;
    watcher_->poll();
    if (out_.empty()) {
      // The page learns who a server is before it gets that server's events.
      if (with_status_ && (now_us() >= status_due_us_ || welcomes_ != watcher_->welcomes())) {
        out_ = watcher_->status_line();
        status_due_us_ = now_us() + kStatusIntervalUs;
        welcomes_ = watcher_->welcomes();
      }
      watcher_->take(kMaxWriteBytes, out_);
      if (!out_.empty()) write();
    }
    timer_.expires_after(Watcher::kPollInterval);
    timer_.async_wait([self = shared_from_this()](boost::system::error_code) { self->poll(); });
  }

  void write() {
    const std::array<boost::asio::const_buffer, 2> buffers = {
        boost::asio::buffer(out_), body_ ? boost::asio::buffer(*body_) : boost::asio::const_buffer()};
    boost::asio::async_write(socket, buffers,
                             [self = shared_from_this()](boost::system::error_code error, size_t) {
                               self->out_.clear();
                               self->body_.reset();
                               if (error) return self->close();
                               if (!self->watcher_)
                                 self->socket.shutdown(boost::asio::socket_base::shutdown_send, error);
                             });
  }

  void wait_for_hangup() {
    socket.async_read_some(boost::asio::buffer(ignored_input_),
                           [self = shared_from_this()](boost::system::error_code error, size_t) {
                             if (!error) return self->wait_for_hangup();
                             // A client may close its sending side and still wait for the response.
                             if (self->watcher_ || self->out_.empty()) self->close();
                           });
  }

  void close() {
    boost::system::error_code ignored;
    socket.close(ignored);
    timer_.cancel();
    watcher_.reset();
    viewer_.reset();
  }

  boost::asio::io_context& context_;
  SharedBodies& bodies_;
  boost::asio::steady_timer timer_;
  CountedUse connection_;
  std::optional<CountedUse> viewer_;
  std::optional<Watcher> watcher_;
  bool with_status_ = false;
  int64_t status_due_us_ = 0;
  uint64_t welcomes_ = 0;                    ///< As of the last status line.
  std::string out_;                          ///< Not empty while it is being written.
  std::shared_ptr<const std::string> body_;  ///< Follows `out_`, unless the response is a stream.
  std::array<char, 512> ignored_input_{};
};

}  // namespace

struct LiveSite::State {
  State(Result<std::filesystem::path> site, WatchOptions watched)
      : directory(std::move(site)), cluster(std::move(watched)) {}

  void answer(int socket, const LiveRequest& request) {
    const auto connection = std::make_shared<LiveConnection>(context, connections, bodies);
    if (!adopt_socket(connection->socket, socket)) return;
    if (connections > max_connections)
      return reject_connection(std::move(connection->socket), closing_head(text_response(503, "")));
    if (request.target.substr(0, request.target.find('?')) == kLivePath) return stream(*connection, request);
    connection->respond(
        live_page_file(directory, {request.target, request.accept_encoding, request.if_none_match}),
        request.head);
  }

  void stream(LiveConnection& connection, const LiveRequest& request) {
    const std::string own_origin = "http://" + request.host;
    const bool is_foreign = !request.origin.empty() && request.origin != own_origin;
    // An image or a script on another site could not read the trace, but could take a viewer's place.
    if (request.fetch_mode == "no-cors" || (is_foreign && !allows(request.origin)))
      return connection.respond(text_response(403, "only this cluster's live view may read /live"),
                                request.head);
    if (cluster.tls && !token.is_in(request.target))
      return connection.respond(
          text_response(403,
                        "this cluster uses TLS; open the URL that paxoscope watch printed, with its token"),
          request.head);
    const bool is_full = viewers >= kMaxViewers;
    SiteResponse response =
        is_full
            ? text_response(503,
                            concat("the live view already has ", kMaxViewers, " viewers; close one of them"))
            : SiteResponse{
                  200, {{"Content-Type", "application/jsonl"}, {"X-Content-Type-Options", "nosniff"}}, ""};
    response.headers.emplace_back("Cache-Control", "no-store");
    if (is_foreign) response.headers.emplace_back("Access-Control-Allow-Origin", request.origin);
    if (is_full || request.head) return connection.respond(std::move(response), request.head);
    WatchOptions options = cluster;
    const bool for_page = has_query_flag(request.target, "status");
    if (for_page) options.origin = is_foreign ? request.origin : own_origin;
    options.continues = has_query_flag(request.target, "continue");
    connection.stream(closing_head(response), options, for_page, viewers);
  }

  bool allows(const std::string& origin) {
    const std::lock_guard<std::mutex> lock(mutex);
    return std::ranges::find(origins, origin) != origins.end();
  }

  Result<std::filesystem::path> directory;
  WatchOptions cluster;
  const AccessToken token;  ///< Required only with TLS.
  size_t max_connections = std::min<size_t>(connection_limits().http, 64);
  std::atomic<size_t> connections = 0, viewers = 0;
  std::mutex mutex;
  std::deque<std::string> origins;  ///< The latest ones, guarded by `mutex`.
  SharedBodies bodies;
  boost::asio::io_context context;
  std::thread thread;
};

LiveSite::LiveSite(Result<std::filesystem::path> directory, WatchOptions cluster)
    : state_(std::make_unique<State>(std::move(directory), std::move(cluster))) {}

LiveSite::~LiveSite() {
  state_->context.stop();
  if (state_->thread.joinable()) state_->thread.join();
}

bool LiveSite::serves(std::string_view path) {
  const bool names_file = path.ends_with('/') || path.find('.') != std::string_view::npos;
  return path == kLivePath || (names_file && !path.starts_with("/keys/"));
}

std::string LiveSite::url_query() const {
  return state_->cluster.tls ? state_->token.url_query() : "";
}

void LiveSite::adopt(int socket, LiveRequest request) {
  State& state = *state_;
  boost::asio::post(state.context,
                    [&state, socket, request = std::move(request)] { state.answer(socket, request); });
  if (state.thread.joinable()) return;
  state.thread = std::thread([&state] {
    const auto work = boost::asio::make_work_guard(state.context);
    state.context.run();
  });
}

void LiveSite::allow_origin(const std::string& origin) {
  constexpr std::string_view kScheme = "http://";
  constexpr size_t kMaxOrigins = 32;
  if (!origin.starts_with(kScheme)) return;
  const Result<ServerAddress> address = parse_address(origin.substr(kScheme.size()));
  if (!address || !is_loopback(address->host) || state_->allows(origin)) return;
  const std::lock_guard<std::mutex> lock(state_->mutex);
  state_->origins.push_back(origin);
  if (state_->origins.size() > kMaxOrigins) state_->origins.pop_front();
}

}  // namespace paxoscope::native
