// How the outcome of a request gets back to whoever made it.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/assert.h"
#include "node/host/common/calls.h"
#include "node/host/common/host_paths.h"
#include "node/node.h"

namespace paxoscope::native {

inline constexpr const char* kShuttingDown = "the server is shutting down";
inline constexpr const char* kReplyLost =
    "the write took effect, but its reply was lost when this server installed a snapshot";

/// Receives a line for the server's log.
using LogSink = std::function<void(const std::string&)>;
/// Proposes one of the host's own entries, in no particular order.
using ProposeEntry = std::function<void(std::string entry, NodeCore::Done done)>;

/// Holds outcomes until the round is over, so that no callback finds the host in the middle of a change.
class ReplyQueue {
 public:
  using Counts = decltype(NodeMetrics::requests);

  void push(NodeCore::Done done, Ending ending) {
    PAXO_ASSERT(done != nullptr);
    queued_.emplace_back(std::move(done), std::move(ending));
  }
  /// Like push(), for a proposal or a read, whose outcomes the metrics count.
  void push_counted(NodeCore::Done done, Ending ending) {
    ++counts_[static_cast<size_t>(ending.kind)];
    push(std::move(done), std::move(ending));
  }
  /// Calls the callbacks that are queued. What they queue in turn waits for the next call.
  void deliver();

  bool empty() const { return queued_.empty(); }
  const Counts& counts() const { return counts_; }

 private:
  using Replies = std::vector<std::pair<NodeCore::Done, Ending>>;

  Replies queued_;
  Replies spare_;  ///< Empty. It keeps its memory from round to round.
  Counts counts_ = {};
};

/// The replies to the unnumbered entries that were applied in this round. The replica says only afterwards
/// which of them this server proposed.
class AppliedReplies {
 public:
  void clear() { replies_.clear(); }
  void add(LogIndex index, std::string reply) {
    PAXO_ASSERT(replies_.empty() || replies_.back().first < index);
    replies_.emplace_back(index, std::move(reply));
  }
  /// Returns the outcome of the write that was committed at `index`, which has been applied.
  Ending take(LogIndex index);

 private:
  std::vector<std::pair<LogIndex, std::string>> replies_;
};

/// The requests that can be answered once the log has been applied up to some index.
class AwaitedIndexes {
 public:
  void add(LogIndex index, uint64_t request) { waiting_.push_back({index, request}); }
  /// Removes the requests that wait for `applied` or less, and calls `visit(request, index)` for each.
  template <class Visit>
  void release(LogIndex applied, Visit visit) {
    std::erase_if(waiting_, [&](const Waiting& one) {
      if (one.index <= applied) visit(one.request, one.index);
      return one.index <= applied;
    });
  }

 private:
  struct Waiting {
    LogIndex index;
    uint64_t request;
  };

  std::vector<Waiting> waiting_;
};

/// Returns the outcome of a request whose time is up.
Ending timeout_outcome(const Calls::Call& call, bool leader_reachable, PathCounters& paths);
/// Returns the outcome of a request that is open when the server stops.
Ending shutdown_outcome(const Calls::Call& call, PathCounters& paths);

}  // namespace paxoscope::native
