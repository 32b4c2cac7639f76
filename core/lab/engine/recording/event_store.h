// Applies trace lines in order, and keeps what is needed to show and search any event.
#pragma once

#include "engine/recording/client_operations.h"
#include "engine/recording/recorded_futures.h"
#include "engine/recording/recorded_timeline.h"
#include "engine/recording/safety_checks.h"
#include "engine/recording/server_history.h"
#include "engine/recording/step_links.h"
#include "engine/recording/test_findings.h"

namespace paxoscope::traces {

/// One step of a recording. Its time, kind and server are in the timeline.
struct RecordedEvent {
  size_t text_offset = 0;  ///< Where its title begins in the searched text. A line end follows the title.
  uint32_t first_note = 0;
  uint32_t file = 0, file_line = 0;
  uint16_t units = 0;      ///< A bit for each StepUnit that stops here.
  bool is_action = false;  ///< It is a fault, a restart or a step of a test's story.
  /// The state event whose notes also explain this receive or send; 0 if there is none.
  uint32_t explained_by = 0;
};

struct RecordedNote {
  ServerId server = 0;
  TextId rule = 0, text = 0;
  bool reasons = false;  ///< See TraceLine::reasons.
};

class EventStore {
 public:
  explicit EventStore(const TextPool& texts);

  /// Takes the servers and addresses of a header. The first header with a protocol also selects the
  /// terminology.
  void add_header(const TraceHeader& header);
  /// Applies the next line. `part` identifies its header; `time_us` counts from the start of the recording
  /// and is raised to the previous line's if it is earlier. For `order`, see ClientOperations::add().
  void add_line(const TraceLine& line, size_t part, TimeUs time_us, std::optional<uint64_t> order);
  /// Decides what became of the messages that were sent by `until_us` and have not been received. A receive
  /// that is added later still counts.
  void settle_messages(TimeUs until_us);
  /// Checks the client operations so far for linearizability.
  void check_clients(const Result<uint64_t>& horizon);

  [[nodiscard]] bool meets(const Stop& stop, uint64_t event) const;
  [[nodiscard]] std::string title(uint64_t event) const;
  [[nodiscard]] std::vector<uint64_t> find(std::string_view query, size_t max_results) const;
  [[nodiscard]] std::span<const RecordedNote> notes(uint64_t event) const;
  /// Returns the verdicts, counting the violations up to `event`.
  [[nodiscard]] std::vector<TraceVerdict> verdicts(uint64_t event) const;

  [[nodiscard]] const RecordedEvent& event(uint64_t number) const { return events_[number]; }
  [[nodiscard]] const TextPool& texts() const { return texts_; }
  [[nodiscard]] const std::string& protocol() const { return checks_.protocol(); }
  [[nodiscard]] const ProtocolWords& words() const { return checks_.words(); }
  [[nodiscard]] const ServerNames& names() const { return checks_.names(); }
  [[nodiscard]] const TestFindings& test() const { return test_; }
  [[nodiscard]] const std::map<ServerId, ServerHistory>& servers() const { return servers_; }
  /// Returns the servers that have written at least one line.
  [[nodiscard]] ServerSet heard() const { return heard_; }
  /// Returns the servers that are Byzantine after `event`.
  [[nodiscard]] ServerSet byzantine(uint64_t event) const { return byzantine_.at(event); }
  /// Returns the highest number of a client that sends or receives messages of its own.
  [[nodiscard]] uint32_t clients() const { return clients_; }
  [[nodiscard]] std::string address(ServerId server) const { return texts_.shown(addresses_[server]); }
  [[nodiscard]] const RecordedTimeline& timeline() const { return timeline_; }
  [[nodiscard]] const ClientOperations& operations() const { return operations_; }
  [[nodiscard]] const RecordedFutures& futures() const { return futures_; }
  /// Returns the violations, ordered by the event at which they show.
  [[nodiscard]] const std::vector<Violation>& violations() const { return violations_; }
  /// Returns sentences about what the recording lacks. The servers in `silent` have no events.
  [[nodiscard]] std::vector<std::string> warnings(ServerSet silent) const {
    return checks_.warnings(gaps_, silent);
  }

 private:
  [[nodiscard]] uint64_t last_event() const { return events_.size() - 1; }
  void begin_event(const TraceLine& line, TimeUs time_us);
  void notice_discontinuity(const TraceLine& line, size_t part);
  // These apply a line and return its headline.
  std::string apply(const TraceLine& line, std::optional<uint64_t> order);
  std::string apply_state(const TraceLine& line);
  /// Returns "" unless the line has news of a future.
  std::string apply_futures(const TraceLine& line);
  std::string apply_message(const TraceLine& line);
  std::string apply_test_line(const TraceLine& line);
  void link_to_step(const TraceLine& line);
  /// Returns whether the traces would show it if the message had arrived by `by_us`.
  [[nodiscard]] bool would_show_arrival(const ArrowRecord& message, TimeUs by_us) const;
  void set_stopped(ServerId server, std::optional<StopReason> reason);
  void forget(ServerId server);
  void stops_here(StepUnit unit) { stop_at(unit, last_event()); }
  void stop_at(StepUnit unit, uint64_t event);
  void add_violation(std::optional<Violation> violation);

  const TextPool& texts_;
  std::vector<RecordedEvent> events_;
  std::vector<RecordedNote> notes_;
  std::string searched_text_;
  std::map<ServerId, ServerHistory> servers_;
  std::array<TextId, kMaxTraceAddress + 1> addresses_{};
  std::array<size_t, kMaxTraceAddress + 1> parts_{};  ///< The part of each server's last line.
  /// For each server, the times that its trace covers without a gap, ascending. A crash covers what follows
  /// it.
  std::array<std::vector<std::pair<TimeUs, TimeUs>>, kMaxServerId + 1> covered_;
  StepLinks links_;
  bool has_steps_ = false;  ///< Its writer groups lines into steps, and so reports causes and losses itself.
  ServerSet heard_ = 0;
  Versioned<ServerSet> byzantine_;
  uint32_t clients_ = 0;
  ServerSet in_gap_ =
      0;  ///< The servers whose last line is a gap, which their next line need not count again.
  RecordedTimeline timeline_{texts_};
  SafetyChecks checks_{texts_};
  ClientOperations operations_{texts_, checks_.names()};
  RecordedFutures futures_{texts_, servers_};
  TestFindings test_{texts_};
  TraceVerdict client_verdict_;
  std::vector<Violation> violations_;
  LogIndex highest_decided_ = 0;
  uint64_t gaps_ = 0;
};

}  // namespace paxoscope::traces
