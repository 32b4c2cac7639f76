// Reads what a Go program with the faketime tag writes to its standard output and standard error.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "base/types.h"

namespace paxoscope::testing {

/// Separates the program's prints from the runtime's report of a crash. Each write is preceded by a header
/// with its virtual time and its length.
class PlaybackStream {
 public:
  using PrintHandler = std::function<void(TimeUs, std::string_view)>;

  void add(std::string_view bytes, const PrintHandler& print);
  /// The program has survived, so what looked like a crash report was its own output.
  void release_crash_report(const PrintHandler& print);

  [[nodiscard]] const std::string& crash_report() const { return crash_report_; }
  [[nodiscard]] TimeUs last_time_us() const { return time_us_; }

 private:
  void take(std::string_view text, const PrintHandler& print);

  std::string unread_;
  size_t left_in_write_ = 0;
  TimeUs time_us_ = 0;
  bool crashing_ = false;
  std::string crash_report_;
};

}  // namespace paxoscope::testing
