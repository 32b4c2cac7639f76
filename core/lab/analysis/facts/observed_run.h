// A simulation or a recording, for the analyses that apply to both.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "analysis/facts/cluster_facts.h"
#include "engine/recording/recording.h"
#include "engine/run/simulation.h"

namespace paxoscope {

/// It refers to the run, which must outlive it and whatever it returns.
class ObservedRun {
 public:
  // NOLINTBEGIN(google-explicit-constructor)
  ObservedRun(const Simulation& simulation) : simulation_(&simulation) {}
  ObservedRun(const Recording& recording) : recording_(&recording) {}
  // NOLINTEND(google-explicit-constructor)

  /// Returns null for a recording.
  [[nodiscard]] const Simulation* simulation() const { return simulation_; }
  /// Returns null for a recording of a protocol that is not ours.
  [[nodiscard]] const ProtocolInfo* protocol() const;
  [[nodiscard]] const Timeline& timeline() const;
  [[nodiscard]] uint64_t event() const {
    return simulation_ != nullptr ? simulation_->event() : recording_->event();
  }
  [[nodiscard]] TimeUs now_us() const {
    return simulation_ != nullptr ? simulation_->now_us() : recording_->now_us();
  }
  /// Changes whenever events that have been seen are replaced. A recording only grows.
  [[nodiscard]] uint64_t revision() const { return simulation_ != nullptr ? simulation_->revision() : 0; }
  /// Returns what the run calls A, B, C….
  [[nodiscard]] std::vector<std::string> names() const;
  /// Says what began at an event that no message has caused: "E crashes". It may be empty.
  [[nodiscard]] std::string beginning(uint64_t event) const;

  /// The result for the current event is valid only until the run moves.
  [[nodiscard]] std::unique_ptr<ClusterFacts> facts_at(uint64_t event) const;
  /// Returns the servers and the futures at an event that has been computed.
  [[nodiscard]] Observation observe_at(uint64_t event, const LogWindow& window) const;
  [[nodiscard]] std::unique_ptr<RunReplay> replay() const;

 private:
  const Simulation* simulation_ = nullptr;
  const Recording* recording_ = nullptr;
};

}  // namespace paxoscope
