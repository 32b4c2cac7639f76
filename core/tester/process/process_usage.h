// What the operating system says about running processes. Other systems than Linux and macOS say nothing.
#pragma once

#include <sys/resource.h>
#include <sys/types.h>

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace paxoscope::testing {

struct ProcessUsage {
  int64_t user_ms = 0, system_ms = 0;
  uint64_t resident_bytes = 0;
};

/// Returns a file in /proc, or an empty string if its process has ended or the system has no /proc.
std::string read_proc_file(const std::string& path);

/// With `with_children`, the times on Linux include those of the children that the process has waited for.
std::optional<ProcessUsage> process_usage(pid_t id, bool with_children = false);

/// Returns `root` and its descendants, parents first.
std::vector<pid_t> process_tree(pid_t root);

/// What the scheduler knows about one thread.
struct ThreadUsage {
  pid_t id = 0;
  bool ready = false;              ///< It is running, waiting for a processor, or stopped by a signal.
  bool stopped = false;            ///< By a signal.
  bool in_disk_wait = false;       ///< For example, the kernel is reading its memory back from swap.
  int64_t progress = 0;            ///< Grows whenever the thread runs. It has no unit.
  int64_t run_queue_delay_us = 0;  ///< Its total wait for a processor. A wait counts only once it has ended.
};

/// Returns the live threads of a process. Only Linux reports them.
std::vector<pid_t> list_threads(pid_t process);
/// On macOS, one entry stands for all of the process's threads.
std::vector<ThreadUsage> thread_usages(pid_t process);

/// Returns whether a process would run if it were given a processor.
bool has_ready_thread(pid_t process);

/// Signals the running thread that has used the most processor time, or else the busiest of all. Returns
/// false if that fails, and on systems other than Linux.
bool signal_busiest_thread(pid_t process, int number);

/// Returns for how long the calling thread has waited for a processor. Only Linux counts that.
int64_t own_run_queue_delay_us();

/// Charges the calling thread for a child that it has reaped. `usage` comes from wait4().
void charge_reaped_child(const rusage& usage);

/// Returns the processor time of the calling thread and of the children that it was charged for. Unlike
/// getrusage(), it leaves out the runs that other threads play meanwhile.
std::chrono::microseconds own_processor_time();

}  // namespace paxoscope::testing
