// Writes a simulated run in the trace format of real servers (web/docs/traces.md).
#pragma once

#include <functional>
#include <map>
#include <string>

#include "scenarios/run/run.h"

namespace paxoscope {

/// Converts the events of one run to trace lines. A recording of them has the same event numbers as the run.
class LiveTraceWriter {
 public:
  /// `explain` adds titles, notes and the inspector's rows, which takes several times as long.
  explicit LiveTraceWriter(bool explain = true) : explain_(explain) {}

  /// Returns the lines of the run's present event. Call it for every event in order; event 0 includes the
  /// header.
  std::string lines(const Run& run);

 private:
  /// What the trace has said about a server so far.
  struct Reported {
    ServerView view;
    std::string disk;
    std::map<LogIndex, std::string> entries;
    std::map<std::string, std::string> registers, fields;
  };
  void write_header(const Run& run, const World& world);
  void write_cause(const Run& run);
  void write_links(const World& world);
  void write_server(const World& world, const World::Host& host);
  static std::string changed_entries(const ServerView& view, LogIndex first, Reported& reported);
  void write_messages(const Run& run, const World& world);
  void write_operations(const History& history);
  void write_line(ServerId server, std::string_view kind, const std::string& rest = {});

  bool explain_;
  std::string text_;
  std::string line_start_;  ///< The keys that all lines of the present event share.
  std::string title_;       ///< Goes into the event's first line.
  std::map<ServerId, Reported> servers_;
  std::map<ServerId, ServerSet> cut_links_;
  std::vector<size_t> flying_;  ///< Positions among the timeline's arrows.
  size_t arrows_written_ = 0;
  uint64_t history_written_ = 0;
  bool history_ended_ = false;
};

/// Passes the lines of each event, from 0 to the present one, to `write`. The run ends where it stood.
void write_live_trace(Run& run, const std::function<void(const std::string&)>& write);

}  // namespace paxoscope
