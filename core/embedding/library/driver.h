// Runs an OmniPaxos replica on a thread of its own, with real timers. The host supplies callbacks for the
// network, the disk and decided entries, and never polls.
#pragma once

#include <algorithm>
#include <chrono>
#include <functional>
#include <future>
#include <latch>
#include <list>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <type_traits>
#include <utility>
#include <vector>

#include "library/append_future.h"
#include "library/encoding.h"
#include "library/job_queue.h"
#include "library/paxos.h"
#include "library/subscriptions.h"
#include "node/awaited_temporary.h"
#include "omnipaxos/async.h"
#include "omnipaxos/log/storage_changes.h"

namespace paxoscope::omnipaxos {

/// Owns a Paxos<T, Log, State> and its thread. Any thread may call any method. T must be a type that the
/// codec can write, because messages share memory with the log and can therefore leave the thread only as
/// bytes.
template <class T, class Log = MemorySequence<T>, class State = MemoryState>
class Driver {
 public:
  using Replica = Paxos<T, Log, State>;
  using StorageType = typename Replica::StorageType;
  /// Reports that a write is durable, or that it failed. Any thread may call it, even after the driver is
  /// gone.
  using WriteDone = std::function<void(Result<void>)>;

  /// Callbacks run on the driver's thread, one at a time, and must not throw or destroy the driver.
  struct Callbacks {
    /// Sends a message. The receiver passes the bytes to its receive(). Messages may be lost. Required.
    std::function<void(ServerId to, std::string message)> send = {};
    /// Receives each decided index once, in order, and before the future of that entry completes.
    std::function<void(const Decided<T>&)> decided = {};
    /// Like `write_changes`, but receives the whole storage, which must stay on this thread, as must its
    /// copies.
    std::function<void(const StorageType&, WriteDone done)> write = {};
    /// Persists what has changed since the previous write, on any thread, and calls `done` then or later. The
    /// next write starts only after that. Asynchronous storage needs either this callback or `write`.
    std::function<void(StorageChanges<T> changes, WriteDone done)> write_changes = {};
    /// Reports a failed write or Paxos::check_identity(), which stop the driver, before the remaining futures
    /// complete. It also reports once if Paxos::check_delivery() fails, which stops a member but not a
    /// removed server.
    std::function<void(const Error&)> error = {};
    /// `decided` starts after this index, which the application applied before a restart. If it is not set,
    /// a stored log is delivered after the first post() or proposal, or after one election timeout, so that
    /// the first job can still call Paxos::resume_after().
    std::optional<LogIndex> resume_after = {};
  };

  /// Incoming messages are dropped while this many jobs are queued.
  static constexpr size_t kMaxQueuedJobs = 1 << 16;
  /// A reconfiguration waits for a quorum of its members to answer for this many election timeouts, but at
  /// least for kMinProbeTime.
  static constexpr int kProbeTimeouts = 10;
  static constexpr std::chrono::milliseconds kMinProbeTime{2000};

  /// Starts a member. `election_timeout` is the duration of `config.election_ticks`, and so sets the length
  /// of a tick for all timers. Callbacks may run before this returns. The driver makes a deep copy of
  /// `storage`, so the caller may keep its own.
  static Result<std::unique_ptr<Driver>> start(const Config& config, StorageType storage,
                                               std::chrono::milliseconds election_timeout,
                                               Callbacks callbacks, Options options = {}) {
    return launch(config, true, std::move(storage), election_timeout, std::move(callbacks), options);
  }

  /// Starts a replica that waits to be added by a reconfiguration.
  static Result<std::unique_ptr<Driver>> start_spare(const Config& config, StorageType storage,
                                                     std::chrono::milliseconds election_timeout,
                                                     Callbacks callbacks, Options options = {}) {
    return launch(config, false, std::move(storage), election_timeout, std::move(callbacks), options);
  }

  Driver(const Driver&) = delete;
  Driver& operator=(const Driver&) = delete;
  ~Driver() {
    // After stop(), another thread may have got `thread_id_`.
    const bool outside_own_callbacks_and_coroutines = std::this_thread::get_id() != thread_.get_id();
    PAXO_ASSERT(outside_own_callbacks_and_coroutines);
    (void)stop();
  }

  /// Proposes an entry. Entries that one thread appends are proposed in that order.
  AppendFuture append(const T& entry) { return append(T(entry)); }
  FutureFor<AppendFuture, T> append(T&& entry) {
    return enqueue([this, entry = std::move(entry)](const AppendFuture& future) { propose(future, entry); });
  }

