#include "node_simulation/machine/server_process.h"

#include <utility>

#include "base/text.h"
#include "node/host/hosted_node.h"
#include "node_simulation/machine/backup_file.h"

namespace paxoscope::native::sim {

class ServerProcess::Node final : public HostedNode {
 public:
  Node(Host& host, ProcessLoop& loop) : host_(host), loop_(loop) { attach(host); }

  // The simulation is the event loop, so nobody asks for another one.
  boost::asio::io_context& context() override {
    detail::assertion_failed("no io_context", __FILE__, __LINE__);
  }
  Result<void, NodeFailure> run() override { detail::assertion_failed("no run()", __FILE__, __LINE__); }

  void stop() override {
    loop_.post([this] { host_.stop(); });
  }
  void post(std::function<void()> job) override { loop_.post(std::move(job)); }

 private:
  Host& host_;
  ProcessLoop& loop_;
};

/// Notices elections, and passes the events on to the trace if there is one.
class ServerProcess::Observer final : public HostObserver {
 public:
  Observer(const Host& host, const ProcessSetup& setup)
      : host_(host),
        setup_(setup),
        trace_(setup.observe ? setup.observe(host) : std::make_unique<HostObserver>()) {}

  void stepped(const Output<Payload>& output) override {
    const Epoch leads = host_.replica().facts().leads;
    if (std::exchange(leads_, leads) != leads && leads) setup_.trigger(Trigger::elected);
    trace_->stepped(output);
  }
  void received(const Envelope& message, uint64_t number) override { trace_->received(message, number); }
  void sent(const Envelope& message, uint64_t number) override { trace_->sent(message, number); }
  void began_write(uint64_t write) override { trace_->began_write(write); }
  void finished_write(uint64_t write, int64_t duration_us) override {
    trace_->finished_write(write, duration_us);
  }
  void applied(LogIndex index) override { trace_->applied(index); }

