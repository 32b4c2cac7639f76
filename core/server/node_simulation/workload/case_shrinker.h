// Minimizes a failing case: removes what the failure does not need.
#pragma once

#include <functional>

#include "node_simulation/workload/case_player.h"

namespace paxoscope::native::sim::workload {

struct ShrinkOptions {
  /// Bounds the work by the simulated time of all tries, so that the result does not depend on the machine.
  TimeUs budget_us = TimeUs{3'000} * 1'000'000;
  std::function<bool()> cancelled = [] { return false; };
  std::function<CaseResult(const ServerCase&)> play = play_server_case;
};

/// Returns a case that is no larger than `failing`, and that fails the same check.
ServerCase shrink_server_case(ServerCase failing, Check check, const ShrinkOptions& options = {});

}  // namespace paxoscope::native::sim::workload