  /// Proposes that `new_cluster` takes over, once a quorum of it has answered; later appends do not wait for
  /// that. The future resolves at the index of the stop-sign, or is refused if too few servers answer.
  AppendFuture reconfigure(const std::vector<ServerId>& new_cluster) {
    return reconfigure_with_options(new_cluster, 0, {});
  }

  /// The same with a first leader, unless that is 0, and with flexible quorums or metadata.
  AppendFuture reconfigure_with_options(const std::vector<ServerId>& new_cluster, ServerId first_leader,
                                        const ConfigurationOptions& options) {
    const Result<ServerSet> members = Replica::member_set(new_cluster);
    const Ballot named{first_leader != 0 ? 1U : 0U, 0, first_leader};
    const StopSign stop{0, members.value_or(0), named, options.metadata, options};
    return enqueue([this, members, stop](const AppendFuture& future) {
      if (!members) return track(future, fail(members.error().text), false);
      if (reconfiguration_) return track(future, fail("a reconfiguration is already in progress"), true);
      reconfiguration_ = Reconfiguration{future, stop, Clock::now() + probe_time_};
      try_reconfiguration();
    });
  }

  FutureFor<AppendFuture, ConfigurationOptions> reconfigure_with_options(
      const std::vector<ServerId>& new_cluster, ServerId first_leader, ConfigurationOptions&& options) {
    return reconfigure_with_options(new_cluster, first_leader, options);
  }

  /// Tries to make this server the leader. The future resolves once it leads. After the time of a
  /// reconfiguration's probes, it is cancelled if the server has not reached a quorum, and otherwise unknown.
  AppendFuture take_over() {
    return enqueue([this](const AppendFuture& future) {
      takeovers_.push_back({future, Clock::now() + probe_time_});
    });
  }

  /// Calls `callback` on the driver's thread for each decided index after `after`, once and in order, until
  /// the result is destroyed. Entries that have been compacted arrive as a snapshot, whose state is null
  /// after a trim.
  Subscription subscribe(std::function<void(const Decided<T>&)> callback, LogIndex after = 0) {
    const auto state = std::make_shared<detail::SubscriptionState>();
    queue_->push([this, state, callback = std::move(callback), after] {
      subscribers_.add({state, callback, after});
    });
    return Subscription(state);
  }

  /// Calls `callback` on the driver's thread with the current leader, if there is one, and after each change.
  /// It replaces an earlier callback. Returns false if the driver has stopped.
  bool on_leader_change(std::function<void(const Leader&)> callback) {
    return queue_->push([this, callback = std::move(callback)] {
      leader_changed_ = callback;
      (void)async_.server().take_leader_change();
      if (const Leader leader = async_.server().leader(); leader.ballot && callback) leader_changed_(leader);
    });
  }

  /// Calls Paxos::trace_to() on the driver's thread, where `label` also runs, and waits for the result.
  Result<void> trace_to(const std::string& path, const std::function<std::string(const T&)>& label) {
    if (std::this_thread::get_id() == thread_id_) return async_.server().trace_to(path, label);
    const auto started = std::make_shared<std::promise<Result<void>>>();
    std::future<Result<void>> result = started->get_future();
    if (!queue_->push([&, started] { started->set_value(async_.server().trace_to(path, label)); }))
      return fail("this server has stopped");
    return result.get();
  }

  /// Takes the bytes that another driver gave to `send`. Bytes that do not decode are ignored.
  void receive(std::string message) {
    queue_->push(
        [this, bytes = std::move(message)] {
          if (const auto decoded = from_bytes<Message<T>>(bytes)) async_.handle(*decoded);
        },
        kMaxQueuedJobs);
  }

  /// Runs `job` on the driver's thread, for example to take a snapshot or to ask who leads. Returns false,
  /// and does not run it, if the driver has stopped.
  bool post(std::function<void(Replica&)> job) {
    return queue_->push([this, job = std::move(job)] {
      first_delivery_ = {};
      job(async_.server());
    });
  }

  /// Stops the driver and waits for its thread, after which every future has completed and no callback runs.
  /// In a callback it only requests the stop. Returns the error of a failed write, which also stops the
  /// driver, or else that of Paxos::check_delivery().
  Result<void> stop() {
    queue_->close();
    if (std::this_thread::get_id() != thread_id_) std::call_once(joined_, [this] { thread_.join(); });
    return health_ ? delivery_ : health_;
  }

 private:
  template <class>
  friend class MachineDriver;

  using Clock = std::chrono::steady_clock;
  using Proposed = Result<typename Async<Replica>::Future>;
  /// Adds to a result just before its future completes, when the entry has been delivered.
  using Finish = std::function<void(AppendResult&)>;

