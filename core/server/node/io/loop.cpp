#include "node/io/loop.h"

#include <optional>
#include <string_view>
#include <utility>

#include "base/assert.h"
#include "node/files/file_storage.h"
#include "node/host/host.h"
#include "node/io/join.h"
#include "node/io/loop_ports.h"
#include "node/io/open_futures.h"
#include "node/tls/certificate_watch.h"
#include "node/tls/tls_checks.h"

namespace paxoscope {

Result<std::unique_ptr<NodeCore>, NodeFailure> NodeCore::open(Protocols protocols, const NodeOptions& options,
                                                              Machine& machine,
                                                              std::unique_ptr<Storage> storage) {
  if (!storage) {
    auto opened = native::open_storage(options.data);
    if (!opened) return tl::unexpected<NodeFailure>({opened.error().text, false});
    storage = std::move(*opened);
  }
  auto loop = std::make_unique<native::Loop>(options, machine, std::move(storage));
  if (auto started = loop->start(protocols); !started) return tl::unexpected<NodeFailure>(started.error());
  return loop;
}

namespace native {

static_assert(HostLimits{}.max_uncommitted_bytes + NodeCore::kMaxEntryBytes <= Peers::kMostQueuedBytes);

namespace {

tl::unexpected<NodeFailure> as_bad_input(const Error& error) {
  return tl::unexpected<NodeFailure>({error.text, false});
}

tl::unexpected<NodeFailure> as_bad_input(const Error& error, const std::string& flag,
                                         const std::string& name) {
  return as_bad_input({rename_option(error.text, flag + ": ", name + ": ")});
}

Reporter::Server describe_for_reporter(const Host& host) {
  const Identity& identity = host.identity();
  const auto members = [&identity] {
    std::vector<ServerAddress> all;
    for (const Identity::Server& server : identity.servers)
      if (contains(identity.wanted, server.address.id) || server.address.id == identity.id)
        all.push_back(server.address);
    return all;
  };
  return {{identity.id, identity.cluster, identity.protocol, identity.incarnation, identity.folder},
          host.protocol(),
          host.replica(),
          members,
          [&host] { return host.stored_state(); }};
}

}  // namespace

class Loop::Shell {
 public:
  Shell(NodeOptions options, Machine& machine, std::unique_ptr<Storage> storage)
      : options_(std::move(options)), machine_(machine), storage_(std::move(storage)) {}

  Result<void, NodeFailure> start(Protocols protocols) {
    const Result<Tls> tls = load_tls();
    if (!tls) return as_bad_input(tls.error(), "--tls", options_.names.tls);
    auto startup = Startup::load(protocols, options_, *tls != nullptr, *storage_, runtime_);
    if (!startup) return tl::unexpected<NodeFailure>(startup.error());
    if (startup->must_join()) {
      const Result<std::string> answer = ask_to_join(options_.join, startup->join_request(), *tls);
      if (!answer) return as_bad_input(answer.error(), "--join", options_.names.join);
      if (auto joined = startup->accept_join(*answer); !joined) return joined;
    }
    network_.emplace(context, peer_callbacks(), *tls);
    auto started = Host::start(std::move(*startup), {runtime_, *network_, *storage_, machine_});
    if (!started) return tl::unexpected<NodeFailure>(started.error());
    host = std::move(*started);
    if (const Result<void> traced = start_reporter(); !traced)
      return as_bad_input(traced.error(), "--trace", options_.names.trace);
    if (const Result<void> listens = network_->listen(host->address()); !listens)
      return as_bad_input(listens.error());
    return {};
  }

  void serve_http(const HttpHandler& handler) { network_->serve_http(handler); }

  [[nodiscard]] std::vector<CertificateExpiry> certificate_expiries() const {
    return certificates_ ? certificates_->expiries(calendar_s()) : std::vector<CertificateExpiry>();
  }

  // Members are destroyed from the last to the first. The storage's thread posts to the context, and the
  // host's callbacks may own sockets.
  boost::asio::io_context context{1};
  OpenFutures futures;
  std::unique_ptr<Host> host;
  std::optional<ReportingObserver> observer;
  std::function<uint64_t()> calendar_clock = unix_time_ms;

