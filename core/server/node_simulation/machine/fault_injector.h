// Carries out faults: waits for their moment, chooses their victims, and ends them again.
#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <utility>
#include <vector>

#include "node_simulation/machine/machine.h"

namespace paxoscope::native::sim {

class FaultInjector {
 public:
  FaultInjector(const Surroundings& surroundings, std::deque<Machine>& machines,
                const ClusterOptions& options)
      : surroundings_(surroundings),
        machines_(machines),
        leases_(options.leases),
        has_bandwidth_(options.bandwidth != Bandwidth{}) {}

  void schedule(const Fault& fault);
  void on_trigger(MachineId source, Trigger trigger);
  void cut_until_healed(MachineId from, MachineId to);
  /// Ends all faults, and cancels those that have not struck.
  void heal();

  /// Returns how many faults of this kind have found something to hit.
  [[nodiscard]] uint64_t count_of(FaultKind kind) const { return kinds_[static_cast<size_t>(kind)]; }
  [[nodiscard]] uint64_t count_of(Trigger trigger) const { return triggers_[static_cast<size_t>(trigger)]; }

 private:
  using Link = std::pair<MachineId, MachineId>;

  void unless_healed(TimeUs delay, std::function<void()> action);
  void strike(const Fault& fault, Machine* source);
  [[nodiscard]] Machine* choose_victim(const Fault& fault, Machine* source) const;
  [[nodiscard]] Machine* leader() const;
  /// Returns whether the fault had something to hit.
  bool hit(const Fault& fault, Machine& victim, Rng& random);
  bool hit_process(const Fault& fault, Machine& victim, Rng& random);
  [[nodiscard]] std::vector<Link> links_to_cut(FaultKind kind, MachineId victim, Rng& random) const;
  bool cut(const Fault& fault, MachineId victim, Rng& random);
  /// Calls `set(true)` now, and `set(false)` when the fault ends. Returns true.
  bool hold(const Fault& fault, std::function<void(bool)> set);

  const Surroundings& surroundings_;
  std::deque<Machine>& machines_;
  bool leases_;
  bool has_bandwidth_;
  uint64_t healings_ = 0;
  std::vector<Fault> waiting_;  ///< For their triggers.
  std::map<uint64_t, std::function<void(bool)>> held_;
  uint64_t holds_ = 0;
  std::array<uint64_t, kFaultKinds> kinds_ = {};
  std::array<uint64_t, kTriggers> triggers_ = {};
};

}  // namespace paxoscope::native::sim
