// Reads the facts of a simulation from its replicas.
#pragma once

#include <memory>
#include <utility>

#include "analysis/facts/cluster_facts.h"
#include "engine/run/simulation.h"

namespace paxoscope {

class SimulatedFacts final : public ClusterFacts {
 public:
  /// `world` must outlive the facts, which follow its changes.
  explicit SimulatedFacts(const World& world) : world_(world) {}
  explicit SimulatedFacts(std::unique_ptr<RunState> state)
      : state_(std::move(state)), world_(state_->world) {}

  [[nodiscard]] uint64_t event() const override { return world_.event(); }
  [[nodiscard]] TimeUs now_us() const override { return world_.now_us(); }
  [[nodiscard]] ServerSet servers() const override;
  [[nodiscard]] ServerFacts server(ServerId id) const override;
  [[nodiscard]] uint64_t identity(ServerId id, LogIndex index) const override;
  [[nodiscard]] EntryName entry(ServerId id, LogIndex index) const override;
  [[nodiscard]] ServerView describe(ServerId id) const override;
  [[nodiscard]] std::vector<Configuration> configurations(ServerId id) const override;
  [[nodiscard]] QuorumSizes quorums(ServerId id, ConfigurationId configuration,
                                    ServerSet members) const override;
  [[nodiscard]] Observation observe(const LogWindow& window) const override;
  [[nodiscard]] const World* world() const override { return &world_; }

 private:
  std::unique_ptr<RunState> state_;  ///< Null if the world is another's.
  const World& world_;
};

/// Returns the label of a command that is not a change of the members, and whose it is.
EntryName name_of_command(const Command& command);

}  // namespace paxoscope