  /// What a MachineDriver does on the driver's thread. An error stops the driver.
  struct Hooks {
    std::function<Result<void>(const Decided<T>&)> apply = {};
    std::function<Result<void>(Replica&)> after_delivery = {};
  };

  /// A future that waits for deliver().
  struct Completion {
    AppendFuture future;
    AppendResult result;
    Finish finish = {};
  };

  /// A reconfiguration that has not been proposed yet.
  struct Reconfiguration {
    AppendFuture future;
    StopSign stop;
    Clock::time_point deadline = {};  ///< It is refused if a quorum of its members has not answered by then.
  };

  /// A call of take_over() whose future is pending.
  struct Takeover {
    AppendFuture future;
    Clock::time_point deadline = {};
    bool has_started = false;  ///< The replica has raised its ballot, or was leading already.
  };

  static Result<std::unique_ptr<Driver>> launch(const Config& config, bool member, StorageType&& given,
                                                std::chrono::milliseconds election_timeout,
                                                Callbacks callbacks, Options options, Hooks hooks = {}) {
    if (election_timeout < std::chrono::milliseconds(1) || election_timeout > std::chrono::hours(1))
      return fail("the election timeout must be between 1 ms and 1 hour");
    if (!callbacks.send) return fail("the driver needs a send callback");
    if (callbacks.write && callbacks.write_changes)
      return fail("set either the write callback or the write_changes callback, not both");
    if (member && callbacks.resume_after.value_or(0) != 0 && given.state.values().incarnation == 0)
      return fail(
          concat("resume_after is ", *callbacks.resume_after,
                 ", but the storage is new, so the first entries would never be delivered; start this "
                 "server from its own storage, or start a new cluster with an empty state"));
    const bool persists = callbacks.write || callbacks.write_changes;
    // The temporary ends here, so nothing in this thread still shares memory with a custom log.
    StorageType storage = deep_copy(StorageType(std::move(given)));
    if constexpr (std::is_same_v<State, MemoryState>) {
      // A storage that was rebuilt from bytes does not know that its writes were asynchronous.
      if (callbacks.write_changes || (persists && storage.state.values().incarnation != 0)) {
        MemoryState asynchronous(false);
        asynchronous.edit() = storage.state.values();
        storage.state = std::move(asynchronous);
      }
    }
    const WritePosition written(storage);
    options.report_settled = true;
    Result<Replica> replica = member ? Replica::with(config, std::move(storage), options)
                                     : Replica::spare(config, std::move(storage), options);
    if (!replica) return tl::unexpected<Error>(replica.error());
    // Starting a replica always commits a write, which shows how the storage behaves.
    const bool asynchronous = replica->storage().state.durable() < replica->written();
    if (asynchronous && !persists) return fail("asynchronous storage needs a write callback");
    if (!asynchronous && persists)
      return fail(
          "the write callback would never run, because the storage is synchronous; use MemoryState(false)");
    Timing timing;
    const auto timeout_us = static_cast<uint64_t>(std::chrono::microseconds(election_timeout).count());
    timing.tick_us = std::max<uint64_t>(1, timeout_us / replica->config().election_ticks);
    replica->reachability_.forget_presumed();  // A driver can wait for answers.
    Clock::time_point first_delivery;
    if (callbacks.resume_after)
      replica->resume_after(*callbacks.resume_after);
    else if (!callbacks.decided)
      replica->resume_after(replica->decided_index());
    else if (replica->decided_index() != 0)
      first_delivery = Clock::now() + election_timeout;
    return std::unique_ptr<Driver>(new Driver(std::move(*replica), timing, std::move(callbacks),
                                              std::move(hooks), options.elect, written, first_delivery,
                                              std::max(kMinProbeTime, kProbeTimeouts * election_timeout)));
  }

  Driver(Replica replica, const Timing& timing, Callbacks callbacks, Hooks hooks, bool elects,
         const WritePosition& written, Clock::time_point first_delivery, std::chrono::milliseconds probe_time)
      : callbacks_(std::move(callbacks)),
        hooks_(std::move(hooks)),
        elects_(elects),
        async_(std::move(replica), timing,
               {[this](const Message<T>& message) { callbacks_.send(message.to, to_bytes(message)); }, {}}),
        written_(written),
        first_delivery_(first_delivery),
        probe_time_(probe_time),
        thread_([this] { run(); }),
        thread_id_(thread_.get_id()) {
    constructed_.count_down();
  }

