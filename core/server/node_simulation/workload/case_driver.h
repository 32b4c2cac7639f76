// Takes a cluster through the phases of a case, whatever its clients do: the start, the faults with the
// operator's tasks, and the recovery. Each phase does nothing once the run has failed.
#pragma once

#include <functional>
#include <string>

#include "node_simulation/workload/case_player.h"
#include "node_simulation/workload/membership_tasks.h"

namespace paxoscope::native::sim::workload {

class CaseDriver {
 public:
  /// `played` and `application`, which may be null, must outlive the driver.
  CaseDriver(const ServerCase& played, bool traces, Application* application = nullptr)
      : testbed({played.protocol, played.seed, played.leases, traces, played.bandwidth, application}),
        membership(played, testbed, inventory),
        played_(played) {}

  void start_cluster();
  /// Schedules the faults, calls `start_clients`, and has `perform` carry out each task when it is due.
  void run_with_faults(const std::function<void()>& start_clients,
                       const std::function<void(const CaseStep&)>& perform);
  /// Requires a healed cluster. Every member must serve a write, and answer what clients have sent to it.
  void recover(const std::function<bool()>& have_clients_finished);
  /// Waits until all members have applied the same entries.
  void catch_up();

  [[nodiscard]] CaseResult result() const;
  /// Returns the run's trace, with its verdict. `replay` says how to repeat the run of `program`.
  [[nodiscard]] std::string trace(const CaseResult& result, const std::string& program,
                                  const std::string& replay) const;

  Testbed testbed;
  Inventory inventory{testbed};
  MembershipTasks membership;

 private:
  void write_at_every_member();
  bool have_all_caught_up();

  const ServerCase& played_;
};

}  // namespace paxoscope::native::sim::workload
