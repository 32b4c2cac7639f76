// What a passing test_storage() has tested, and what it could not.
#pragma once

#include <cstdint>
#include <string>

#include "testing/storage_test.h"

namespace paxoscope::storage_model {

struct StorageCoverage {
  bool has_durable_write = false;  ///< A crash followed one. Otherwise an empty storage would have passed.
  uint64_t crashes = 0;
  uint64_t snapshots = 0;
  bool states_vary = false;  ///< A snapshot's state differed from the previous one's.
  bool names_files = false;
  bool can_watch_files = false;
  uint64_t watched_writes = 0;
  uint64_t torn_writes = 0;
  uint64_t untearable_writes =
      0;  ///< They changed the files in an order that is not known, or were not durable.
  uint64_t max_file_bytes = 0;  ///< Of the files that a watched write has left.
  bool omits_leases = false;
};

/// Returns a pass and its report, or the check "usage" if nothing was tested.
TestOutcome conclude(const StorageCoverage& coverage, const detail::StoredTypes& types, uint64_t seeds);

}  // namespace paxoscope::storage_model
