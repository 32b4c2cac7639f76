// Gives the entries of the key/value lab the command numbers by which Raft's checks know entries.
#pragma once

#include <map>
#include <utility>

#include "model/transcript.h"

namespace paxoscope::testing {

/// The student's commands have no number of ours, and a retry puts one operation at several indexes. So an
/// entry is known by its index and term.
class EntryNumbers {
 public:
  /// Replaces the commands of a recognized message, and adds a label to the transcript for each new entry.
  void assign(Message& message, Transcript& transcript);

 private:
  std::map<std::pair<int64_t, int64_t>, int64_t> commands_;
};

}  // namespace paxoscope::testing
