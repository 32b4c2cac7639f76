// Writes a trace to a destination that may stop taking it: a pipe, a device, or a file system that hangs.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "node/platform/background_writer.h"

namespace paxoscope::native {

/// Like a watcher, a reader that falls behind misses events until it has caught up.
class TracePipe {
 public:
  static constexpr size_t kMaxQueuedBytes = size_t{8} << 20;

  /// Returns whether a write to `path` could wait for another program.
  static bool is_needed_for(const std::string& path);

  /// Does not wait for a named pipe to have a reader.
  explicit TracePipe(const std::string& path);
  /// Takes over an open file. flush() waits briefly for it, so that a server that is killed has normally
  /// recorded every message that it sent.
  explicit TracePipe(int descriptor);
  TracePipe(const TracePipe&) = delete;
  TracePipe& operator=(const TracePipe&) = delete;
  /// Calls finish(), unless that has been done.
  ~TracePipe();

  /// Adds a line with its line break to the batch that flush() passes on. Returns false if it is dropped.
  bool add(const std::string& line);
  void flush();
  /// If lines were dropped and the reader has caught up since, accepts lines again and returns how many it
  /// missed. Otherwise returns 0.
  uint64_t end_gap();
  /// Waits a limited time for the reader to take the remaining lines. Returns false if the trace lacks its
  /// end.
  bool finish();
  [[nodiscard]] uint64_t dropped_lines() const { return dropped_ + writer_.dropped_lines(); }

 private:
  BackgroundWriter writer_;
  std::string batch_;
  uint64_t dropped_ = 0;
  uint64_t gap_lines_ = 0;  ///< The lines that were dropped since the last end_gap().
  bool finished_ = false;
  bool waits_for_writes_ = false;
};

}  // namespace paxoscope::native
