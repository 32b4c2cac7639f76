// Measures the completeness and accuracy of a run's failure detectors, by comparing their suspicions with
// the crashes that really happened.
#pragma once

#include <array>
#include <optional>

#include "view/timeline.h"

namespace paxoscope {

/// The measurements after one event. A paused or unreachable server counts as running.
class FailureDetection {
 public:
  FailureDetection(const Timeline& timeline, uint64_t event);

  [[nodiscard]] ServerSet running() const { return running_; }
  [[nodiscard]] ServerSet crashed() const { return crashed_; }
  [[nodiscard]] ServerSet suspects(ServerId observer) const { return servers_[observer].output.suspects; }
  /// Returns the leader that `observer` has elected, or 0.
  [[nodiscard]] ServerId trusts(ServerId observer) const { return servers_[observer].output.trusts; }
  /// Returns the servers that suspect `target`, all of which are running.
  [[nodiscard]] ServerSet suspected_by(ServerId target) const;
  /// Returns the time from `target`'s crash until every running server suspected it, if they all do.
  [[nodiscard]] std::optional<TimeUs> detection_time_us(ServerId target) const;
  /// Returns how often a server has begun to suspect one that was running.
  [[nodiscard]] uint32_t false_suspicions() const { return false_suspicions_; }
  /// Returns the running server that all running servers trust, or 0.
  [[nodiscard]] ServerId common_leader() const;

 private:
  struct Server {
    DetectorOutput output;
    TimeUs crashed_us = 0;
    std::array<TimeUs, kMaxServers + 1> suspects_since_us = {};  ///< Indexed by the suspected server.
  };

  std::array<Server, kMaxServers + 1> servers_;
  ServerSet running_ = 0;
  ServerSet crashed_ = 0;
  uint32_t false_suspicions_ = 0;
};

}  // namespace paxoscope
