// Checks traces that are too long for a Recording, without keeping their lines.
#pragma once

#include "engine/recording/client_operations.h"
#include "engine/recording/safety_checks.h"
#include "trace/trace_reader.h"

namespace paxoscope::traces {

/// Takes the files one after another. No check needs them merged: the safety checks rely only on the order of
/// each server's own lines, and linearizability on their times. An event is a line, and the events are
/// numbered through all files. Memory grows with the number of log entries and client operations.
class StreamedCheck {
 public:
  /// Begins the next file, which must be in Paxoscope's own format.
  void begin_file(std::string_view name);
  /// Takes the next bytes of the file, which may end in the middle of a line.
  Result<void> add(std::string_view bytes);
  Result<void> end_file();
  /// Checks the client operations. Call it once, after the last file.
  void finish();

  [[nodiscard]] std::vector<TraceVerdict> verdicts() const;
  [[nodiscard]] const std::vector<Violation>& violations() const { return violations_; }
  [[nodiscard]] std::vector<std::string> warnings() const;
  [[nodiscard]] bool has_unknown_names() const { return reader_.has_unknown_names(); }
  /// Returns "FILE:LINE".
  [[nodiscard]] std::string location(uint64_t event) const;
  [[nodiscard]] uint64_t events() const { return events_; }
  [[nodiscard]] ServerSet servers() const;
  /// Returns the longest time that a part covers.
  [[nodiscard]] TimeUs duration_us() const { return duration_us_; }

 private:
  Result<void> read_lines(std::string_view text);
  void add_line(TraceLine line);
  [[nodiscard]] uint64_t event_of(const TraceLine& line) const;

  TextPool texts_;
  TraceReader reader_{texts_};
  SafetyChecks checks_{texts_};
  /// Each part with the lines that the check of linearizability reads, and its last line.
  std::vector<TracePart> parts_;
  std::vector<uint64_t> first_events_;  ///< For each file: the number of its first line.
  std::string unfinished_line_;
  uint64_t events_ = 0, gaps_ = 0;
  ServerSet heard_ = 0;
  TimeUs part_start_us_ = 0, duration_us_ = 0;
  TraceVerdict client_verdict_;
  std::vector<Violation> violations_;
};

}  // namespace paxoscope::traces
