// Notices when the traffic between servers keeps growing although no client sends a request.
#pragma once

#include <cstdint>

#include "base/types.h"

namespace paxoscope::native::sim {

/// Counts messages in batches that double in size. At a steady rate each batch takes twice as long as the one
/// before. A healed partition raises the rate once, but only a storm raises it in batch after batch.
class TrafficWatch {
 public:
  void record_request(TimeUs now) {
    *this = {};
    batch_began_ = now;
  }

  void record_message(TimeUs now) {
    if (++messages_ < batch_size_) return;
    const TimeUs duration = now - batch_began_;
    rises_ = 2 * duration <= 3 * last_duration_ ? rises_ + 1 : 0;
    last_duration_ = duration;
    batch_began_ = now;
    batch_size_ *= 2;
    messages_ = 0;
  }

  [[nodiscard]] bool keeps_growing() const { return rises_ >= kRisesOfStorm; }

 private:
  static constexpr uint32_t kRisesOfStorm = 4;

  uint64_t batch_size_ = 256;
  uint64_t messages_ = 0;
  TimeUs batch_began_ = 0;
  TimeUs last_duration_ = -1;  ///< Negative until the first batch is complete.
  uint32_t rises_ = 0;
};

}  // namespace paxoscope::native::sim
