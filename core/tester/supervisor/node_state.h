// What the handlers of system calls share: the part of the kernel that the supervisor plays for one node.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "supervisor/node_clock.h"
#include "supervisor/node_streams.h"
#include "supervisor/scheduler.h"
#include "supervisor/tasks.h"
#include "supervisor/timer_table.h"

namespace paxoscope::testing::supervisor {

/// All that differs between nodes and between seeds.
struct NodeSeed {
  ClockOffsets clock_offsets = {};
  TaskId first_id = kOutsideTask + 1;
  uint64_t random = 0;
};

struct NodeState {
  NodeState(const NodeSeed& seed, NodeStreams opened)
      : random_seed(seed.random),
        clock(seed.clock_offsets),
        streams(std::move(opened)),
        tasks(seed.first_id) {}

  uint64_t random_seed;
  NodeClock clock;
  NodeStreams streams;
  TaskTable tasks;
  Scheduler scheduler;
  TimerTable timers;
  std::map<std::string, uint64_t> program_starts;  ///< How often each executable has been started, by name.
  std::vector<TaskId> killed;                      ///< Processes to which the node has sent SIGKILL.
  /// The go command has run before another program. It reads the clock a varying number of times.
  bool started_by_go = false;
};

}  // namespace paxoscope::testing::supervisor
