#include "supervisor/platform.h"

#if PAXOSCOPE_HAS_SUPERVISOR

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <new>
#include <string>

#include "supervisor/node_clock.h"
#include "supervisor/proc_files.h"

namespace paxoscope::testing::supervisor {
namespace {

constexpr size_t kClockMappingBytes = 2 * kPageBytes;

}  // namespace

NodeClock::NodeClock(ClockOffsets offsets)
    : offsets_(offsets), file_(static_cast<int>(syscall(SYS_memfd_create, "paxoscope-clock", MFD_CLOEXEC))) {
  if (ftruncate(file_.number(), kClockMappingBytes) == 0) {
    void* mapping = mmap(nullptr, kClockMappingBytes, PROT_READ | PROT_WRITE, MAP_SHARED, file_.number(), 0);
    if (mapping != MAP_FAILED) {  // NOLINT(performance-no-int-to-ptr)
      mapping_ = static_cast<char*>(mapping);
      write_vdso_image(mapping_);
      page_ = new (mapping_ + kPageBytes) ClockPage;
    }
  }
  page_->realtime_offset = offsets.realtime;
  page_->monotonic_offset = offsets.monotonic;
}

NodeClock::~NodeClock() {
  if (mapping_ != nullptr) munmap(mapping_, kClockMappingBytes);
}

std::optional<Address> NodeClock::map_into(Tracee& tracee) const {
  if (mapping_ == nullptr) return std::nullopt;
  const std::string path = proc_path(getpid(), "fd/" + std::to_string(file_.number()));
  const ScratchMemory name(tracee.memory(), tracee.stack_pointer(), path.c_str(), path.size() + 1);
  const int64_t opened = tracee.execute(SYS_open, {name.address(), O_RDWR});
  if (opened < 0) return std::nullopt;
  const auto file = static_cast<uint64_t>(opened);
  const int64_t mapped =
      tracee.execute(SYS_mmap, {0, kClockMappingBytes, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0});
  tracee.execute(SYS_close, {file});
  const auto address = static_cast<Address>(mapped);
  if (mapped < 0 || tracee.execute(SYS_mprotect, {address, kPageBytes, PROT_READ | PROT_EXEC}) != 0)
    return std::nullopt;
  return address;
}

Nanos NodeClock::now() const {
  // A stray write by the node must not cause an overflow here.
  return std::clamp<Nanos>(page_->now, 0, kNever / 8);
}

void NodeClock::advance_to(Nanos time) {
  page_->now = std::max(now(), time);
}

Nanos NodeClock::offset(int clock) const {
  const bool realtime = clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE ||
                        clock == CLOCK_REALTIME_ALARM || clock == CLOCK_TAI;
  return realtime ? offsets_.realtime : offsets_.monotonic;
}

Nanos NodeClock::read(int clock) {
  if (!readings_exhausted()) --page_->readings_left;
  advance_to(now() + kReadingCost);
  return now() + offset(clock);
}

}  // namespace paxoscope::testing::supervisor

#endif