 private:
  [[nodiscard]] int64_t calendar_s() const { return static_cast<int64_t>(calendar_clock() / 1'000); }

  /// Returns null if the options ask for plain text.
  Result<Tls> load_tls() {
    if (options_.tls.empty()) return Tls();
    Result<Tls> tls = open_tls(options_.tls, options_.tell);
    if (!tls) return tls;
    SSL_CTX* loaded = (*tls)->native_handle();
    const auto warnings =
        inspect_certificates(loaded, options_.tls, certificates_.emplace(loaded, options_.tls), calendar_s());
    if (!warnings) return tl::unexpected<Error>(warnings.error());
    for (const std::string& warning : *warnings) options_.warn(warning);
    watch_certificates();
    return tls;
  }

  /// The calendar clock can jump, so it is polled.
  void watch_certificates() {
    certificate_timer_.expires_after(std::chrono::seconds(1));
    certificate_timer_.async_wait([this](boost::system::error_code error) {
      if (error) return;
      for (const std::string& warning : certificates_->take_warnings(calendar_s())) options_.warn(warning);
      watch_certificates();
    });
  }

  Result<void> start_reporter() {
    host->set_observer(observer.emplace(describe_for_reporter(*host)));
    if (options_.trace.empty()) return {};
    observer->reporter().warn = options_.warn;
    const Identity& identity = host->identity();
    const bool founds_cluster = identity.incarnation == 1 && contains(identity.first, identity.id);
    return observer->reporter().open_file(options_.trace, options_.reports_clients && founds_cluster);
  }

  Peers::Callbacks peer_callbacks() {
    Peers::Callbacks to;
    to.receive = [this](ServerId from, std::string_view bytes) { host->receive_message(from, bytes); };
    to.receive_apart = [this](ServerId from, RecordKind kind, std::string_view payload) {
      host->receive_apart(from, kind, payload);
    };
    to.gossip = [this](std::string_view message) { host->receive_gossip(message); };
    to.fragment = [this](ServerId from) { host->receive_fragment(from); };
    to.join = [this](const Hello& hello, Host::JoinReply reply) {
      host->receive_join(hello, std::move(reply));
    };
    to.connected = [this](ServerId peer) { host->peer_connected(peer); };
    to.refuse = [this](const Hello& hello) { return host->admit(hello); };
    to.refused = [this](ServerId peer, const std::string& reason) { host->peer_refused(peer, reason); };
    to.update_hello = [this](Hello& hello) { host->update_hello(hello); };
    to.host_of = [this](const Hello& hello) { return host->certificate_host(hello); };
    to.rejected = [this](ServerId id, const std::string& reason) { host->certificate_rejected(id, reason); };
    to.watch = [this](std::shared_ptr<Channel> channel, const WatchRequest& request) {
      return observer->reporter().add_watcher(std::move(channel), request);
    };
    return to;
  }

  NodeOptions options_;
  Machine& machine_;
  AsioRuntime runtime_{context, [this] { host->timer_expired(); }, [this] { observer->reporter().close(); }};
  std::optional<CertificateWatch> certificates_;
  boost::asio::steady_timer certificate_timer_{context};
  std::optional<Peers> network_;
  std::unique_ptr<Storage> storage_;
};

Loop::Loop(const NodeOptions& options, Machine& machine, std::unique_ptr<Storage> storage)
    : shell_(std::make_unique<Shell>(options, machine, std::move(storage))) {}

Loop::~Loop() {
  // The shell must still be whole, because a resumed coroutine may make another request.
  shell_->futures.close(Ending::Kind::never);
}

void Loop::set_calendar_clock(std::function<uint64_t()> clock) {
  shell_->calendar_clock = std::move(clock);
}

Result<void, NodeFailure> Loop::start(Protocols protocols) {
  Result<void, NodeFailure> started = shell_->start(protocols);
  if (started) attach(*shell_->host);
  return started;
}

boost::asio::io_context& Loop::context() {
  return shell_->context;
}

Result<void, NodeFailure> Loop::run() {
  {
    // The futures are also resolved if a state machine or a callback throws.
    const std::unique_ptr<Loop, void (*)(Loop*)> closer(this, [](Loop* loop) {
      loop->shell_->futures.close();
      loop->thread_ = std::thread::id();
    });
    thread_ = std::this_thread::get_id();
    shell_->context.run();
  }
  if (const std::optional<NodeFailure>& failure = shell_->host->failure())
    return tl::unexpected<NodeFailure>(*failure);
  return {};
}

void Loop::check_caller() const {
  const std::thread::id owner = thread_.load(std::memory_order_relaxed);
  if (owner != std::thread::id() && owner != std::this_thread::get_id())
    ::paxoscope::detail::assertion_failed(
        "status() and the requests that take a callback belong on the thread of run(); from another thread, "
        "use post(), async() or a request that returns a future",
        __FILE__, __LINE__);
}

void Loop::stop() {
  post([this] { shell_->host->stop(); });
}

void Loop::post(std::function<void()> job) {
  boost::asio::post(shell_->context, std::move(job));
}

void Loop::submit_then(std::function<void(Done)> start, Done done) {
  post([start = std::move(start), done = shell_->futures.track(std::move(done))] { start(done); });
}

NodeMetrics Loop::metrics() const {
  NodeMetrics metrics = HostedNode::metrics();
  metrics.certificates = shell_->certificate_expiries();
  return metrics;
}

void Loop::label_entries(const std::function<std::string(std::string_view)>& label) {
  reporter()->program.label_entry = label;
}

void Loop::serve_http_on_peer_port(const HttpHandler& handler) {
  check_caller();
  shell_->serve_http(handler);
}

Reporter* Loop::reporter() {
  return &shell_->observer->reporter();
}

}  // namespace native
}  // namespace paxoscope
