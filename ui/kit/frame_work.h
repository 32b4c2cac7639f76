// Lets long work take a part of each frame.
#pragma once

#include <chrono>
#include <cstdint>

namespace paxoscope::ui {

/// A slice of work should play about this many of the simulator's events.
inline constexpr int64_t kEventsPerSlice = 256;

/// Calls `advance` until it returns false, or the frame's time is up. Returns whether work is left.
template <class Advance>
bool work_for_one_frame(const Advance& advance) {
  // Only a bar moves meanwhile, so frames can be longer than while a run plays.
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::milliseconds(30);
  while (advance())
    if (std::chrono::steady_clock::now() >= deadline) return true;
  return false;
}

}  // namespace paxoscope::ui
