// What a node learns about its machine: random numbers, processors and statistics.
#include "ui/cli/test/supervisor/platform.h"

#if PAXOSCOPE_HAS_SUPERVISOR

#include <fcntl.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/sysinfo.h>
#include <sys/times.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <string_view>

#include "ui/cli/test/supervisor/calls.h"
#include "ui/cli/test/supervisor/lifecycle.h"
#include "ui/cli/test/supervisor/waits.h"

namespace paxoscope::command::supervisor {
namespace {

void on_getrandom(NodeState& /*node*/, Thread& thread) {
  const uint64_t size = std::min(thread.tracee.argument(1), kMaxRandomBytes);
  const bool written = write_random_bytes(thread, thread.tracee.argument(0), size);
  thread.tracee.finish(written ? static_cast<int64_t>(size) : -EFAULT);
}

/// The machine has one processor, number 0, so that runtimes do not spin while they wait for another.
void on_sched_getaffinity(NodeState& /*node*/, Thread& thread) {
  Tracee& tracee = thread.tracee;
  if (tracee.argument(1) < sizeof(uint64_t)) return tracee.finish(-EINVAL);
  tracee.finish(tracee.memory().write(tracee.argument(2), uint64_t{1}) ? int64_t{sizeof(uint64_t)} : -EFAULT);
}

void on_sched_setaffinity(NodeState& /*node*/, Thread& thread) {
  thread.tracee.finish(0);
}

void on_getcpu(NodeState& /*node*/, Thread& thread) {
  for (const size_t index : {0, 1}) thread.tracee.memory().write(thread.tracee.argument(index), uint32_t{0});
  thread.tracee.finish(0);
}

void on_getrusage(NodeState& node, Thread& thread) {
  rusage usage = {};
  usage.ru_utime = to_timeval(node.clock.now());
  thread.tracee.finish(thread.tracee.memory().write(thread.tracee.argument(1), usage) ? 0 : -EFAULT);
}

void on_times(NodeState& node, Thread& thread) {
  constexpr Nanos kClockTick = 10 * kMillisecond;
  thread.tracee.memory().write(thread.tracee.argument(0), tms{node.clock.now() / kClockTick, 0, 0, 0});
  thread.tracee.finish(node.clock.read(CLOCK_MONOTONIC) / kClockTick);
  if (node.clock.readings_exhausted()) force_pause(node, thread);
}

void on_sysinfo(NodeState& node, Thread& thread) {
  struct sysinfo machine = {};
  machine.uptime = node.clock.read(CLOCK_MONOTONIC) / kSecond;
  machine.totalram = uint64_t{2} << 30;
  machine.freeram = uint64_t{1} << 30;
  machine.procs = 1;
  machine.mem_unit = 1;
  thread.tracee.finish(thread.tracee.memory().write(thread.tracee.argument(0), machine) ? 0 : -EFAULT);
}

/// A JVM keeps its statistics in a file that is named after its process ID. Two runs of one seed would meet
/// there, and the JVM would warn on standard output. If the directory cannot be opened, it uses memory.
void on_open_without_following(NodeState& /*node*/, Thread& thread) {
  constexpr std::string_view kStatistics = "/tmp/hsperfdata_";
  const auto start =
      thread.tracee.memory().read<std::array<char, kStatistics.size()>>(thread.tracee.argument(1));
  if (start && std::string_view(start->data(), start->size()) == kStatistics) thread.tracee.finish(-EACCES);
}

}  // namespace

CallRules machine_calls() {
  return {{SYS_getrandom, on_getrandom},
          {SYS_sched_getaffinity, on_sched_getaffinity},
          {SYS_sched_setaffinity, on_sched_setaffinity},
          {SYS_getcpu, on_getcpu},
          {SYS_getrusage, on_getrusage},
          {SYS_times, on_times},
          {SYS_sysinfo, on_sysinfo},
          {SYS_openat, on_open_without_following, {CallCondition::Test::has_bits, 2, O_NOFOLLOW}}};
}

}  // namespace paxoscope::command::supervisor

#endif
