// Collects the lines that only a test writes: its story, its verdict and the program's prints.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "engine/recording/tested_run.h"
#include "trace/trace_line.h"

namespace paxoscope::traces {

/// Returns a program's own text as one line. Tabs become spaces, and other control characters are spelled out
/// as in "\x1b", so that nothing is hidden or interpreted. A very long text is shortened.
std::string visible_text(std::string_view text);

class TestFindings {
 public:
  explicit TestFindings(const TextPool& texts) : texts_(texts) {}

  /// The first header with a test describes the run.
  void add_header(const TraceHeader& header);
  /// Takes a `print`, `story`, `violation` or `passed` line. `message` is the message that it names, or 0.
  /// The first violation is the verdict, even after a `passed` line.
  void add(uint64_t event, const TraceLine& line, uint64_t message);

  /// Returns whether a header says that a test wrote the trace.
  [[nodiscard]] bool from_test() const { return from_test_; }
  /// Returns null until there is a verdict.
  [[nodiscard]] const TestedRun* run() const { return has_verdict_ ? &run_ : nullptr; }
  [[nodiscard]] std::span<const RecordedPrint> prints() const { return prints_; }

 private:
  void add_failure(const TraceLine& line, uint64_t message);
  [[nodiscard]] std::string sentence(TextId text) const { return visible_text(texts_.raw(text)); }

  const TextPool& texts_;
  TestedRun run_;
  std::vector<RecordedPrint> prints_;
  bool from_test_ = false;
  bool has_verdict_ = false;
};

}  // namespace paxoscope::traces
