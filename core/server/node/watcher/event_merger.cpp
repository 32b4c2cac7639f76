#include "node/watcher/event_merger.h"

#include <algorithm>

#include "node/live/reported_event.h"
#include "node/live/trace.h"

namespace paxoscope::native {

void EventMerger::push(ServerId server, ReportedEvent event) {
  if (event.sender != 0) sources_.try_emplace(event.sender);
  Source& source = sources_[server];
  if (event.sender == server) source.sends.push_back(event.message);
  if (event.sender == server && event.message <= source.received_message &&
      kind_of(event) == traces::LineKind::send)
    mark_as_late(event);
  source.bytes += sizeof event + event.members.size();
  source.events.push_back(std::move(event));
}

void EventMerger::take(int64_t until_us, size_t max_bytes, std::string& out) {
  const auto next_time = [](const Sources::value_type& source) {
    return source.second.events.empty() ? INT64_MAX : source.second.events.front().time_us;
  };
  while (out.size() < max_bytes) {
    const auto earliest = std::ranges::min_element(sources_, {}, next_time);
    if (earliest == sources_.end() || earliest->second.events.empty() || next_time(*earliest) > until_us)
      return;
    const int64_t time_us = next_time(*earliest);
    auto& [server, source] = *first_cause(earliest);
    ReportedEvent& event = source.events.front();
    if (event.sender == server) source.sends.pop_front();
    if (const auto sender = sources_.find(event.sender); sender != sources_.end() && event.sender != server)
      sender->second.received_message = std::max(sender->second.received_message, event.message);
    last_us_ = event.time_us = std::max({last_us_, time_us, event.time_us});
    out += trace_line(server, event);
    source.bytes -= sizeof event + event.members.size();
    source.events.pop_front();
  }
}

size_t EventMerger::queued_bytes(ServerId server) const {
  const auto found = sources_.find(server);
  return found == sources_.end() ? 0 : found->second.bytes;
}

EventMerger::Sources::iterator EventMerger::first_cause(Sources::iterator source) {
  // Real events form no cycle. The bound protects against a server that reports nonsense.
  for (size_t step = 0; step < sources_.size(); ++step) {
    const ReportedEvent& event = source->second.events.front();
    const auto sender = sources_.find(event.sender);
    if (sender == sources_.end() || sender == source ||
        !std::ranges::binary_search(sender->second.sends, event.message))
      break;
    source = sender;
  }
  return source;
}

}  // namespace paxoscope::native