  /// Returns a new future, and passes it to `propose` on the driver's thread.
  template <class Propose>
  AppendFuture enqueue(Propose propose) {
    AppendFuture future(thread_id_, queue_, deadlines_);
    const bool queued = queue_->push([this, future, propose = std::move(propose)] {
      first_delivery_ = {};
      propose(future);
    });
    if (!queued) future.complete({.state = FutureState::refused, .refusal = "this server has stopped"});
    return future;
  }

  void propose(const AppendFuture& future, const T& entry, Finish finish = {}) {
    const Proposed proposed = async_.append(entry);
    track(future, proposed, !proposed && is_busy(), std::move(finish));
  }

  /// Completes `future` with the outcome of `proposed`. Only a refusal that will pass is reported as
  /// `cancelled`, because callers retry that state.
  void track(const AppendFuture& future, const Proposed& proposed, bool refusal_will_pass,
             Finish finish = {}) {
    if (!proposed) {
      const FutureState state =
          !stopped_ && refusal_will_pass ? FutureState::cancelled : FutureState::refused;
      completed_.push_back({future, {.state = state, .refusal = proposed.error().text}, std::move(finish)});
      return;
    }
    proposed->then([this, future, finish = std::move(finish)](const auto& ended) {
      AppendResult result{ended.state(), ended.index(), ended.reason()};
      if (result.reason == CancelReason::trimmed)
        result = {FutureState::refused, 0, result.reason, kTrimmedLogRefusal};
      completed_.push_back({future, std::move(result), finish});
    });
  }

  /// Proposes or refuses a waiting reconfiguration, unless the replica is still probing its members.
  void try_reconfiguration() {
    if (!reconfiguration_) return;
    Replica& replica = async_.server();
    const StopSign& stop = reconfiguration_->stop;
    const Proposed proposed =
        async_.reconfigure_with_options(T{}, stop.members, stop.named.server, stop.options);
    if (!stopped_ && replica.is_probing() && Clock::now() < reconfiguration_->deadline) return;
    replica.stop_probing();
    track(reconfiguration_->future, proposed,
          validate_stop_sign(stop, replica.config().switches) &&
              (is_busy() || replica.proposer().stop_waiting() || replica.values().stop));
    reconfiguration_.reset();
  }

  /// Starts or settles a takeover, and returns whether it has ended. A member keeps trying to start it,
  /// because only a whole round of heartbeats shows that it reaches a quorum.
  bool advance(Takeover& takeover) {
    Replica& replica = async_.server();
    const bool may_wait = !stopped_ && Clock::now() < takeover.deadline;
    if (!takeover.has_started) {
      if (const Result<void> started = stopped_ ? fail("this server has stopped") : replica.take_over();
          !started) {
        const bool is_in_election = elects_ && replica.instance() != nullptr;
        if (is_in_election && may_wait) return false;
        track(takeover.future, fail(started.error().text), is_in_election || (elects_ && is_busy()));
        return true;
      }
      takeover.has_started = true;
    }
    const bool leads = replica.is_leader() && replica.leader().ballot.server == replica.config().pid;
    if (!leads && may_wait) return false;
    completed_.push_back({takeover.future,
                          {.state = leads ? FutureState::resolved : FutureState::unknown,
                           .refusal = leads ? "" : "this server does not lead yet"}});
    return true;
  }

  /// Returns whether the replica has too many pending proposals, or has yet to join a configuration.
  bool is_busy() const {
    const Replica& replica = async_.server();
    return replica.proposer().unsettled() >= replica.config().max_waiting || replica.joining() != nullptr ||
           replica.values().members == 0;
  }

  void run() {
    constructed_.wait();
    const JobThread deadline_thread(deadlines_);
    Clock::time_point last = Clock::now();
    while (!stopped_) {
      async_.pump();
      if (health_) stop_on_error(async_.server().check_identity());
      if (last >= first_delivery_) deliver();
      if (leader_changed_)
        if (const std::optional<Leader> leader = async_.server().take_leader_change())
          leader_changed_(*leader);
      start_write();
      const std::chrono::microseconds until_timer(async_.until_timer_us());
      const JobQueue::Batch batch = queue_->take(last + until_timer);
      stopped_ = batch.last;
      if (stopped_) async_.stop();
      for (const JobQueue::Job& job : batch.jobs) job();
      try_reconfiguration();
      takeovers_.remove_if([this](Takeover& takeover) { return advance(takeover); });
      // At most one timer period passes at a time. After a pause, a burst of heartbeat rounds without time
      // for replies would look like a lost quorum.
      const auto elapsed = std::chrono::duration_cast<std::chrono::microseconds>(Clock::now() - last);
      last += elapsed;
      async_.pass(static_cast<uint64_t>(std::min(elapsed, until_timer).count()));
    }
    deliver();
  }

