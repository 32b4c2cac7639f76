// The futures that other threads wait for. None of them is left unresolved when the node stops.
#pragma once

#include <cstdint>
#include <future>
#include <map>
#include <memory>
#include <mutex>
#include <utility>

#include "node/node.h"

namespace paxoscope::native {

/// All members may be called from any thread.
class OpenFutures {
 public:
  /// A node that has run has closed its futures, so the requests of any that are left never started.
  ~OpenFutures() { close(Ending::Kind::never); }

  /// Returns a future and the callback that resolves it. After close(), the future is resolved at once.
  std::pair<std::future<Ending>, NodeCore::Done> add() {
    const auto promise = std::make_shared<std::promise<Ending>>();
    std::future<Ending> future = promise->get_future();
    return {std::move(future), track([promise](Ending ending) { promise->set_value(std::move(ending)); })};
  }

  /// Calls `done` once: from the returned callback or from close(), or at once if close() has been called.
  NodeCore::Done track(NodeCore::Done done) {
    std::unique_lock lock(mutex_);
    const uint64_t id = next_id_++;
    if (closed_) {
      lock.unlock();
      done({Ending::Kind::refused, "the server has stopped", Ending::Cause::stopped});
    } else {
      open_.emplace(id, std::move(done));
    }
    return [this, id](Ending ending) { resolve(id, std::move(ending)); };
  }

  /// Resolves every open future with this outcome.
  void close(Ending::Kind outcome = Ending::Kind::unknown) {
    std::unique_lock lock(mutex_);
    closed_ = true;
    const std::map<uint64_t, NodeCore::Done> open = std::exchange(open_, {});
    lock.unlock();
    for (const auto& [id, done] : open) done({outcome, "the server has stopped"});
  }

 private:
  void resolve(uint64_t id, Ending ending) {
    std::unique_lock lock(mutex_);
    const auto open = open_.extract(id);
    lock.unlock();
    if (open) open.mapped()(std::move(ending));
  }

  std::mutex mutex_;  ///< Never held during a callback, which may resume a coroutine that adds a request.
  std::map<uint64_t, NodeCore::Done> open_;
  uint64_t next_id_ = 0;
  bool closed_ = false;
};

}  // namespace paxoscope::native
