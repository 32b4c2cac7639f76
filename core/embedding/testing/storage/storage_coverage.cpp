#include "testing/storage/storage_coverage.h"

#include "base/quantity.h"
#include "base/text.h"

namespace paxoscope::storage_model {
namespace {

std::string describe_snapshots(const StorageCoverage& coverage, const detail::StoredTypes& types) {
  if (coverage.snapshots == 0)
    return "Not tested: snapshots and trimming. They need the option `compacts`, and a state with "
           "set_snapshot.\n";
  if (!types.has_state) return "Not tested: a snapshot's state, because the entry type has no StateOf.\n";
  std::string text = "Not tested: StateOf's apply, changes and merge. Call test_snapshots for them.\n";
  if (!types.state_has_equality)
    text +=
        "WARNING: the snapshot's state has no operator==, so a member that its `fields` omits was NOT "
        "seen.\n";
  if (!coverage.states_vary)
    text += "WARNING: all snapshots had the same state, so it was NOT tested. Check generate and apply().\n";
  return text;
}

std::string describe_torn_writes(const StorageCoverage& coverage) {
  if (!coverage.names_files) return "Not tested: torn writes, because StorageTest::files names no file.\n";
  if (!coverage.can_watch_files)
    return "WARNING: torn writes were NOT tested, because they need Linux's inotify.\n";
  std::string text =
      coverage.torn_writes == 0
          ? "WARNING: no write was torn, so torn writes were NOT tested.\n"
          : "Not tested: a leftover temporary file outside StorageTest::files, and a file that is truncated "
            "and rewritten with the same beginning, which looks like an append.\n";
  if (coverage.torn_writes != 0)
    text += concat("Not tested: compaction that waits for a file of more than ",
                   quantity(coverage.max_file_bytes, "byte"), ". Lower such a threshold for this test.\n");
  if (coverage.untearable_writes != 0)
    text += concat("Not torn: ", quantity(coverage.untearable_writes, "write"),
                   " that changed a file more than once (as by appending and then replacing it), removed a "
                   "rollback journal, used mmap, or needed StorageTest::sync.\n");
  return text;
}

}  // namespace

TestOutcome conclude(const StorageCoverage& coverage, const detail::StoredTypes& types, uint64_t seeds) {
  if (!coverage.has_durable_write)
    return {
        "usage",
        "durable() never reached a write before a crash, so nothing was tested. Set StorageTest::sync.\n"};
  if (coverage.watched_writes != 0 && coverage.torn_writes + coverage.untearable_writes == 0)
    return {"usage",
            "No write changed anything in StorageTest::files. Name the storage's files or directory.\n"};
  const std::string torn =
      coverage.torn_writes == 0 ? "" : concat(" (", coverage.torn_writes, " with a torn write)");
  return {
      "",
      concat(quantity(seeds, "seed"), " passed.\nCompared after ",
             quantity(coverage.crashes, "crash", "crashes"), torn, ": the entries",
             coverage.snapshots == 0 ? "" : ", the snapshot", " and the protocol's state.\n",
             types.entry_has_equality
                 ? ""
                 : "Not tested: a member that the entry's `fields` omits, because it has no operator==.\n",
             describe_snapshots(coverage, types), describe_torn_writes(coverage),
             coverage.omits_leases ? "Not tested: lease_promise_ticks, because the option `leases` is off.\n"
                                   : "",
             "Never tested: a missing fsync, a failing or full disk, damage to older writes, a crash during "
             "open, concurrent use, and Storage::owner.\n")};
}

}  // namespace paxoscope::storage_model