  /// Delivers decided entries first, so that whoever waits for a future finds its entry applied.
  void deliver() {
    LogIndex previous = std::max(delivered_, async_.server().returned_);
    subscribers_.catch_up(async_.server().storage(), previous);
    // A late call of Paxos::resume_after() must not make the application apply an entry twice.
    for (const Decided<T>& entry : take_decided()) {
      const LogIndex index = decided_index_of(entry);
      if (index <= delivered_) continue;
      delivered_ = index;
      if (hooks_.apply && health_) stop_on_error(hooks_.apply(entry));
      if (callbacks_.decided) callbacks_.decided(entry);
      subscribers_.deliver(entry, std::exchange(previous, index));
    }
    if (hooks_.after_delivery && health_) stop_on_error(hooks_.after_delivery(async_.server()));
    complete_futures();
  }

  /// The replica can withhold an entry that has resolved until a snapshot is durable. Its future then waits
  /// too.
  void complete_futures() {
    const LogIndex delivered = std::max(delivered_, async_.server().returned_);
    for (Completion& completion : std::exchange(completed_, {})) {
      AppendResult& result = completion.result;
      const bool is_early = result.state == FutureState::resolved && result.index > delivered;
      if (is_early && !stopped_) {
        completed_.push_back(std::move(completion));
        continue;
      }
      if (is_early && completion.finish) result = {.state = FutureState::unknown};
      if (completion.finish) completion.finish(result);
      completion.future.complete(std::move(result));
    }
  }

  void stop_on_error(const Result<void>& result) {
    if (result) return;
    health_ = result;
    queue_->close();
    if (callbacks_.error) callbacks_.error(result.error());
  }

  /// Reports a removed server's missing entries before its stop-sign, which would look like a clean end. A
  /// member with missing entries stops, because its futures would resolve without their entries.
  std::vector<Decided<T>> take_decided() {
    std::vector<Decided<T>> entries = async_.server().get_decided_entries();
    const bool was_whole = std::exchange(delivery_, async_.server().check_delivery()).has_value();
    if (!delivery_ && async_.server().instance() != nullptr) queue_->close();
    if (was_whole && !delivery_ && callbacks_.error) callbacks_.error(delivery_.error());
    return entries;
  }

  void start_write() {
    const StorageType& storage = async_.server().storage();
    if (write_in_flight_ != 0 || storage.state.durable() >= storage.state.written()) return;
    write_in_flight_ = storage.state.written();
    // The job uses `this` only if the queue accepts it, and the driver outlives its open queue.
    WriteDone done = [this, queue = queue_, write = write_in_flight_](Result<void> result) {
      queue->push([this, write, result = std::move(result)] { finish_write(write, result); });
    };
    if (callbacks_.write) return callbacks_.write(storage, std::move(done));
    const WritePosition previous = std::exchange(written_, WritePosition(storage));
    callbacks_.write_changes(StorageChanges<T>::of(storage, previous), std::move(done));
  }

  void finish_write(uint64_t write, const Result<void>& result) {
    if (write != write_in_flight_ || !health_) return;
    if (!result) return stop_on_error(result);
    write_in_flight_ = 0;
    if constexpr (requires(State & state) { state.set_durable(write); })
      async_.storage_completed(write);
    else
      async_.storage_completed();
  }

  Callbacks callbacks_;
  Hooks hooks_;
  bool elects_;  ///< False with an external election.
  detail::Subscribers<T> subscribers_;
  std::vector<Completion> completed_;
  std::list<Takeover> takeovers_;
  Async<Replica> async_;
  uint64_t write_in_flight_ = 0;  ///< The number of the write that the host is persisting, or 0.
  WritePosition written_;
  Result<void> health_;               ///< Has the error of a write or a hook, once one has failed.
  Clock::time_point first_delivery_;  ///< Nothing is delivered earlier; see Callbacks::resume_after.
  std::chrono::milliseconds probe_time_;
  std::optional<Reconfiguration> reconfiguration_;  ///< Waiting for its members to answer.
  LogIndex delivered_ = 0;
  std::function<void(const Leader&)> leader_changed_;
  Result<void> delivery_;  ///< The last result of Paxos::check_delivery().
  bool stopped_ = false;
  std::shared_ptr<JobQueue> queue_ = std::make_shared<JobQueue>();
  std::shared_ptr<JobQueue> deadlines_ = std::make_shared<JobQueue>();  ///< The timers of limited futures.
  std::latch constructed_{1};
  std::once_flag joined_;
  std::thread thread_;
  std::thread::id thread_id_;  ///< Unlike thread_.get_id(), safe to read while another thread joins.
};

}  // namespace paxoscope::omnipaxos
