// Reads the log entries in the messages of a Maelstrom node, which may be records or plain lists.
#pragma once

#include <cstdint>
#include <vector>

#include "model/transcript.h"

namespace paxoscope::testing {

/// Returns an entry without its term. Its command is the operation's `msg_id` if it has kept that. Otherwise
/// it is the highest operation number in it, because a cas also names an earlier one.
LogEntry identify_node_entry(const Value& entry);

/// Finds the term in entries that do not name it, such as `[3, {"type": "write", …}]`. Use one for each run.
class TermFinder {
 public:
  /// Sets the terms of `append.entries`, which were read from the elements of `list`. It rules out each
  /// position whose numbers cannot be terms, and leaves the terms unset unless the remaining ones agree.
  void find_terms(const Value& list, RaftMessage& append);

 private:
  uint64_t positions_ = UINT64_MAX;  ///< One bit for each position in an entry that may hold the term.
};

}  // namespace paxoscope::testing
