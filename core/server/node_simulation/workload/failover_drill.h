// Takes the leader away while clients read at every server and write at any.
//
// A stale or reordered read is possible only for a few milliseconds around a change of leader, which the
// scattered requests of a case almost always miss.
#pragma once

#include "base/rng.h"
#include "node_simulation/workload/simulated_clients.h"

namespace paxoscope::native::sim::workload {

class FailoverDrill {
 public:
  FailoverDrill(const ServerCase& played, Testbed& testbed, Inventory& inventory, SimulatedClients& clients)
      : played_(played), testbed_(testbed), inventory_(inventory), clients_(clients) {}

  /// Does nothing in a cluster of one voter.
  void perform(const CaseStep& task);

 private:
  void strike_leader(TimeUs outage);

  const ServerCase& played_;
  Testbed& testbed_;
  Inventory& inventory_;
  SimulatedClients& clients_;
  Rng random_;
};

}  // namespace paxoscope::native::sim::workload
