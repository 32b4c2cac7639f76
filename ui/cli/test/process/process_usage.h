// What the operating system says about running processes. Other systems than Linux and macOS say nothing.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <optional>
#include <vector>

namespace paxoscope::command {

struct ProcessUsage {
  int64_t user_ms = 0, system_ms = 0;
  uint64_t resident_bytes = 0;
};

std::optional<ProcessUsage> process_usage(pid_t id);

/// Returns `root` and its descendants, parents first.
std::vector<pid_t> process_tree(pid_t root);

/// Returns for how long the live threads of a process have waited for a processor. Only Linux counts that.
int64_t run_queue_delay_us(pid_t id);

}  // namespace paxoscope::command
