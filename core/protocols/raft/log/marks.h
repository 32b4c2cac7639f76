// What a log holds beside its entries: term, kind and proposer of each, as runs; the memberships among them.
#pragma once

#include "base/hash_members.h"
#include "base/result.h"
#include "raft/log/origins.h"
#include "raft/membership/membership.h"
#include "storage/memory_sequence.h"

namespace paxoscope::raft {

/// Counts elections.
using Term = uint32_t;

enum class EntryKind : uint8_t {
  normal,
  no_op,       ///< opens a term (R5), or stands for a read (R12); the entry itself is a placeholder
  membership,  ///< likewise
};

/// Of one entry, or of a run of normal ones.
struct Mark {
  Term term = 0;
  EntryKind kind = EntryKind::normal;
  MembershipRef membership;  ///< of that kind only

  bool joins(const Mark& other) const {
    return term == other.term && kind == EntryKind::normal && other.kind == EntryKind::normal;
  }

  void add_to(Hasher& hasher) const { PAXO_HASH_MEMBERS(hasher, add(term, kind, membership)); }
};

template <class A> void fields(A& a, Mark& m) { a(m.term, m.kind, m.membership); }

/// The marks of entries base()+1..length(). A value; copying is cheap.
class MarkLog {
 public:
  LogIndex length() const { return length_; }
  /// The last entry that is gone.
  LogIndex base() const { return base_; }
  /// Of the last entry; of `base` where there is none.
  Term last_term() const { return runs_.length() == runs_.trimmed_to() ? base_term_ : run(runs_.length()).mark.term; }

  const Mark& at(LogIndex index) const { return run(position_of(index)).mark; }
  /// Also of `base` itself.
  Term term_at(LogIndex index) const { return index == base_ ? base_term_ : at(index).term; }
  /// The last index with the same mark in a row.
  LogIndex run_end(LogIndex index) const {
    const LogIndex position = position_of(index);
    return position == runs_.length() ? length_ : run(position + 1).first - 1;
  }
  /// The first index with the same mark in a row that is not gone.
  LogIndex run_begin(LogIndex index) const {
    const LogIndex first = run(position_of(index)).first;
    return first > base_ ? first : base_ + 1;
  }
  /// The newest membership entry at or before `index`; 0: none here.
  LogIndex membership_before(LogIndex index) const {
    const LogIndex newest = index > base_ ? run(position_of(index)).newest_membership : 0;
    return newest > base_ ? newest : 0;
  }

  /// Whoever appends entries appends their origins, too.
  OriginLog& origins() { return origins_; }
  const OriginLog& origins() const { return origins_; }

  void append(const Mark& mark, uint64_t count) {
    if (mark.kind == EntryKind::normal && mark.term == open_ && open_ != 0)
      length_ += count;
    else
      append_run(mark, count);
  }
  void truncate(LogIndex length) {
    PAXO_ASSERT(length >= base_ && length <= length_);
    open_ = 0;
    truncate_runs(runs_, length);
    origins_.truncate(length);
    length_ = length;
  }
  void trim(LogIndex index) {
    if (index <= base_) return;
    open_ = 0;
    base_term_ = term_at(index);
    runs_.trim(index == length_ ? runs_.length() : position_of(index + 1) - 1);
    origins_.trim(index);
    base_ = index;
  }
  void reset_to(LogIndex index, Term term) {
    open_ = 0;
    runs_.reset_to(0);
    origins_.clear();
    length_ = base_ = index;
    base_term_ = term;
  }

  void add_to(Hasher& hasher) const {
    PAXO_HASH_MEMBERS(hasher, add(origins_, length_, base_, base_term_), skip(runs_, open_));
    for (LogIndex position = runs_.trimmed_to() + 1; position <= runs_.length(); ++position) {
      const Run& r = run(position);
      hasher.add(r.first > base_ ? r.first : base_ + 1, r.mark);
    }
  }

 private:
  struct Run {
    LogIndex first = 0;
    Mark mark;
    LogIndex newest_membership = 0;  ///< at or before `first`; 0: none was here when the run began
  };

  /// Begins a run, unless the last one goes on.
  void append_run(const Mark& mark, uint64_t count);
  const Run& run(LogIndex position) const { return runs_.at(position); }
  LogIndex position_of(LogIndex index) const {
    PAXO_ASSERT(index > base_ && index <= length_);
    const LogIndex newest = runs_.length();
    return run(newest).first <= index ? newest : run_of(runs_, index);
  }

  template <class A> friend void fields(A& a, Run& m) { a(m.first, m.mark, m.newest_membership); }
  template <class A> friend void fields(A& a, MarkLog& m) { a(m.runs_, m.origins_, m.length_, m.base_, m.base_term_, m.open_); }

  MemorySequence<Run> runs_;
  OriginLog origins_;
  LogIndex length_ = 0;
  LogIndex base_ = 0;
  Term base_term_ = 0;
  Term open_ = 0;  ///< normal entries of this term go on with the last run; 0: that has to be looked up
};

/// Fails if no correct server could have written these marks.
Result<void> validate(const MarkLog& marks);

}  // namespace paxoscope::raft
