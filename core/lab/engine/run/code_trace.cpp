#include "engine/run/code_trace.h"

#include <algorithm>

#include "base/assert.h"
#include "world/optimizations.h"
#include "world/placement.h"

namespace paxoscope {

const PseudoCode& CodeTrace::pseudo_code(Listing listing) const {
  std::optional<PseudoCode>& code = listings_[static_cast<size_t>(listing)];
  if (code) return *code;
  const ProtocolInfo& protocol = simulation_.protocol().info();
  const WorldConfig& config = simulation_.scenario().world;
  const SwitchSet optimizations = optimization_set(config, protocol);
  return code.emplace(listing == Listing::textbook
                          ? textbook_code_of(protocol, server_code_features(config), optimizations)
                          : pseudo_code_of(protocol, server_code_features(config), optimizations));
}

CodeTrace::TracedEvent& CodeTrace::trace(uint64_t event) const {
  PAXO_ASSERT(event <= simulation_.last_event());
  const uint64_t revision = simulation_.revision();
  if (traced_ && traced_->revision != revision) traced_.reset();
  if (traced_ && traced_->after.world.event() == event) return *traced_;
  if (event == 0) return traced_.emplace(TracedEvent{revision, simulation_.state_at(0)});
  // A breakpoint asks for consecutive events, so the copy is usually just before this one.
  if (!traced_ || traced_->after.world.event() + 1 != event)
    traced_.emplace(TracedEvent{revision, simulation_.state_at(event - 1)});
  traced_->reported = record(traced_->after, nullptr);
  for (auto& lines : traced_->located) lines.reset();
  return *traced_;
}

const std::vector<ExecutedLine>& CodeTrace::executed_lines(uint64_t event, Listing listing) const {
  TracedEvent& traced = trace(event);
  std::optional<std::vector<ExecutedLine>>& lines = traced.located[static_cast<size_t>(listing)];
  if (!lines) lines = locate_lines(pseudo_code(listing), traced.reported);
  return *lines;
}

bool CodeTrace::executes(std::string_view line_id, uint64_t event) const {
  // An id that both listings have means the implementation's line, which runs wherever the hook does.
  const Listing listing =
      pseudo_code().find(line_id) != nullptr ? Listing::implementation : Listing::textbook;
  const std::vector<ExecutedLine>& lines = executed_lines(event, listing);
  return std::any_of(lines.begin(), lines.end(), [&](const ExecutedLine& line) {
    return line.id == line_id || pseudo_code(listing).at(line.position).id == line_id;
  });
}

std::vector<ExecutedLine> CodeTrace::record(RunState& copy, EventParts* parts) const {
  LineRecorder recorder(copy.world.config().names);
  copy.world.trace_lines(&recorder);
  simulation_.replay(copy, parts);
  copy.world.trace_lines(nullptr);
  return recorder.take();
}

std::vector<ExecutedLine> CodeTrace::replay(RunState& copy, EventParts* parts) const {
  return locate_lines(pseudo_code(), record(copy, parts));
}

}  // namespace paxoscope
