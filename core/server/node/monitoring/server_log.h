// A server's standard output and standard error. Writing a line never waits for whoever reads them.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "node/platform/background_writer.h"

namespace paxoscope::native {

class ServerLog {
 public:
  /// Each stream keeps this much for a reader that has stopped. It drops older lines, and says so.
  static constexpr size_t kMaxQueuedBytes = size_t{64} << 10;

  /// Writes to duplicates of the two descriptors. If both lead to the same place, lines keep their order.
  ServerLog(int output, int errors);

  // A `line` has no line break. Any thread may write.
  void write_output(const std::string& line) { output().write(line + '\n'); }
  void write_error(const std::string& line) { errors_.write(line + '\n'); }
  /// Calls BackgroundWriter::flush() for both streams, as the destructor does.
  void flush(std::chrono::milliseconds patience);
  [[nodiscard]] uint64_t dropped_lines() const;

 private:
  BackgroundWriter& output() { return separate_output_ ? *separate_output_ : errors_; }

  BackgroundWriter errors_;
  std::optional<BackgroundWriter> separate_output_;
};

}  // namespace paxoscope::native
