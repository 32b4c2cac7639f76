#include "node/host/requests/request_streams.h"

#include "base/assert.h"

namespace paxoscope::native {

void RequestStreams::add(uint64_t stream, std::string entry, NodeCore::Done done) {
  PAXO_ASSERT(stream != 0);
  std::deque<Request>& queue = streams_[stream];
  queue.push_back({std::move(entry), std::move(done)});
  if (queue.size() == 1) start_first(stream);
}

void RequestStreams::start_first(uint64_t stream) {
  start_(stream, std::move(streams_.at(stream).front().entry),
         [this, stream](Ending ending) { first_finished(stream, std::move(ending)); });
}

void RequestStreams::first_finished(uint64_t stream, Ending ending) {
  const bool timed_out = ending.kind != Ending::Kind::done && ending.kind != Ending::Kind::full;
  std::deque<Request>& queue = streams_.at(stream);
  PAXO_ASSERT(!queue.empty());
  // The request stays first during its callback, which may add to the stream.
  std::exchange(queue.front().done, nullptr)(std::move(ending));
  queue.pop_front();
  if (!timed_out && !queue.empty()) return start_first(stream);
  // After a timeout, each queued request would otherwise wait for a timeout of its own.
  const std::deque<Request> cancelled = std::move(queue);
  streams_.erase(stream);
  for (const Request& request : cancelled) {
    paths_.count(HostPath::stream_cancelled);
    request.done({Ending::Kind::never, "an earlier request on this connection did not finish"});
  }
}

}  // namespace paxoscope::native
