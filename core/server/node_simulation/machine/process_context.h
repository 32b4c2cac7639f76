// What the parts of a simulated server process have in common.
#pragma once

#include <functional>

#include "node_simulation/machine/fault.h"
#include "node_simulation/machine/network.h"
#include "node_simulation/machine/process_loop.h"

namespace paxoscope::native::sim {

struct ProcessContext {
  Simulation& simulation;
  Network& network;
  ProcessLoop& loop;
  MachineId machine;
  /// Reports a moment at which faults may be aimed. They strike after the call has returned.
  std::function<void(Trigger)> trigger;
};

}  // namespace paxoscope::native::sim
