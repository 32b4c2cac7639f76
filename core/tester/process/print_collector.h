// Turns the program's output into print events, within limits.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/transcript.h"

namespace paxoscope::testing {

/// A chatty program only loses its later prints; one that floods its output exceeds the limit.
class PrintCollector {
 public:
  explicit PrintCollector(uint32_t servers) : lines_(servers + 1) {}

  /// Adds a write of `size` bytes that starts with `text`. `server` is 0 if the writer is not known.
  void add(ServerId server, TimeUs time_us, std::string_view text, uint64_t size, std::vector<Event>& events);
  /// Ends the lines that have no line break yet.
  void flush(std::vector<Event>& events);

  /// Returns the limit that the output has exceeded, if any.
  [[nodiscard]] std::optional<Abort> exceeded_limit() const;
  [[nodiscard]] const std::string& last_line() const { return last_line_; }

 private:
  struct OpenLine {
    std::string text = {};
    TimeUs time_us = 0;
  };

  void end_line(ServerId server, std::vector<Event>& events);

  std::vector<OpenLine> lines_;  ///< By server.
  uint64_t line_count_ = 0, byte_count_ = 0, kept_bytes_ = 0;
  bool dropping_ = false;
  std::string last_line_;
};

/// Replaces each byte that is not part of a UTF-8 character by "?".
std::string as_valid_utf8(std::string_view text);

}  // namespace paxoscope::testing
