// Runs an application's StateMachine on a Driver: with replies, sessions, snapshots and linearizable reads,
// over the host's own network and disk. The same state machine runs under a Node and in test_state_machine().
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "library/driver.h"
#include "library/machine_runner.h"

namespace paxoscope::omnipaxos {

/// Replicates a StateMachine<T> on a Driver. Any thread may call any method. The state machine is used only
/// on the driver's thread.
template <class T>
class MachineDriver {
 public:
  using Log = Driver<MachineEntry>;

  struct Settings {
    /// These three are as in Driver::Callbacks. `error` also gets a failure of `try_apply` or `restore`,
    /// which stops the driver.
    std::function<void(ServerId to, std::string message)> send = {};
    std::function<void(StorageChanges<MachineEntry> changes, Log::WriteDone done)> write_changes = {};
    std::function<void(const Error&)> error = {};
    /// A snapshot is taken after this many bytes of entries, and at least as many as the previous one has.
    uint64_t snapshot_after_bytes = uint64_t{1} << 20U;
  };

  /// Like Driver::start(). `machine` must be empty, because it gets all that `storage` holds, and must
  /// outlive the driver.
  static Result<std::unique_ptr<MachineDriver>> start(const Config& config, Log::StorageType storage,
                                                      std::chrono::milliseconds election_timeout,
                                                      StateMachine<T>& machine, Settings settings,
                                                      Options options = {}) {
    return launch(config, true, std::move(storage), election_timeout, machine, std::move(settings), options);
  }
  /// Starts a server that waits to be added by a reconfiguration.
  static Result<std::unique_ptr<MachineDriver>> start_spare(const Config& config, Log::StorageType storage,
                                                            std::chrono::milliseconds election_timeout,
                                                            StateMachine<T>& machine, Settings settings,
                                                            Options options = {}) {
    return launch(config, false, std::move(storage), election_timeout, machine, std::move(settings), options);
  }

  MachineDriver(const MachineDriver&) = delete;
  MachineDriver& operator=(const MachineDriver&) = delete;
  /// A coroutine that the stop resumes may still make requests, so the members outlast it.
  ~MachineDriver() {
    if (log_) (void)log_->stop();
  }

  /// Replicates a command. A resolved future has the state machine's `reply`. A command that is not well
  /// formed is refused.
  AppendFuture append(const T& command) { return append(T(command)); }
  FutureFor<AppendFuture, T> append(T&& command) { return submit(std::nullopt, std::move(command)); }

  /// Replicates a command that takes effect at most once: a retry with the same `id`, at any server, gets the
  /// first reply. It is refused if the session has expired or has applied a later command; see `cause`.
  AppendFuture append(CommandId id, const T& command) { return submit(id, command); }
  FutureFor<AppendFuture, T> append(CommandId id, T&& command) { return submit(id, std::move(command)); }

  /// Starts a session, whose ID is the `reply`, in decimal. Beyond 10,000 sessions or 16 MiB of remembered
  /// replies, the least recently used session expires.
  AppendFuture open_session() {
    return log_->enqueue([this](const AppendFuture& future) {
      const ServerSet older = log_->async_.server().unidentified_members();
      if (older == 0) return propose(future, runner_.entry_for_new_session());
      // A member of 0.7.0 could not decode the entry.
      log_->track(
          future,
          fail(concat(
              "sessions need 0.8.0 or later on every member; upgrade and start, or remove, these servers: ",
              detail::list_servers(older))),
          true);
    });
  }

  /// A linearizable read. `query()` runs on the driver's thread once the state has every command that any
  /// server had acknowledged before this call, and returns the future's `reply`. It may run after the caller
  /// has given up, so it must not refer to the caller's local variables. The read takes one index of the log.
  template <class Query>
  FutureFor<AppendFuture, Query> read(Query&& query) {
    Log::Finish answer = [this, query = std::forward<Query>(query)](AppendResult& result) mutable {
      if (result.state != FutureState::resolved) return;
      if (log_->health_)
        result.reply = query();
      else
        result = {.state = FutureState::refused, .refusal = log_->health_.error().text};
    };
    return log_->enqueue([this, answer = std::move(answer)](const AppendFuture& future) {
      log_->propose(future, {}, answer);
    });
  }

  /// Proposes that `new_cluster` takes over, as Driver::reconfigure() does.
  AppendFuture reconfigure(const std::vector<ServerId>& new_cluster) {
    return log_->reconfigure(new_cluster);
  }
  /// Takes the bytes that another server gave to `send`.
  void receive(std::string message) { log_->receive(std::move(message)); }
  /// Completes all futures and joins the thread, as Driver::stop() does.
  Result<void> stop() { return log_->stop(); }
  /// Returns the Driver, for example to follow the leader or to take over.
  Log& log() { return *log_; }

 private:
  MachineDriver(StateMachine<T>& machine, ServerId own_id, uint64_t snapshot_after_bytes)
      : runner_(machine, own_id, snapshot_after_bytes) {}

  static Result<std::unique_ptr<MachineDriver>> launch(const Config& config, bool member,
                                                       Log::StorageType storage,
                                                       std::chrono::milliseconds election_timeout,
                                                       StateMachine<T>& machine, Settings settings,
                                                       Options options) {
    if (const Result<void> empty = paxoscope::detail::EmptyStateCheck::check(machine); !empty)
      return tl::unexpected<Error>(empty.error());
    std::unique_ptr<MachineDriver> driver(
        new MachineDriver(machine, config.pid, settings.snapshot_after_bytes));
    detail::MachineRunner<T>& runner = driver->runner_;
    auto log = Log::launch(config, member, std::move(storage), election_timeout,
                           {.send = std::move(settings.send),
                            .write_changes = std::move(settings.write_changes),
                            .error = std::move(settings.error),
                            .resume_after = 0},
                           options,
                           {[&runner](const Decided<MachineEntry>& entry) { return runner.apply(entry); },
                            [&runner](Log::Replica& replica) { return runner.compact_if_due(replica); }});
    if (!log) return tl::unexpected<Error>(log.error());
    driver->log_ = std::move(*log);
    return driver;
  }

  AppendFuture submit(std::optional<CommandId> id, T command) {
    return log_->enqueue([this, id, command = std::move(command)](const AppendFuture& future) {
      const Result<MachineEntry> entry = runner_.entry_for(command, id);
      if (!entry) return log_->track(future, fail(entry.error().text), false);
      propose(future, *entry);
    });
  }

  void propose(const AppendFuture& future, const MachineEntry& entry) {
    log_->propose(future, entry, [this](AppendResult& result) { runner_.add_reply(result, log_->health_); });
  }

  detail::MachineRunner<T> runner_;
  std::unique_ptr<Log> log_;
};

}  // namespace paxoscope::omnipaxos
