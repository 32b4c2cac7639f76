// Checks that a cluster stays available under as much partial connectivity as its protocol tolerates.
#pragma once

#include <functional>
#include <vector>

#include "base/rng.h"
#include "node_simulation/workload/simulated_clients.h"

namespace paxoscope::native::sim::workload {

class AvailabilityDrills {
 public:
  AvailabilityDrills(const ServerCase& played, Testbed& testbed, Inventory& inventory,
                     SimulatedClients& clients)
      : played_(played), testbed_(testbed), inventory_(inventory), clients_(clients) {}

  /// Runs each drill in some seeds. Requires that all members are running and connected.
  void perform();

 private:
  using Servers = std::vector<ServerEntry*>;

  /// Cuts links in one or both directions, but leaves one voter connected to a majority. One leader must
  /// stay, and every kind of command must complete at each server that reaches it directly or through relays.
  void partition_partially(Servers voters);
  /// Removes a follower, which must cause no election.
  void remove_follower(const Servers& voters);
  /// Plays one or two random networks while no client sends anything, and then the least connected network in
  /// which the protocol promises progress. A single client must get an answer there.
  void serve_after_idle_networks(Servers voters);

  void shuffle(Servers& voters);
  /// Heals every fault, and then cuts the links for which `is_cut` returns true. It gets positions in
  /// `voters`.
  void replace_network(const Servers& voters, const std::function<bool(size_t, size_t)>& is_cut);

  /// Returns the leader once it has stayed for a while, or null after a failure.
  ServerEntry* await_stable_leader(const Servers& voters);
  /// Returns the highest epoch that one of `voters` leads in, or none.
  [[nodiscard]] Epoch leading_epoch(const Servers& voters) const;
  [[nodiscard]] bool has_relays() const;
  bool serves_every_command(MachineId machine);

  const ServerCase& played_;
  Testbed& testbed_;
  Inventory& inventory_;
  SimulatedClients& clients_;
  Rng random_;
  TimeUs longest_round_us_ = 0;
  TimeUs stay_us_ = 0;  ///< A leader that lasts this long has outlasted every timeout of the election.
};

}  // namespace paxoscope::native::sim::workload
