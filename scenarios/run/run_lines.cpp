// Run: the pseudo-code lines that an event executed. They are found by replaying the event on a copy with
// tracing on, so a run that nobody asks pays nothing for them.
#include "scenarios/run/run.h"
#include "world/placement.h"

namespace paxoscope {

const PseudoCode& Run::pseudo_code() const {
  if (!pseudo_code_) pseudo_code_ = pseudo_code_of(protocol_.info(), server_code_features(scenario_.world));
  return *pseudo_code_;
}

const std::vector<ExecutedLine>& Run::executed_lines(uint64_t event) const {
  PAXO_ASSERT(event <= tip_event());
  if (traced_ && traced_->state.world.event() == event) return traced_->lines;
  if (event == 0) return traced_.emplace(TracedEvent{checkpoints_.front(), {}}).lines;
  // A breakpoint asks for consecutive events, so the copy usually stands just before this one.
  if (!traced_ || traced_->state.world.event() + 1 != event)
    traced_.emplace(TracedEvent{state_at(event - 1), {}});
  LineRecorder recorder;
  traced_->state.world.trace_lines(&recorder);
  play(traced_->state, nullptr, nullptr, nullptr);
  traced_->state.world.trace_lines(nullptr);
  traced_->lines = locate_lines(pseudo_code(), recorder.take());
  return traced_->lines;
}

bool Run::executes(std::string_view line_id, uint64_t event) const {
  for (const ExecutedLine& line : executed_lines(event))
    if (line.id == line_id) return true;
  return false;
}

}  // namespace paxoscope
