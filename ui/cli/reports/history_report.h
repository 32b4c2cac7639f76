// What `paxoscope check-history` prints about one file.
#pragma once

#include <string>
#include <vector>

#include "history/linearizability.h"
#include "history/readers/recorded_history.h"

namespace paxoscope::command {

struct HistoryReport {
  const std::string& file;
  const histories::RecordedHistory& history;
  const LinearizabilityResult& result;
  std::vector<std::string> hints;  ///< Flags that may explain a negative verdict, one sentence each.
};

/// Prints the verdict, which must not be `undecided`, and for a violation the operations involved.
void print_history_text(const HistoryReport& report);
/// Prints one JSON object on one line.
void print_history_json(const HistoryReport& report);

}  // namespace paxoscope::command
