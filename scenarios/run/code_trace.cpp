#include "scenarios/run/code_trace.h"

#include <algorithm>

#include "base/assert.h"
#include "world/placement.h"

namespace paxoscope {

const PseudoCode& CodeTrace::pseudo_code() const {
  if (!pseudo_code_)
    pseudo_code_ =
        pseudo_code_of(simulation_.protocol().info(), server_code_features(simulation_.scenario().world));
  return *pseudo_code_;
}

const std::vector<ExecutedLine>& CodeTrace::executed_lines(uint64_t event) const {
  PAXO_ASSERT(event <= simulation_.last_event());
  const uint64_t revision = simulation_.revision();
  if (traced_ && traced_->revision != revision) traced_.reset();
  if (traced_ && traced_->after.world.event() == event) return traced_->lines;
  if (event == 0) return traced_.emplace(TracedEvent{revision, simulation_.state_at(0)}).lines;
  // A breakpoint asks for consecutive events, so the copy is usually just before this one.
  if (!traced_ || traced_->after.world.event() + 1 != event)
    traced_.emplace(TracedEvent{revision, simulation_.state_at(event - 1)});
  traced_->lines = replay(traced_->after);
  return traced_->lines;
}

bool CodeTrace::executes(std::string_view line_id, uint64_t event) const {
  const std::vector<ExecutedLine>& lines = executed_lines(event);
  return std::any_of(lines.begin(), lines.end(),
                     [&](const ExecutedLine& line) { return line.id == line_id; });
}

std::vector<ExecutedLine> CodeTrace::replay(RunState& copy, EventParts* parts) const {
  LineRecorder recorder;
  copy.world.trace_lines(&recorder);
  simulation_.replay(copy, parts);
  copy.world.trace_lines(nullptr);
  return locate_lines(pseudo_code(), recorder.take());
}

}  // namespace paxoscope
