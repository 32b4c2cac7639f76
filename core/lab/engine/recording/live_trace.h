// Writes a simulated run in the trace format of real servers (web/docs/traces.md).
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "engine/run/run.h"
#include "trace/description_diff.h"
#include "trace/detail_diff.h"
#include "trace/trace_line.h"

namespace paxoscope {

/// Converts the events of one run to trace lines. A trace that begins at event 0 has the run's event numbers.
class LiveTraceWriter {
 public:
  /// `explain` adds titles, notes and the inspector's rows, which takes several times as long.
  explicit LiveTraceWriter(bool explain = true) : explain_(explain) {}

  /// Returns the lines of the run's present event. Call it for consecutive events. The first call, which may
  /// be at any event, returns the header and the whole state.
  std::string lines(const Run& run);

 private:
  /// What shows whether a log has changed, other than by growing.
  struct LogEnd {
    LogIndex length = 0;
    uint64_t identity = 0;  ///< The last entry's.
    Epoch ballot;           ///< The one in which the log was accepted.
    LogIndex decided = 0;
    uint64_t write = 0;  ///< The number of the server's newest disk write.
  };
  /// What the trace has said about a server so far.
  struct Reported {
    ServerView view;
    LogEnd end;
    traces::DescriptionDiff description;
    traces::DetailDiff details;
    std::optional<std::pair<Epoch, LogIndex>> disk;     ///< The promise and the log length.
    std::map<LogIndex, traces::ReportedEntry> entries;  ///< Their texts are in `entry_texts_`.
  };
  void begin(const Run& run, const World& world);
  void write_cause(const Run& run);
  void write_marks(const World& world);
  void write_links(const World& world);
  void write_server(const World& world, const World::Host& host);
  /// Returns the index up to which the log is known to be as reported, and updates Reported::end.
  static LogIndex unchanged_entries(const World& world, const World::Host& host, Reported& reported);
  void add_changed_entries(const ServerView& view, LogIndex first, Reported& reported,
                           traces::StateReport& state);
  void add_details(const World& world, const World::Host& host, const ServerView& view,
                   traces::DetailDiff& details);
  void write_messages(const Run& run, const World& world);
  /// Writes the send of the arrow at `position`, unless the message is still in a traitor's tray.
  void write_send(const Run& run, size_t position, std::span<const World::Flight* const> flights);
  void write_drop(const ArrowRecord& arrow);
  void write_operations(const History& history);
  void write(ServerId server, traces::TraceLine event);

  bool explain_;
  bool has_details_ = false;
  traces::TextPool texts_;  ///< For the line that is being written.
  traces::TextPool entry_texts_;
  std::string text_;
  std::optional<uint64_t> first_event_;
  uint64_t step_ = 0;  ///< The present event, counted from `first_event_`.
  TimeUs time_us_ = 0;
  std::string title_;  ///< Goes into the event's first line.
  std::map<ServerId, Reported> servers_;
  std::set<std::pair<ServerId, ServerId>> cut_links_;
  ServerSet byzantine_ = 0;
  std::vector<size_t> in_tray_;  ///< Like `flying_`. Their sends are written when they leave the tray.
  std::vector<size_t> flying_;   ///< Positions among the timeline's arrows.
  size_t arrows_written_ = 0;
  uint64_t history_written_ = 0;
  bool history_ended_ = false;
};

/// Passes the lines of each event, from `first` to the present one, to `write`. The run ends where it stood.
void write_live_trace(Run& run, const std::function<void(const std::string&)>& write, uint64_t first = 0);

/// Bounds the time for which exporting a trace blocks the lab.
inline constexpr uint64_t kMaxExportedEvents = 5'000;
/// Returns a trace of the latest kMaxExportedEvents events, up to the present one.
std::string latest_live_trace(Run& run);

}  // namespace paxoscope
