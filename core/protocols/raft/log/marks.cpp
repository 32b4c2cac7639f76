#include "raft/log/marks.h"

#include "base/text.h"

namespace paxoscope::raft {

void MarkLog::append_run(const Mark& mark, uint64_t count) {
  if (count == 0) return;
  const bool first = runs_.length() == runs_.trimmed_to();
  if (first || !run(runs_.length()).mark.joins(mark)) {
    PAXO_ASSERT(count == 1 || mark.kind == EntryKind::normal);
    const LogIndex before = first ? 0 : run(runs_.length()).newest_membership;
    runs_.append(Run{length_ + 1, mark, mark.kind == EntryKind::membership ? length_ + 1 : before});
  }
  length_ += count;
  open_ = mark.kind == EntryKind::normal ? mark.term : 0;
}

Result<void> validate(const MarkLog& marks) {
  constexpr const char* kRemedy = "; pass back the marks that were saved with this log";
  for (LogIndex index = marks.base() + 1; index <= marks.length(); index = marks.run_end(index) + 1) {
    const Mark& mark = marks.at(index);
    if (mark.term == 0) return fail(concat("entry ", index, " has no term", kRemedy));
    if (const Term before = marks.term_at(index - 1); mark.term < before)
      return fail(concat("entry ", index, " has term ", mark.term, ", but the entry before it has term ",
                         before, kRemedy));
    if (mark.kind == EntryKind::membership && !mark.membership)
      return fail(concat("entry ", index, " is a membership change without members", kRemedy));
  }
  return {};
}

}  // namespace paxoscope::raft
