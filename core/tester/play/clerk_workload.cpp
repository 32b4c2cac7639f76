// make_clerk_workload() of workload.h.
#include <algorithm>

#include "checks/endings.h"
#include "play/clerk_schedules.h"
#include "play/workload.h"

namespace paxoscope::testing {
namespace {

constexpr uint32_t kBackgroundClerks = 3;
constexpr uint32_t kMaxProbingClerks = 4;

class ClerkWorkload final : public Workload {
 public:
  explicit ClerkWorkload(Testbed& testbed) : testbed_(testbed), clerks_(testbed.clerks()) {}

  uint32_t submit(Rng& rng) override {
    using enum ClerkAction;
    constexpr ClerkAction kMix[] = {append, append, append, append, get, get, get, put};
    const ClerkAction action = kMix[rng.below(std::size(kMix))];
    const char* key = kClerkKeys[rng.below(std::size(kClerkKeys))];
    const auto clerk = static_cast<uint32_t>(rng.between(1, kBackgroundClerks));
    // A table that recognizes duplicates by their contents drops a repeated Append.
    const bool repeats = rng.chance_permille(50);
    if (!clerks_.is_idle(clerk)) return 0;
    clerks_.enqueue(clerk, action, key, repeats);
    return 1;
  }

  void begin_calm(ServerSet connected) override {
    connected_ = connected;
    for (const ServerId server : servers_in(connected))
      calm_index_ = std::max(calm_index_, testbed_.status()[server].applied);
    calm_event_ = static_cast<EventIndex>(testbed_.transcript().events.size());
  }

  /// A handler may rightly wait until another entry takes its entry's index, so the traffic goes on, through
  /// another Clerk if necessary.
  void probe() override {
    for (uint32_t clerk = kFirstProbingClerk; clerk < kFirstProbingClerk + kMaxProbingClerks; ++clerk) {
      if (!clerks_.is_idle(clerk)) continue;
      for (const char* key : kClerkKeys) clerks_.enqueue(clerk, ClerkAction::get, key);
      clerks_.enqueue(clerk, ClerkAction::put, "z");
      return;
    }
  }

  bool has_recovered() override {
    const ClerkOperation* oldest = clerks_.oldest_open();
    if (oldest != nullptr && oldest->invoked < calm_event_) return false;
    const std::vector<ClerkOperation>& operations = testbed_.transcript().clerk_operations;
    const bool has_probed = std::ranges::any_of(operations, [](const ClerkOperation& operation) {
      return operation.clerk >= kFirstProbingClerk && operation.writes() && operation.returned;
    });
    return has_probed && oversized_server() == 0 && lagging_server() == 0;
  }

  Failure describe_stall(TimeUs calm_since_us, Cluster& cluster) override {
    return describe_clerk_stall(testbed_.transcript(), calm_since_us, testbed_.now_us() - calm_since_us,
                                cluster.blocked_threads(), connected_, oversized_server(), lagging_server());
  }

 private:
  [[nodiscard]] ServerId oversized_server() const {
    for (const ServerId server : servers_in(connected_))
      if (clerks_.state_bytes(server) > kMaxRaftStateBytes) return server;
    return 0;
  }

  /// A service that has stopped reading applyCh may go unnoticed by the Clerks, until it becomes the leader.
  [[nodiscard]] ServerId lagging_server() const {
    const ClusterStatus& status = testbed_.status();
    for (const ServerId server : servers_in(connected_))
      if (calm_index_ != 0 && status[server].applied <= calm_index_) return server;
    return 0;
  }

  Testbed& testbed_;
  ClerkPool& clerks_;
  ServerSet connected_ = 0;
  EventIndex calm_event_ = 0;
  int64_t calm_index_ =
      0;  ///< The highest that a service had received by then. It stays 0 if applyCh is not observed.
};

}  // namespace

std::unique_ptr<Workload> make_clerk_workload(Testbed& testbed) {
  return std::make_unique<ClerkWorkload>(testbed);
}

}  // namespace paxoscope::testing
