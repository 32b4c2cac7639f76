// What `paxoscope check-history` prints about one file.
#pragma once

#include <string>
#include <vector>

#include "history/linearizability.h"
#include "history/readers/diagnosis.h"
#include "history/sequential_consistency.h"

namespace paxoscope::command {

struct HistoryReport {
  const std::string& file;
  const histories::RecordedHistory& history;
  const LinearizabilityResult& result;
  std::vector<std::string> hints;       ///< Flags that may explain a negative verdict, one sentence each.
  const histories::Conflict& conflict;  ///< Why it is not linearizable, if that is printed.
};

/// Prints the verdict, which must not be `undecided`, and for a violation the operations involved.
void print_history_text(const HistoryReport& report);
/// Prints the verdict on sequential consistency, which must not be `undecided`, with its order or conflict.
void print_sequential_text(const HistoryReport& report, const SequentialResult& sequential);
/// Prints one JSON object on one line. `sequential` is null unless that check was asked for.
void print_history_json(const HistoryReport& report, const SequentialResult* sequential = nullptr);

}  // namespace paxoscope::command
