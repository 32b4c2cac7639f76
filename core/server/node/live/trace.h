// What a server does, as JSON lines: a file to read, to search and to compare with those of the other servers.
//
//   {"trace":4,"protocol":"raft-both","server":3,"incarnation":2,"utc_us":1797490928021000}
//   {"s":3,"n":4967,"t":8395112,"k":"send","to":1,"m":"3.2.5512","name":"VoteAnswer","epoch":[7,1]}
//
// s: the server; n: counts its lines; t: µs since the machine was started; m: a message, by its sender, that one's start and a number.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "node/live/watch_protocol.h"
#include "replica/payload.h"
#include "replica/replica.h"
#include "trace/limits.h"

namespace paxoscope::traces {
enum class LineKind : uint8_t;
class TextPool;
struct StateReport;
struct TraceHeader;
struct TraceLine;
}  // namespace paxoscope::traces

namespace paxoscope::native {

class TracePipe;  // node/live/trace_pipe.h

class Trace {
 public:
  static constexpr uint64_t kMostBytes = traces::kMaxFileBytes;  ///< then it ends with a line that says so

  /// Writes no file, so events reach only the listener.
  Trace(const Protocol<Payload>& protocol, ServerId own);
  Trace(Trace&&) noexcept;
  ~Trace();

  /// Continues or sets aside the file (prepare_trace_file()), and writes `header` with this server's ID. Call it before any event.
  Result<void> begin_file(const std::string& path, traces::TraceHeader header, uint32_t incarnation, uint64_t directory);
  /// Which rule moved it.
  void note(const Note& note);
  /// Entries up to here were applied.
  void step(LogIndex applied);
  /// Makes the next report_state() report everything.
  void forget_state();
  /// Waits briefly for a file, and never for the reader of a pipe or a terminal. If either falls behind,
  /// lines are dropped until end_gap().
  void flush();
  /// If lines were dropped and the reader has caught up since, reports a gap and returns their number. The caller must then report
  /// its whole state again. Otherwise returns 0.
  uint64_t end_gap();
  uint64_t dropped_lines() const;
  /// After the last event, waits a limited time for the reader of a pipe or a terminal. Returns false if it misses the end.
  bool finish();

  /// Holds the texts of the next event. Each report clears it.
  traces::TextPool& texts() { return *texts_; }
  /// Returns the send or receive event of a message. `number`: (the sender's start << 40) + which of its messages.
  traces::TraceLine message_event(const Envelope& message, uint64_t number);
  void report(const traces::TraceLine& event);
  /// Reports an event that consists of its kind and a number: `write`, `durable` or `step`.
  void report(traces::LineKind kind, uint64_t number);
  /// Reports an event that message_event() returned.
  void report(const traces::TraceLine& event, const Envelope& message, uint64_t number);
  /// Reports `changes`, together with what has changed in `facts` since the last state event.
  void report_state(const Facts& facts, traces::StateReport changes);

  std::function<void(const ReportedEvent&)> listener;  ///< Gets each event, also after the file is full. Optional.
  std::function<int64_t()> simulated_clock = {};       ///< If set, it replaces the system's clock.
  /// Returns the time of the next event, in microseconds.
  int64_t time_us() const;

 private:
  void add_changes(const Facts& facts, traces::StateReport& state);
  void line(const traces::TraceLine& event, ServerId sender = 0, uint64_t message = 0);

  /// Returns false if the line is dropped.
  bool append(const std::string& text);
  std::string gap_line(int64_t time_us);

  std::unique_ptr<TracePipe> pipe_;  ///< Null if events reach only the listener.
  const Protocol<Payload>& protocol_;
  ServerId own_;
  uint64_t lines_ = 0;
  uint64_t bytes_ = 0;
  std::unique_ptr<traces::TextPool> texts_;
  std::optional<Epoch> promised_, leads_;
  LogIndex decided_ = 0, length_ = 0;
};

/// Returns an event of `server` as a line of a trace, with its line break.
std::string trace_line(ServerId server, const ReportedEvent& event);

}  // namespace paxoscope::native
