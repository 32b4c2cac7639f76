// The futures that other threads wait for. None of them is left unresolved when the node stops.
#pragma once

#include <cstdint>
#include <future>
#include <map>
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
    const std::lock_guard lock(mutex_);
    std::promise<Ending> promise;
    std::future<Ending> future = promise.get_future();
    if (closed_)
      promise.set_value({Ending::Kind::refused, "the server has stopped", Ending::Cause::stopped});
    else
      promises_.emplace(next_id_, std::move(promise));
    return {std::move(future), [this, id = next_id_++](Ending ending) { resolve(id, std::move(ending)); }};
  }

  /// Resolves every open future with this outcome.
  void close(Ending::Kind outcome = Ending::Kind::unknown) {
    const std::lock_guard lock(mutex_);
    closed_ = true;
    for (auto& [id, promise] : promises_) promise.set_value({outcome, "the server has stopped"});
    promises_.clear();
  }

 private:
  void resolve(uint64_t id, Ending ending) {
    const std::lock_guard lock(mutex_);
    if (auto open = promises_.extract(id)) open.mapped().set_value(std::move(ending));
  }

  std::mutex mutex_;
  std::map<uint64_t, std::promise<Ending>> promises_;
  uint64_t next_id_ = 0;
  bool closed_ = false;
};

}  // namespace paxoscope::native
