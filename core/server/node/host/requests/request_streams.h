// Orders requests where the protocol has no log: those of one stream run one after another.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <string>
#include <utility>

#include "node/host/common/host_paths.h"
#include "node/node.h"

namespace paxoscope::native {

class RequestStreams {
 public:
  /// Starts a request. It must not call `done` before it returns.
  using Start = std::function<void(uint64_t stream, std::string entry, NodeCore::Done done)>;

  RequestStreams(Start start, PathCounters& paths) : start_(std::move(start)), paths_(paths) {}

  /// Starts the request as soon as the stream's earlier ones have finished.
  void add(uint64_t stream, std::string entry, NodeCore::Done done);

 private:
  struct Request {
    std::string entry;
    NodeCore::Done done;
  };

  void start_first(uint64_t stream);
  void first_finished(uint64_t stream, Ending ending);

  Start start_;
  PathCounters& paths_;
  std::map<uint64_t, std::deque<Request>> streams_;  ///< No queue is empty, and its first request is running.
};

}  // namespace paxoscope::native
