// The allocator's statistics, for the benchmarks that report memory.
#pragma once

#ifdef __APPLE__
#include <malloc/malloc.h>
#else
#include <malloc.h>
#endif

#include <cstddef>

namespace paxoscope::test {

/// Returns the number of bytes that are allocated and not yet freed.
inline size_t allocated_bytes() {
#ifdef __APPLE__
  return mstats().bytes_used;
#else
  const struct mallinfo2 heap = mallinfo2();
  return heap.uordblks + heap.hblkhd;
#endif
}

}  // namespace paxoscope::test
