// What a node learns about its machine: random numbers, processors and statistics.
#include "supervisor/platform.h"

#if PAXOSCOPE_HAS_SUPERVISOR

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/sysinfo.h>
#include <sys/times.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <string_view>

#include "supervisor/calls.h"
#include "supervisor/elf_symbols.h"
#include "supervisor/lifecycle.h"
#include "supervisor/waits.h"

namespace paxoscope::testing::supervisor {
namespace {

void on_getrandom(NodeState& /*node*/, Thread& thread) {
  const uint64_t size = std::min(thread.tracee.argument(1), kMaxRandomBytes);
  const bool written = write_random_bytes(thread, thread.tracee.argument(0), size);
  thread.tracee.finish(written ? static_cast<int64_t>(size) : -EFAULT);
}

/// libstdc++'s std::random_device uses the RDSEED instruction, which cannot be trapped. So when that library
/// is loaded, the function is replaced by one that calls getrandom().
void on_map_code(NodeState& /*node*/, Thread& thread) {
  constexpr std::array<uint8_t, 20> kReplacement = {
      0x50,                          // push %rax
      0x48, 0x89, 0xe7,              // mov %rsp, %rdi
      0xbe, 0x04, 0x00, 0x00, 0x00,  // mov $4, %esi
      0x31, 0xd2,                    // xor %edx, %edx
      0xb8, 0x3e, 0x01, 0x00, 0x00,  // mov $SYS_getrandom, %eax
      0x0f, 0x05,                    // syscall
      0x58,                          // pop %rax
      0xc3,                          // ret
  };
  Tracee& tracee = thread.tracee;
  if ((tracee.argument(3) & (MAP_ANONYMOUS | MAP_SHARED)) != 0) return;
  const std::string link = "fd/" + std::to_string(tracee.int_argument(4));
  if (!linked_file_name(tracee.id(), link).starts_with("libstdc++.so")) return;
  const auto function =
      find_exported_function(proc_path(tracee.id(), link), "_ZNSt13random_device9_M_getvalEv");
  if (!function || function->size < kReplacement.size()) return;
  const uint64_t start = tracee.argument(5), size = tracee.argument(1);
  if (function->offset < start || function->offset + function->size > start + size) return;

  const int64_t mapped = tracee.execute(SYS_mmap, tracee.arguments());
  tracee.finish(mapped);
  if (mapped < 0) return;
  const Address address = static_cast<Address>(mapped) + function->offset - start;
  tracee.memory().patch_code(address, kReplacement.data(), kReplacement.size());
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
          {SYS_mmap, on_map_code, {CallCondition::Test::has_bits, 2, PROT_EXEC}},
          {SYS_sched_getaffinity, on_sched_getaffinity},
          {SYS_sched_setaffinity, on_sched_setaffinity},
          {SYS_getcpu, on_getcpu},
          {SYS_getrusage, on_getrusage},
          {SYS_times, on_times},
          {SYS_sysinfo, on_sysinfo},
          {SYS_openat, on_open_without_following, {CallCondition::Test::has_bits, 2, O_NOFOLLOW}}};
}

}  // namespace paxoscope::testing::supervisor

#endif
