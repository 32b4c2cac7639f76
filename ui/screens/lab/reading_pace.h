// Decides when Play goes on to a story's next step.
#pragma once

#include <algorithm>
#include <optional>

namespace paxoscope::ui {

class ReadingPace {
 public:
  /// The first step follows at once, because the user has read the current one.
  void start() {
    *this = {};
    is_on_ = true;
  }
  void stop() { is_on_ = false; }
  [[nodiscard]] bool is_on() const { return is_on_; }

  /// Begins the time for reading a text of this many characters.
  void begin_reading(size_t characters) {
    constexpr double kCharactersPerSecond = 25, kMinSeconds = 2.5;
    length_s_ = std::max(static_cast<double>(characters) / kCharactersPerSecond, kMinSeconds);
    read_s_ = 0;
  }
  /// Lets time pass up to `now_s`, `speed` times as fast. Returns whether the text has been read.
  bool advance(double now_s, float speed) {
    // A hidden tab draws no frames, and its user does not read.
    read_s_ += std::min(now_s - now_s_.value_or(now_s), 0.25) * static_cast<double>(speed);
    now_s_ = now_s;
    return read_s_ >= length_s_;
  }
  /// Returns how much of the time has passed, from 0 to 1.
  [[nodiscard]] float share() const {
    return read_s_ < length_s_ ? static_cast<float>(read_s_ / length_s_) : 1;
  }

 private:
  bool is_on_ = false;
  double length_s_ = 0;
  double read_s_ = 0;
  std::optional<double> now_s_;
};

}  // namespace paxoscope::ui
