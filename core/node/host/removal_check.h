// Decides whether a server believes a peer that refuses it as removed.
//
// A leader of version 0.2.0 or earlier does not confirm it first (removal_notifier.h), so
// it may have been deposed and have missed that the server was added again. A member can prove that it is one
// by completing a read.
#pragma once

#include <cstdint>

#include "node/host/deadline.h"

namespace paxoscope::native {

class RemovalCheck {
 public:
  /// A failed read counts for this long, which covers several attempts to reconnect.
  static constexpr int64_t kFailureCountsMs = 3'000;

  enum class Step : uint8_t {
    leave,
    read,  ///< Start a read, and report its outcome to read_ended().
    wait,
  };

  /// `in_doubt` says that this server's roster lists it, and that the last leader it knew is not the peer.
  Step refused(bool in_doubt, int64_t now_ms) {
    if (!in_doubt || now_ms < believes_until_ms_) return Step::leave;
    if (reading_) return Step::wait;
    reading_ = true;
    return Step::read;
  }

  void read_ended(bool succeeded, int64_t now_ms) {
    reading_ = false;
    if (!succeeded) believes_until_ms_ = now_ms + kFailureCountsMs;
  }

 private:
  bool reading_ = false;
  int64_t believes_until_ms_ = kImmediately;
};

}  // namespace paxoscope::native
