// The operator's mistakes with data directories and settings. Each lasts a while and is then corrected. The
// clients continue meanwhile, so their history shows if a server answers from the wrong data.
#pragma once

#include <optional>

#include "base/rng.h"
#include "node_simulation/workload/inventory.h"

namespace paxoscope::native::sim::workload {

class MistakeTasks {
 public:
  MistakeTasks(const ServerCase& played, Testbed& testbed, Inventory& inventory)
      : played_(played), testbed_(testbed), inventory_(inventory) {}

  /// Makes the mistake of `absent-founder` or `dissenting-founder`, if that is the first task of a case
  /// without a warm-up. Call it before the new cluster has run. The task corrects the mistake.
  void disturb_founding();
  /// Does nothing if the cluster's size does not allow the task.
  void perform(const CaseStep& task);

 private:
  /// Restarts one or more founders in their other data directories, which are empty at first.
  bool use_wrong_directories();
  /// Restarts a server in its own data directory, with options that contradict it.
  void use_wrong_settings(const ServerEntry& server);
  void start_absent_founder();
  void correct_dissenting_founder();
  /// Returns the launch with other quorum sizes or other members.
  Launch with_other_settings(Launch launch);
  void restart(MachineId machine, const Launch& launch);

  const ServerCase& played_;
  Testbed& testbed_;
  Inventory& inventory_;
  Rng random_;
  std::optional<Launch> withheld_;  ///< The right launch of the last founder, until its task is performed.
};

}  // namespace paxoscope::native::sim::workload
