// What the nodes of a run write to standard error: prints, state lines and tracebacks.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "maelstrom/line_buffer.h"
#include "maelstrom/state_line.h"
#include "maelstrom/traceback_reader.h"
#include "model/transcript.h"
#include "process/print_collector.h"

namespace paxoscope::testing {

class ErrorStreams {
 public:
  explicit ErrorStreams(uint32_t servers) : streams_(servers + 1), prints_(servers), state_reader_(servers) {}

  /// Turns each whole line into a print or a state. Returns the limit that the output has exceeded, if any.
  std::optional<Abort> add(ServerId server, TimeUs now_us, std::string_view bytes,
                           std::vector<Event>& events);
  /// Ends a line that has no line break yet.
  void end_line(ServerId server, TimeUs now_us, std::vector<Event>& events);
  /// Forgets a server's state and tracebacks, because its process is gone.
  void reset(ServerId server) { streams_[server] = {}; }
  /// Adds a sentence of ours to a server's prints, unless the run has had it or too many others.
  void remark(ServerId server, TimeUs now_us, const std::string& text, std::vector<Event>& events);

  [[nodiscard]] const TracebackReader& tracebacks(ServerId server) const {
    return streams_[server].tracebacks;
  }
  /// Returns the beginning of the recent print that best explains an exit: an error, or else the last one.
  [[nodiscard]] std::string last_words(ServerId server) const;

 private:
  struct Stream {
    LineBuffer lines = {};
    TracebackReader tracebacks = {};
    ServerState state = {};
    std::deque<std::string> recent_prints = {};
  };

  void read_line(ServerId server, TimeUs now_us, std::string_view line, std::vector<Event>& events);
  /// Returns whether all of the line was understood.
  bool read_state(ServerId server, TimeUs now_us, std::string_view json, std::vector<Event>& events);
  void print(ServerId server, TimeUs now_us, std::string_view line, std::vector<Event>& events);

  std::vector<Stream> streams_;  ///< By server.
  PrintCollector prints_;
  StateLineReader state_reader_;
  std::set<std::string> remarks_;
  size_t state_bytes_ = 0;  ///< The memory that the run's states take.
};

/// Returns the abort for a line that is longer than kMaxNodeLineBytes.
Abort line_too_long(std::string_view stream);

}  // namespace paxoscope::testing
