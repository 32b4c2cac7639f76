// The Clerks of the key/value lab, and their links to the servers.
#pragma once

#include <algorithm>
#include <deque>
#include <functional>
#include <map>
#include <set>
#include <vector>

#include "model/cluster.h"
#include "play/cluster_status.h"
#include "play/network.h"
#include "play/test_case.h"

namespace paxoscope::testing {

/// A Clerk reaches every server that is up, whatever separates the servers from each other, unless a rule
/// says otherwise.
class ClerkPool {
 public:
  using Planner = std::function<void(TimeUs delay_us, std::function<void()> task)>;
  enum class Fate : uint8_t {
    pass,
    drop,
    hold,  ///< For a request: its call fails, and it arrives at release_held().
  };
  /// Decides about a request, or with `is_reply` about its reply.
  using Rule = std::function<Fate(const ClerkCall& call, const ClerkOperation& operation, bool is_reply)>;

  /// The references must outlive the pool. It acts only in the tasks that it gives to `after`.
  ClerkPool(const TestCase& test_case, Cluster& cluster, Transcript& transcript, const ClusterStatus& status,
            const TimeUs& now_us, Planner after);

  /// Call it once for each event, in order.
  void observe(EventIndex index);

  /// Lets a Clerk perform an operation after its earlier ones. Without Append in the lab, it performs a Put
  /// instead. With `repeats`, an Append has the value of the Clerk's last one to that key.
  void enqueue(uint32_t clerk, ClerkAction action, std::string key, bool repeats = false);
  [[nodiscard]] bool is_idle(uint32_t clerk) const;
  /// Returns the oldest operation that has not returned, or null.
  [[nodiscard]] const ClerkOperation* oldest_open() const;

  /// Replaces the earlier rule. A null rule lets everything pass.
  void set_rule(Rule rule);
  /// Delivers the oldest `count` of the held requests.
  void release_held(size_t count = SIZE_MAX);
  /// Makes every call that waits at this server fail, as a broken connection does.
  void fail_calls_at(ServerId server);
  /// Ends the random losses and delays. The rule stays.
  void stop_faults() { faulty_ = false; }
  /// Limits the latency of later calls to kFastLatencyUs.
  void speed_up() { max_latency_us_ = std::min(max_latency_us_, kFastLatencyUs); }
  /// Counts each lost or late request or reply, and each rule that has affected one.
  [[nodiscard]] uint32_t faults() const { return faults_; }
  /// Returns the size of Raft's state at the server, if the run takes snapshots.
  [[nodiscard]] int64_t state_bytes(ServerId server) const { return state_bytes_[server - 1]; }

 private:
  struct Planned {
    ClerkAction action;
    std::string key;
    bool repeats;
  };
  struct Clerk {
    std::deque<Planned> planned;  ///< The first is in progress.
    uint32_t messages = 0;
    std::map<std::string, std::string> last_appended;  ///< By key.
  };
  struct Version {
    int64_t number = 0;
    std::string value;
  };

  void plan_invocation(uint32_t clerk);
  void invoke(uint32_t clerk);
  void finish(ClerkOperation& operation);
  void route(size_t call, bool is_reply);
  void deliver(size_t call, TimeUs failure_delay_us);
  void end_call(size_t call, TimeUs delay_us, bool with_reply);
  void record(EventType type, ServerId server, size_t position);

  const TestCase& case_;
  Cluster& cluster_;
  Transcript& transcript_;
  const ClusterStatus& status_;
  const TimeUs& now_us_;
  Planner after_;
  TimeUs max_latency_us_;
  std::map<uint32_t, Clerk> clerks_;
  std::map<std::string, Version> versions_;  ///< The latest that a result has shown, by key.
  std::set<size_t> open_operations_, open_calls_;
  std::deque<size_t> held_;
  std::vector<int64_t> state_bytes_;
  Rule rule_;
  TimeUs last_invocation_us_ = 0, last_delivery_us_ = 0;
  uint32_t faults_ = 0;
  bool rule_counted_ = false;
  bool faulty_ = true;
};

}  // namespace paxoscope::testing
