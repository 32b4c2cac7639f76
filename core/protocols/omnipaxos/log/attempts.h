// The shadow log: which proposal attempt each log entry came from. Attempts of one proposer arrive in counter order
// (rule F2), so the log of attempts is kept as runs and one run usually covers a whole batch.
#pragma once

#include <utility>

#include "base/ballot.h"
#include "base/hash_members.h"
#include "base/types.h"
#include "storage/memory_sequence.h"

namespace paxoscope::omnipaxos {

/// Names one attempt to get an entry decided; `tag` is the ballot to whose leader it was sent, which
/// its proposer need not have promised (F9).
struct Attempt {
  ServerId proposer = 0;  ///< 0: no shadow entry, or one that has been released (F8)
  uint32_t incarnation = 0;
  uint64_t counter = 0;
  Ballot tag;
  uint64_t mark = 0;      ///< its proposer has seen every counter below this one settled (F8)

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(proposer, incarnation, counter, tag, mark));
  }
};

/// `count` consecutive entries from index `first`, with consecutive counters of one proposer.
struct AttemptRun {
  LogIndex first = 1;
  uint64_t count = 0;
  Attempt start;

  LogIndex end() const { return first + count; }
  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(first, count, start)); }
  Attempt at(LogIndex index) const {
    Attempt attempt = start;
    if (attempt.proposer != 0) attempt.counter += index - first;
    return attempt;
  }
  bool continued_by(const Attempt& next) const {
    return count != 0 && next.proposer == start.proposer && next.incarnation == start.incarnation &&
           next.tag == start.tag && next.mark == start.mark &&
           (next.proposer == 0 || next.counter == start.counter + count);
  }
};

}  // namespace paxoscope::omnipaxos

/// Clean-up keeps the shadow log short and rebuilds it often, so large blocks would be mostly empty.
template <>
inline constexpr uint32_t paxoscope::kSequenceBlockEntries<paxoscope::omnipaxos::AttemptRun> = 32;

namespace paxoscope::omnipaxos {

/// The runs of a message's entries; the common single run needs no allocation.
struct AttemptRuns {
  AttemptRun head;
  Entries<AttemptRun> rest;

  template <class Visit>
  void each(Visit&& visit) const {
    if (head.count != 0) visit(head);
    for (const AttemptRun& run : rest) visit(run);
  }
};

template <class A> void fields(A& a, Attempt& m) { a.id(m.proposer)(m.incarnation, m.counter, m.tag, m.mark); }
template <class A> void fields(A& a, AttemptRun& m) { a(m.first, m.count, m.start); }
template <class A> void fields(A& a, AttemptRuns& m) { a(m.head, m.rest); }

/// Attempts by log index, as a value with shared structure. Always as long as the log beside it.
class AttemptLog {
 public:
  LogIndex length() const { return open_.first + open_.count - 1; }
  /// Returns how many runs are held, which determines the memory that the log takes.
  uint64_t run_count() const { return closed_.length() - closed_.trimmed_to() + (open_.count != 0 ? 1 : 0); }

  void append(const Attempt& attempt) {
    if (open_.continued_by(attempt)) {
      ++open_.count;
      return;
    }
    close_open();
    open_.start = attempt;
    open_.count = 1;
  }

  void append(const AttemptRun& run) {
    if (run.count == 0) return;
    PAXO_ASSERT(run.first == length() + 1);
    if (open_.continued_by(run.start)) {
      open_.count += run.count;
      return;
    }
    close_open();
    open_.start = run.start;
    open_.count = run.count;
  }

  /// Forgets what stands behind entries 1..index.
  void trim(LogIndex index) {
    PAXO_ASSERT(index <= length());
    uint64_t gone = closed_.trimmed_to();
    while (gone < closed_.length() && closed_.at(gone + 1).end() <= index + 1) ++gone;
    closed_.trim(gone);
  }

  /// Starts anew behind entry `index`.
  void reset_to(LogIndex index) {
    closed_ = {};
    open_ = AttemptRun{};
    open_.first = index + 1;
  }

  void truncate(LogIndex new_length) {
    while (open_.first > new_length + 1 || (open_.first == new_length + 1 && closed_.length() > closed_.trimmed_to())) {
      open_ = closed_.at(closed_.length());
      closed_.truncate(closed_.length() - 1);
    }
    PAXO_ASSERT(new_length + 1 >= open_.first);
    open_.count = new_length + 1 - open_.first;
  }

  /// The attempt behind entry `index`.
  Attempt at(LogIndex index) const {
    PAXO_ASSERT(index >= 1 && index <= length());
    return run_at(index).at(index);
  }

  /// Visits the parts of [from, to) as runs, in order.
  template <class Visit>
  void each(LogIndex from, LogIndex to, Visit&& visit) const {
    if (from >= open_.first) {  // the newest run: the common case
      if (from < to) visit(AttemptRun{from, to - from, open_.at(from)});
      return;
    }
    if (from >= to) return;
    for (uint64_t number = closed_run_number(from); from < to; ++number) {
      AttemptRun part = number <= closed_.length() ? closed_.at(number) : open_;
      if (part.first < from || part.end() > to) part = clipped(part, from, to);
      visit(std::as_const(part));
      from = part.end();
    }
  }

  AttemptRuns slice(LogIndex from, LogIndex to) const {
    AttemptRuns runs;
    if (from >= to) return runs;
    if (from >= open_.first) {
      runs.head = {from, to - from, open_.at(from)};
      return runs;
    }
    runs.head = clipped(run_at(from), from, to);
    if (runs.head.end() == to) return runs;
    std::vector<AttemptRun> more;
    each(runs.head.end(), to, [&](const AttemptRun& run) { more.push_back(run); });
    runs.rest = Entries<AttemptRun>::copy_of(more.begin(), more.end());
    return runs;
  }

 private:
  static AttemptRun clipped(AttemptRun run, LogIndex from, LogIndex to) {
    const LogIndex first = run.first < from ? from : run.first;
    const LogIndex last = run.end() < to ? run.end() : to;
    run.start = run.at(first);
    run.first = first;
    run.count = last - first;
    return run;
  }

  const AttemptRun& run_at(LogIndex index) const { return index >= open_.first ? open_ : closed_.at(closed_run_number(index)); }

  /// Returns the position in `closed_` of the run that covers `index`, which lies before the open run.
  uint64_t closed_run_number(LogIndex index) const {
    uint64_t low = closed_.trimmed_to() + 1;
    uint64_t high = closed_.length();
    // What is being sent or decided lies among the newest runs, however long the log is.
    constexpr uint64_t kNewest = 8;
    if (high > low + kNewest && closed_.at(high - kNewest).first <= index) low = high - kNewest;
    while (low < high) {
      const uint64_t middle = low + (high - low + 1) / 2;
      if (closed_.at(middle).first <= index)
        low = middle;
      else
        high = middle - 1;
    }
    return low;
  }

  void close_open() {
    const LogIndex next = open_.end();
    if (open_.count != 0) closed_.append(open_);
    open_ = AttemptRun{};
    open_.first = next;
  }

  template <class A> friend void fields(A& a, AttemptLog& m) { a(m.closed_, m.open_); }

  MemorySequence<AttemptRun> closed_;
  AttemptRun open_;
};

}  // namespace paxoscope::omnipaxos
