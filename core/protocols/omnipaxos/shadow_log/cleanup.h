// Clean-up of the shadow log (rule F8): a shadow entry is released once its proposer has seen it settled.
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "base/hash_members.h"
#include "omnipaxos/log/attempts.h"

namespace paxoscope::omnipaxos {

/// The highest low-water mark of each proposer's newest incarnation in a stretch of the decided log.
class LowWaterMarks {
 public:
  struct Row {
    ServerId proposer = 0;
    uint32_t incarnation = 0;
    uint64_t mark = 0;
  };

  /// Takes the mark that a decided shadow entry carries. The order of calls does not matter.
  void add(const Attempt& decided) {
    if (decided.proposer == 0) return;
    auto row = rows_.begin();
    while (row != rows_.end() && row->proposer < decided.proposer) ++row;
    const Row carried{decided.proposer, decided.incarnation, decided.mark};
    if (row == rows_.end() || row->proposer != decided.proposer)
      rows_.insert(row, carried);
    else if (decided.incarnation > row->incarnation ||
             (decided.incarnation == row->incarnation && decided.mark > row->mark))
      *row = carried;
  }

  /// Returns how many of the first entries of `run` no future waits for: those below their proposer's mark,
  /// or all of them if the proposer has restarted since.
  uint64_t settled_prefix(const AttemptRun& run) const {
    for (const Row& row : rows_) {
      if (row.proposer != run.start.proposer || row.incarnation < run.start.incarnation) continue;
      if (row.incarnation > run.start.incarnation) return run.count;
      return row.mark > run.start.counter ? std::min(run.count, row.mark - run.start.counter) : 0;
    }
    return 0;
  }

  /// Ascending by proposer.
  const std::vector<Row>& rows() const { return rows_; }

 private:
  std::vector<Row> rows_;
};

/// Releases the shadow entries in (`trimmed_to`, `decided`] that a mark in the same range has passed.
///
/// A released entry keeps only its ballot and has proposer 0, so that all released neighbours of one ballot
/// are a single run. Every version of the disk and wire formats reads such a run as "no shadow entry".
///
/// The entry that carries a proposer's highest mark is never below that mark, and so it stays. The log
/// therefore still shows each proposer's newest incarnation (F2), and its highest ballot and last counter
/// (F4).
[[gnu::flatten]] inline void release_settled(AttemptLog& log, LogIndex trimmed_to, LogIndex decided) {
  LowWaterMarks marks;
  log.each(trimmed_to + 1, decided + 1, [&](const AttemptRun& run) { marks.add(run.start); });
  AttemptLog kept;
  kept.reset_to(trimmed_to);
  bool released = false;
  AttemptRun gap;  // Released neighbours of one ballot, which are appended together.
  log.each(trimmed_to + 1, decided + 1, [&](const AttemptRun& run) {
    const uint64_t settled = marks.settled_prefix(run);
    released = released || settled != 0;
    if (gap.count == 0 || gap.start.tag != run.start.tag) {
      kept.append(gap);
      gap = AttemptRun{run.first, 0, Attempt{0, 0, 0, run.start.tag, 0}};
    }
    gap.count += settled;
    if (settled == run.count) return;
    kept.append(gap);
    gap.count = 0;
    kept.append(AttemptRun{run.first + settled, run.count - settled, run.at(run.first + settled)});
  });
  if (!released) return;
  kept.append(gap);
  log.each(std::max(trimmed_to, decided) + 1, log.length() + 1,
           [&](const AttemptRun& run) { kept.append(run); });
  log = kept;
}

/// Decides when to release shadow entries, so that clean-up takes constant time per run on average.
class CleanupSchedule {
 public:
  /// Counts runs that have been decided, or that were loaded from storage or fetched from donors.
  void count(uint64_t runs) { runs_ += runs; }
  /// Returns the index up to which the next advance() releases shadow entries, or 0 if it releases none.
  LogIndex due_to() const { return due_to_; }

  /// Called once after each step of the server. It releases only what was decided before the previous call,
  /// so that the host sees each decided shadow entry at least once.
  void advance(AttemptLog& log, LogIndex trimmed_to, LogIndex decided, uint32_t batch) {
    if (due_to_ != 0) {
      release_settled(log, trimmed_to, std::min({due_to_, decided, log.length()}));
      due_to_ = 0;
    }
    if (runs_ < batch || runs_ < log.run_count() / 2) return;
    runs_ = 0;
    due_to_ = decided;
  }

  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(runs_, due_to_)); }

 private:
  uint64_t runs_ = 0;
  LogIndex due_to_ = 0;
};

}  // namespace paxoscope::omnipaxos
