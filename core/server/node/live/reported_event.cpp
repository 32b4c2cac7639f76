#include "node/live/reported_event.h"

#include "trace/line_decoder.h"
#include "trace/trace_writer.h"

namespace paxoscope::native {

ReportedEvent observed_event(const traces::TraceLine& event, int64_t time_us) {
  return {.time_us = time_us, .members = traces::event_members(event, traces::TextPool())};
}

traces::LineKind kind_of(const ReportedEvent& event) {
  return traces::read_kind(traces::stamped_line({}, event.members));
}

void mark_as_late(ReportedEvent& send) {
  traces::TextPool texts;
  auto decoded = traces::read_event(traces::stamped_line({.server = send.sender}, send.members), texts);
  traces::TraceLine late = decoded ? std::move(*decoded) : traces::TraceLine();
  late.kind = traces::LineKind::late_send;
  send.members = traces::event_members(late, texts);
}

void add_members(const std::vector<ServerAddress>& members, traces::TraceHeader& header,
                 traces::TextPool& texts) {
  for (const ServerAddress& member : members) {
    if (member.id == 0 || member.id > kMaxServerId) continue;  // A watcher has them from the network.
    header.servers |= server_bit(member.id);
    header.addresses.emplace_back(member.id, texts.intern(text_of(member)));
  }
}

}  // namespace paxoscope::native
