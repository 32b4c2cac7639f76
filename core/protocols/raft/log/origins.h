// Who proposed each entry of a log, as runs: a server's proposals mostly stand side by side, in the order of
// their numbers.
#pragma once

#include "base/origin.h"
#include "storage/memory_sequence.h"

namespace paxoscope::raft {

/// Entries from `first` on, up to the next run.
struct OriginRun {
  LogIndex first = 0;
  Origin origin;  ///< of the entry `first`; the others are numbered on

  Origin at(LogIndex index) const { return origin.after(index - first); }
};

/// The runs of some entries in a row, as a message has them; mostly there is one.
struct OriginRuns {
  OriginRun head;  ///< of the first entry; it may begin before that
  Entries<OriginRun> rest = {};

  /// Calls `visit(first, end, origin)` for each run in entries [from, to), which are among those; `origin` is
  /// the first one's.
  template <class Visit>
  void each(LogIndex from, LogIndex to, Visit&& visit) const {
    const OriginRun* run = &head;
    for (const OriginRun& next : rest) {
      if (next.first > from) {
        visit(from, next.first, run->at(from));
        from = next.first;
      }
      run = &next;
    }
    if (from < to) visit(from, to, run->at(from));
  }
};

template <class A> void fields(A& a, OriginRun& m) { a(m.first, m.origin); }
template <class A> void fields(A& a, OriginRuns& m) { a(m.head, m.rest); }

/// The position of the run that `index` is in, in runs with a `first`; of the oldest run where it lies before
/// all of them.
template <class Run>
LogIndex run_of(const MemorySequence<Run>& runs, LogIndex index) {
  LogIndex high = runs.length();
  if (runs.at(high).first <= index) return high;
  LogIndex low = runs.trimmed_to() + 1;
  while (low < high) {
    const LogIndex middle = (low + high) / 2;
    if (runs.at(middle + 1).first <= index)
      low = middle + 1;
    else
      high = middle;
  }
  return low;
}

/// Drops the runs that begin behind `length`.
template <class Run>
void truncate_runs(MemorySequence<Run>& runs, LogIndex length) {
  LogIndex kept = runs.length();
  while (kept > runs.trimmed_to() && runs.at(kept).first > length) --kept;
  if (kept != runs.length()) runs.truncate(kept);
}

/// A value; copying is cheap. The last run has no end: where the log ends, MarkLog knows.
class OriginLog {
 public:
  /// Entry `index`, the next one, and those after it until append() is called again.
  void append(LogIndex index, const Origin& origin) {
    if (last_.at(index) != origin) append_run({index, origin});
  }
  /// Of entries [from, to).
  OriginRuns slice(LogIndex from, LogIndex to) const {
    return last_.first <= from ? OriginRuns{last_} : slice_runs(from, to);
  }
  void truncate(LogIndex length);
  /// Entries up to `index` are gone.
  void trim(LogIndex index);
  void clear() { *this = {}; }
  void add_to(Hasher& hasher) const;

 private:
  bool empty() const { return runs_.length() == runs_.trimmed_to(); }
  void append_run(const OriginRun& run);
  OriginRuns slice_runs(LogIndex from, LogIndex to) const;

  template <class A> friend void fields(A& a, OriginLog& m) { a(m.runs_, m.last_); }

  MemorySequence<OriginRun> runs_;
  OriginRun last_;  ///< of them: most entries go on with it
};

}  // namespace paxoscope::raft
