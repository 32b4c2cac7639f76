// A recorded run: the events of one or more traces, and a position among them.
#pragma once

#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "engine/recording/tested_run.h"
#include "engine/run/run_source.h"
#include "trace/trace_input.h"

namespace paxoscope {

namespace traces {
class EventStore;  // engine/recording/event_store.h
}

/// The warning about a tested run without a verdict, and the detail of a check whose search gave up. With
/// either, a trace without a violation is inconclusive.
inline constexpr const char* kUnfinishedTestWarning = "The trace ends before the test's verdict.";
inline constexpr const char* kSearchLimitDetail = "inconclusive: the search reached its limit";

/// What a check concluded from all events of a recording.
struct TraceVerdict {
  enum class Outcome : uint8_t { holds, violated, skipped };
  std::string id;    ///< "one-leader"
  std::string name;  ///< "One leader per term"
  Outcome outcome = Outcome::skipped;
  std::string detail;  ///< What was checked, the first violation, or why the check was skipped.
};

/// Plays traces (web/docs/traces.md). It shows each server as last reported, and checks only what the events
/// prove.
class Recording final : public RunSource {
 public:
  /// Reads and merges traces, and stands at event 0. A header alone is a valid trace. An error names the file
  /// and line.
  static Result<std::unique_ptr<Recording>> open(std::span<const NamedText> files);
  /// Returns whether `text` begins like a trace in one of the formats that open() reads.
  static bool recognizes(std::string_view text);
  ~Recording() override;

  /// Adds whole lines that follow the recording's last one, in the order given; a header among them counts as
  /// a gap. Appended operations are shown, but not checked for linearizability. The position stays, and the
  /// cost is proportional to `lines`. After an error, the lines before the bad one are kept.
  Result<void> append(std::string_view lines);
  /// Returns the number of the newest event.
  [[nodiscard]] uint64_t last_event() const;
  /// Returns the UTC time of now_us() == 0 in microseconds since 1970, or 0 if the trace does not say.
  [[nodiscard]] int64_t start_utc_us() const;
  /// Returns every server that the traces mention.
  [[nodiscard]] ServerSet servers() const;
  /// Returns what the traces call A, B, C…. It is empty if they name no server.
  [[nodiscard]] std::vector<std::string> names() const;
  /// Returns a server's address, or "" if the trace does not say.
  [[nodiscard]] std::string address(ServerId server) const;
  /// Returns sentences about what is missing from the traces, such as a truncated last line.
  [[nodiscard]] std::vector<std::string> warnings() const;
  /// Returns whether a file ends in the middle of a line, or over_limit(). The first warning then says where.
  [[nodiscard]] bool truncated() const;
  /// Returns whether the recording holds only the beginnings of its files, because they exceed its limits.
  [[nodiscard]] bool over_limit() const;
  /// Returns whether the traces have kinds or keys that the reader does not know.
  [[nodiscard]] bool has_unknown_names() const;
  /// Returns the result of each check over all events, wherever the position is.
  [[nodiscard]] std::vector<TraceVerdict> verdicts() const;
  /// Returns the violations in all events, in order.
  [[nodiscard]] const std::vector<Violation>& all_violations() const;
  /// Returns "FILE:LINE" of an event's first line, or "" for event 0.
  [[nodiscard]] std::string location(uint64_t event) const;
  /// Returns the events whose title, message, entries or notes contain `query`, ignoring case: at most
  /// `max_results`.
  [[nodiscard]] std::vector<uint64_t> find(std::string_view query, size_t max_results) const;
  /// Returns the nearest event before or after the current one that meets `stop`.
  [[nodiscard]] std::optional<uint64_t> find(const Stop& stop, bool backwards) const;
  /// Returns the headline of an event.
  [[nodiscard]] std::string title(uint64_t event) const;
  /// Returns whether stepping by changes stops at this event, which it does not at heartbeats and prints.
  [[nodiscard]] bool is_change(uint64_t event) const;

  /// Returns whether the servers name their roles and messages as Paxoscope's own protocol does.
  [[nodiscard]] bool is_from_our_servers() const;
  [[nodiscard]] const traces::EventStore& store() const;
  /// Returns null unless the trace has a test's verdict.
  [[nodiscard]] const TestedRun* tested_run() const;
  /// Returns what the servers printed, in order.
  [[nodiscard]] std::span<const RecordedPrint> prints() const;
  /// Returns a print as one line, with its control characters spelled out.
  [[nodiscard]] std::string print_text(const RecordedPrint& print) const;
  /// Returns the contents of the message with this MessageView::id. They are empty if the trace has none.
  [[nodiscard]] MessageContents contents(uint64_t message_id) const;

  [[nodiscard]] const Scenario& scenario() const override;
  [[nodiscard]] uint64_t event() const override;
  [[nodiscard]] TimeUs now_us() const override;
  [[nodiscard]] TimeUs end_us() const override;
  bool step(const Stop& to) override;
  bool step_back(const Stop& to) override;
  bool seek(uint64_t event) override;
  bool seek_time(TimeUs time_us) override;
  bool run_until(TimeUs time_us) override;
  void pause_at(const std::vector<Stop>& stops) override;
  [[nodiscard]] bool at_pause() const override;
  [[nodiscard]] Observation observe(const LogWindow& window) const override;
  [[nodiscard]] const Timeline& timeline() const override;
  [[nodiscard]] std::vector<Violation> violations() const override;
  [[nodiscard]] const Recording* recording() const override { return this; }

 private:
  struct Parts;
  explicit Recording(std::unique_ptr<Parts> parts);

  std::unique_ptr<Parts> parts_;
};

}  // namespace paxoscope
