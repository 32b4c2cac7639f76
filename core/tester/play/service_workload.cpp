// make_service_workload() of workload.h.
#include "checks/endings.h"
#include "play/workload.h"

namespace paxoscope::testing {
namespace {

class ServiceWorkload final : public Workload {
 public:
  ServiceWorkload(const TestCase& test_case, Testbed& testbed) : case_(test_case), testbed_(testbed) {}

  uint32_t submit(Rng& /*rng*/) override { return propose_to_leaders(); }
  void begin_calm(ServerSet /*connected*/) override { first_calm_command_ = testbed_.next_command(); }
  void probe() override {
    if (case_.part >= Part::log) propose_to_leaders();
  }

  bool has_recovered() override {
    const ClusterStatus& status = testbed_.status();
    const ServerId leader = status.leader();
    for (const ServerId server : servers_in(status.all())) {
      const bool recovered = case_.part >= Part::log
                                 ? status[server].newest_command >= first_calm_command_
                                 : leader != 0 && status[server].term == status[leader].term;
      if (!recovered) return false;
    }
    return true;
  }

  Failure describe_stall(TimeUs calm_since_us, Cluster& cluster) override {
    return testing::describe_stall(testbed_.transcript(), calm_since_us, cluster.blocked_threads(),
                                   case_.part == Part::election, testbed_.now_us() - calm_since_us);
  }

 private:
  /// Sends a command to every server that believes it leads, deposed leaders included.
  uint32_t propose_to_leaders() {
    uint32_t proposed = 0;
    for (const ServerId server : servers_in(testbed_.status().all())) {
      if (!testbed_.status()[server].leads) continue;
      testbed_.propose(server);
      ++proposed;
    }
    return proposed;
  }

  const TestCase& case_;
  Testbed& testbed_;
  int64_t first_calm_command_ = 0;
};

}  // namespace

std::unique_ptr<Workload> make_service_workload(const TestCase& test_case, Testbed& testbed) {
  return std::make_unique<ServiceWorkload>(test_case, testbed);
}

}  // namespace paxoscope::testing