 private:
  const Host& host_;
  const ProcessSetup& setup_;
  std::unique_ptr<HostObserver> trace_;
  Epoch leads_;
};

ServerProcess::ServerProcess(ProcessSetup setup)
    : setup_(std::move(setup)),
      random_(setup_.simulation.stream("process", setup_.machine, setup_.number)),
      loop_(setup_.simulation, setup_.clock, Rng(random_.next())),
      context_{setup_.simulation, setup_.network, loop_, setup_.machine, setup_.trigger},
      store_([this] { return setup_.clock.wall_ms(setup_.simulation.now()); },
             KeyValues(one_of<size_t>(random_, {64, 256, 2'048}))),
      storage_(context_, setup_.disk,
               {setup_.log_file_bytes, setup_.draw_disk_latency,
                [this](const StorageError& error) { expect_stop(error); }}),
      peers_(context_, Rng(random_.next()), setup_.launch.settings.peer_queue_bytes) {
  loop_.after(random_.between(1, 5 * kMillisecondUs), [this] { load(); });
}

ServerProcess::~ServerProcess() {
  loop_.end();
  storage_.finish();
}

// --- Starting

NodeOptions ServerProcess::node_options() const {
  const Launch& launch = setup_.launch;
  NodeOptions options;
  if (launch.id != 0) options.protocol = protocol_->info().id;
  options.id = launch.id;
  options.servers = launch.peers;
  options.join = launch.join;
  options.at = setup_.at;
  options.learner = launch.learner;
  options.found_without = launch.found_without;
  options.read_quorum = launch.quorums.read;
  options.write_quorum = launch.quorums.write;
  options.data = concat("disk", setup_.machine);
  options.election_ms = launch.settings.election_ms;
  options.patience_ms = launch.settings.timeout_ms;
  options.reads = launch.settings.reads;
  options.require_tls = true;
  options.names = OptionNames::flags();
  options.explain = static_cast<bool>(setup_.observe);
  if (setup_.log) options.tell = options.warn = setup_.log;
  return options;
}

HostLimits ServerProcess::draw_host_limits() {
  HostLimits limits;
  limits.snapshot_interval_bytes = setup_.launch.settings.snapshot_bytes;
  limits.retained_log_bytes = setup_.launch.settings.retained_bytes;
  limits.max_bytes_in_flight = one_of<size_t>(random_, {300, 3'000, limits.max_bytes_in_flight});
  limits.max_uncommitted_bytes = limits.max_bytes_in_flight;
  limits.snapshot_part_timeout_ms = one_of<int64_t>(random_, {100, 500});
  limits.full_disk_retry_ms = one_of<int64_t>(random_, {100, 500});
  limits.max_checkpoint_bytes = limits.snapshot_interval_bytes / 4;
  limits.membership_timeout_ms = 3'000;
  return limits;
}

void ServerProcess::load() {
  auto loaded = Startup::load({&protocol_, 1}, node_options(), false, storage_, *this);
  if (!loaded) return fail_to_start(loaded.error());
  startup_.emplace(std::move(*loaded));
  startup_->must_join() ? join() : serve();
}

void ServerProcess::join() {
  Hello request = startup_->join_request();
  request.seed = random_.next();
  join_call_.emplace(context_, setup_.launch.join.port, request, [this](const Result<std::string>& answer) {
    if (!answer) return exit(Exit::join_failed, answer.error().text);
    if (const auto accepted = startup_->accept_join(*answer); !accepted)
      return fail_to_start(accepted.error());
    setup_.trigger(Trigger::joined);
    serve();
  });
}

void ServerProcess::serve() {
  if (setup_.application != nullptr)
    application_ = setup_.application->start(startup_->id(), store_.machine(),
                                             [this] { setup_.report(Notice::Kind::interrupt); });
  NodeCore::Machine& machine = application_ ? *application_ : store_.machine();
  auto started =
      Host::start(std::move(*startup_), {*this, peers_.network(), storage_, machine}, draw_host_limits());
  if (started) {
    host_ = std::move(*started);
    observer_ = std::make_unique<Observer>(*host_, setup_);
  }
  if (application_) setup_.application->finish_start();
  if (!started) return fail_to_start(started.error());
  host_->set_observer(*observer_);
  node_ = std::make_unique<Node>(*host_, loop_);
  peers_.listen(host_->address().port, *host_);

  Commands& commands =
      protocol_->info().traits.has_log ? store_.attach(*node_) : register_requests_.emplace(*node_);
  ClientLimits limits;
  limits.max_waiting_commands =
      one_of<size_t>(random_, {6, limits.max_waiting_commands, limits.max_waiting_commands});
  clients_.emplace(context_, setup_.client_port, commands, limits);
  library_.emplace(context_, setup_.library_port, *node_,
                   [this] { return setup_.clock.wall_ms(setup_.simulation.now()); });
  setup_.report(Notice::Kind::started);
  setup_.trigger(Trigger::started);
  if (setup_.launch.restore) restore();
}

void ServerProcess::restore() {
  restore_once(*node_, "backup", open_backup(setup_.launch.restore),
               [this](const Result<RestoreOutcome>& outcome) {
                 if (outcome)
                   setup_.report(Notice::Kind::restored);
                 else if (host_->running())
                   restore_refusal_ = outcome.error().text;
               });
}

void ServerProcess::set_timer(int64_t delay_ms) {
  loop_.after_ms(delay_ms, [this, timer = ++timers_] {
    if (timer == timers_) host_->timer_expired();
  });
}

// --- Signals

void ServerProcess::terminate() {
  loop_.post([this] {
    if (std::exchange(terminating_, true)) return;
    if (!host_) return exit(Exit::stopped, "");
    if (!host_->running()) return;
    led_when_terminated_ = static_cast<bool>(host_->replica().facts().leads);
    shut_down(*node_);
    loop_.after_ms(kShutdownTimeoutMs, [this] { node_->stop(); });
  });
}

void ServerProcess::set_paused(bool paused) {
  loop_.set_paused(paused);
  setup_.network.set_paused(setup_.machine, paused);
}

void ServerProcess::kill(Rng& random) {
  loop_.end();
  storage_.interrupt(random);
}

// --- Exiting

void ServerProcess::stopped() {
  constexpr int64_t kLastRepliesMs = 50;
  if (const std::optional<NodeFailure>& failure = host_->failure()) {
    const bool injected = failure->disk && setup_.disk.has_failed();
    return exit(injected ? Exit::disk_fault : Exit::failed, failure->text, kLastRepliesMs);
  }
  if (restore_refusal_) return exit(Exit::restore_refused, *restore_refusal_, kLastRepliesMs);
  if (led_when_terminated_ && !host_->replica().facts().leads)
    setup_.simulation.count(FaultEffect::leader_handed_over);
  exit(terminating_ ? Exit::stopped : Exit::removed, "", kLastRepliesMs);
}

/// After a failed write or sync nobody knows what the disk holds, so going on could lose acknowledged writes.
void ServerProcess::expect_stop(const StorageError& error) {
  loop_.after_ms(20, [this, text = error.text] {
    loop_.post([this, text] {
      if (host_->running()) exit(Exit::failed, "it kept running after a disk error: " + text);
    });
  });
}

void ServerProcess::fail_to_start(const NodeFailure& failure) {
  const bool injected = failure.disk && (setup_.disk.has_failed() || setup_.disk.is_full());
  exit(injected ? Exit::disk_fault : Exit::failed, failure.text);
}

void ServerProcess::exit(Exit kind, const std::string& reason, int64_t delay_ms) {
  // The callback is copied because it destroys the process.
  loop_.after_ms(delay_ms, [on_exit = setup_.on_exit, kind, reason] { on_exit(kind, reason); });
}

}  // namespace paxoscope::native::sim
