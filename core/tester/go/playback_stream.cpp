#include "go/playback_stream.h"

#include <algorithm>

namespace paxoscope::testing {
namespace {

constexpr std::string_view kPlaybackMagic("\0\0PB", 4);
constexpr size_t kPlaybackHeaderSize = 16;  // The magic, 8 bytes of time and 4 of length.
constexpr uint64_t kFaketimeEpochNs = 1'257'894'000'000'000'000;
constexpr size_t kMaxCrashReportBytes = size_t{8} << 20;
constexpr size_t kLongestCrashPrefix = 13;

uint64_t read_big_endian(std::string_view bytes) {
  uint64_t number = 0;
  for (const char byte : bytes) number = number << 8 | static_cast<uint8_t>(byte);
  return number;
}

bool starts_crash_report(std::string_view write) {
  return write == "panic: " || write == "fatal error: " || write.starts_with("runtime: ") ||
         write.starts_with("SIGQUIT");
}

}  // namespace

void PlaybackStream::add(std::string_view bytes, const PrintHandler& print) {
  unread_.append(bytes);
  std::string_view rest = unread_;
  while (!rest.empty()) {
    if (left_in_write_ > 0) {
      const std::string_view part = rest.substr(0, left_in_write_);
      take(part, print);
      left_in_write_ -= part.size();
      rest.remove_prefix(part.size());
    } else if (rest.starts_with(kPlaybackMagic) || kPlaybackMagic.starts_with(rest)) {
      if (rest.size() < kPlaybackHeaderSize) break;
      const size_t length = read_big_endian(rest.substr(12, 4));
      const std::string_view start = rest.substr(kPlaybackHeaderSize, length);
      if (start.size() < std::min(length, kLongestCrashPrefix)) break;
      time_us_ = static_cast<TimeUs>((read_big_endian(rest.substr(4, 8)) - kFaketimeEpochNs) / 1000);
      crashing_ = crashing_ || starts_crash_report(start);
      left_in_write_ = length;
      rest.remove_prefix(kPlaybackHeaderSize);
    } else {  // A write that went around Go's runtime has no header.
      const std::string_view part = rest.substr(0, rest.find('\0', 1));
      take(part, print);
      rest.remove_prefix(part.size());
    }
  }
  unread_.erase(0, unread_.size() - rest.size());
}

void PlaybackStream::take(std::string_view text, const PrintHandler& print) {
  if (!crashing_)
    print(time_us_, text);
  else if (crash_report_.size() < kMaxCrashReportBytes)
    crash_report_.append(text);
}

void PlaybackStream::release_crash_report(const PrintHandler& print) {
  if (crashing_) print(time_us_, crash_report_);
  crashing_ = false;
  crash_report_.clear();
}

}  // namespace paxoscope::testing
