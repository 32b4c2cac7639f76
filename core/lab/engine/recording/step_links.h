// Connects the lines that a server writes for one step. Without `e`, each of them is an event of its own: a
// receive, the notes, the new state, and the sends.
#pragma once

#include <array>
#include <cstdint>

#include "trace/trace_line.h"

namespace paxoscope::traces {

/// All are 0 if they are unknown.
struct StepLink {
  uint64_t cause = 0;       ///< The receive that led to a state, or the state or receive that led to a send.
  uint64_t first_note = 0;  ///< For a state: the event of the first note that explains it.
};

class StepLinks {
 public:
  /// Takes each line of a server that is an event of its own, in order. `is_change` says whether it is a
  /// message other than a heartbeat, or a state that differs in more than its details.
  StepLink add(uint64_t event, TimeUs time_us, const TraceLine& line, bool is_change) {
    // A message may wait for a disk write, but one that leaves much later is a repetition.
    constexpr TimeUs kMaxStateDelayUs = 2'000, kMaxSendDelayUs = 50'000;
    Step& step = steps_[line.server];
    StepLink link;
    const TimeUs age_us = time_us - step.time_us;
    if (line.kind == LineKind::receive) {
      if (is_change) step = {.receive = event, .time_us = time_us};
    } else if (line.kind == LineKind::note) {
      if (step.first_note == 0) step.first_note = event;
    } else if (line.kind == LineKind::state) {
      link = {is_change && age_us <= kMaxStateDelayUs ? step.receive : 0, std::exchange(step.first_note, 0)};
      if (is_change) step = {.state = event, .time_us = time_us};
    } else if (line.kind == LineKind::send) {
      if (is_change && age_us <= kMaxSendDelayUs) link.cause = step.state != 0 ? step.state : step.receive;
      step.first_note = 0;
    } else if (line.kind == LineKind::start || line.kind == LineKind::gap || line.kind == LineKind::timer) {
      step = {};
    }
    return link;
  }

 private:
  struct Step {
    uint64_t receive = 0;
    uint64_t first_note = 0;
    uint64_t state = 0;
    TimeUs time_us = 0;
  };

  std::array<Step, kMaxTraceAddress + 1> steps_ = {};
};

}  // namespace paxoscope::traces
