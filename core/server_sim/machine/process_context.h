// What the parts of a simulated server process have in common.
#pragma once

#include <functional>

#include "server_sim/machine/fault.h"
#include "server_sim/machine/network.h"
#include "server_sim/machine/process_loop.h"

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
