// A replacement for the kernel's vDSO, through which a node reads its clock without stopping.
#pragma once

#include <cstddef>
#include <cstdint>

#include "supervisor/nanos.h"

namespace paxoscope::testing::supervisor {

inline constexpr size_t kPageBytes = 4096;

/// Each reading advances a node's clock by this much, so that no two are equal.
inline constexpr Nanos kReadingCost = 1000;

/// The page after the vDSO's. The assembly code depends on the order of the members.
struct ClockPage {
  Nanos now = 0;
  Nanos realtime_offset = 0;
  Nanos monotonic_offset = 0;
  int64_t readings_left = 0;  ///< When it is negative, the vDSO makes the system call instead.
};

/// Writes a shared library of one page that defines clock_gettime, gettimeofday and time as Linux's does.
void write_vdso_image(char* page);

}  // namespace paxoscope::testing::supervisor
