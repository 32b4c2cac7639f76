#include "raft/marks.h"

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

}  // namespace paxoscope::raft
