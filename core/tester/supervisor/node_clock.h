// A node's clocks, in memory that the supervisor shares with all of the node's processes.
#pragma once

#include <cstdint>
#include <optional>

#include "process/subprocess.h"
#include "supervisor/nanos.h"
#include "supervisor/tracee.h"
#include "supervisor/vdso_image.h"

namespace paxoscope::testing::supervisor {

struct ClockOffsets {
  Nanos realtime = 0, monotonic = 0;
};

/// It can be slightly ahead of the run's time, because each reading advances it.
class NodeClock {
 public:
  explicit NodeClock(ClockOffsets offsets);
  NodeClock(const NodeClock&) = delete;
  NodeClock& operator=(const NodeClock&) = delete;
  ~NodeClock();

  /// Maps the vDSO into a new program, and returns its address. Without it, each reading is a system call.
  std::optional<Address> map_into(Tracee& tracee) const;

  [[nodiscard]] Nanos now() const;
  void advance_to(Nanos time);
  /// Returns what is added to now() to give the value of a clock such as CLOCK_REALTIME. The clocks of
  /// processor time run like CLOCK_MONOTONIC.
  [[nodiscard]] Nanos offset(int clock) const;
  /// Takes a reading for the node, as the vDSO does.
  Nanos read(int clock);

  void allow_readings(int64_t count) { page_->readings_left = count; }
  [[nodiscard]] bool readings_exhausted() const { return page_->readings_left < 0; }

 private:
  ClockOffsets offsets_;
  Descriptor file_;
  char* mapping_ = nullptr;
  ClockPage private_page_;  ///< Stands in if no memory can be shared.
  ClockPage* page_ = &private_page_;
};

}  // namespace paxoscope::testing::supervisor
