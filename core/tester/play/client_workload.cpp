// make_client_workload() of workload.h.
#include <algorithm>
#include <array>
#include <vector>

#include "checks/endings.h"
#include "play/workload.h"

namespace paxoscope::testing {
namespace {

/// With few keys, most reads test a recent write.
constexpr int64_t kClientKeys = 2;
/// A leader must last this many election timeouts, so that a follower whose timer runs on is noticed.
constexpr TimeUs kStableTimeouts = 2;

class ClientWorkload final : public Workload {
 public:
  ClientWorkload(const TestCase& test_case, Testbed& testbed) : case_(test_case), testbed_(testbed) {}

  uint32_t submit(Rng& rng) override {
    using enum OperationKind;
    constexpr OperationKind kMix[] = {write, write, write, read, read, read, cas, cas};
    const OperationKind kind = kMix[rng.below(std::size(kMix))];
    const auto key = static_cast<int64_t>(rng.below(kClientKeys));
    std::vector<ServerId> leaders;
    for (const ServerId server : servers_in(status().all()))
      if (status()[server].leads) leaders.push_back(server);
    const auto any = static_cast<ServerId>(rng.between(1, status().size()));
    const bool to_leader = rng.chance_permille(600) && !leaders.empty();
    testbed_.request(to_leader ? leaders[any % leaders.size()] : any, kind, key);
    return 1;
  }

  void begin_calm(ServerSet connected) override {
    connected_ = connected;
    first_calm_command_ = testbed_.next_command();
    calm_event_ = static_cast<EventIndex>(testbed_.transcript().events.size());
  }

  void probe() override {
    if (case_.part == Part::election) return;
    // Maelstrom's clients go to any node, and it is enough if one of them serves.
    const ServerId leader = connected_leader();
    for (const ServerId server : servers_in(connected_))
      if (leader == 0 || server == leader || server == turn_) probe_at(server);
    turn_ = status().after(turn_, 1);
  }

  bool has_recovered() override {
    if (case_.part == Part::election) return has_lasting_leader();
    if (case_.part == Part::log) return has_replicated();
    return has_result(writes_) &&
           std::all_of(reads_.begin(), reads_.end(), [this](const auto& reads) { return has_result(reads); });
  }

  Failure describe_stall(TimeUs calm_since_us, Cluster& /*cluster*/) override {
    const NodeGoal goal = case_.part == Part::election ? NodeGoal::leader
                          : case_.part == Part::log    ? NodeGoal::replication
                                                       : NodeGoal::answers;
    return describe_node_stall(testbed_.transcript(), calm_since_us, testbed_.now_us() - calm_since_us, goal,
                               connected_);
  }

 private:
  [[nodiscard]] const ClusterStatus& status() const { return testbed_.status(); }

  [[nodiscard]] ServerId connected_leader() const {
    ServerId best = 0;
    for (const ServerId server : servers_in(connected_))
      if (status()[server].leads && (best == 0 || status()[server].term > status()[best].term)) best = server;
    return best;
  }

  /// The write has a key of its own, so that it cannot hide a lost write from the reads.
  void probe_at(ServerId server) {
    for (int64_t key = 0; key < kClientKeys && case_.part == Part::store; ++key)
      if (!has_result(reads_[key])) reads_[key].push_back(testbed_.request(server, OperationKind::read, key));
    writes_.push_back(testbed_.request(server, OperationKind::write, kClientKeys));
  }

  [[nodiscard]] bool has_result(const std::vector<int64_t>& operations) const {
    return std::ranges::any_of(operations, [this](int64_t id) { return testbed_.clients().has_result(id); });
  }

  bool has_lasting_leader() {
    const ServerId leader = connected_leader();
    const int64_t term = leader != 0 ? status()[leader].term : 0;
    bool followed = leader != 0;
    for (const ServerId server : servers_in(connected_))
      followed = followed && status()[server].term <= term &&
                 (server == leader || status()[server].followed_term == term);
    if (!followed || term != stable_term_) stable_since_us_ = testbed_.now_us();
    stable_term_ = followed ? term : 0;
    return testbed_.now_us() - stable_since_us_ >= kStableTimeouts * case_.election_timeout_us;
  }

  [[nodiscard]] bool has_replicated() const {
    const ServerId leader = connected_leader();
    if (leader == 0) return false;
    // If entries hide their commands, any entries that were sent in the calm must do.
    bool shows_commands = false;
    for (const ServerId server : servers_in(status().all()))
      shows_commands |= status()[server].newest_command != 0;
    for (const ServerId server : servers_in(connected_ & ~server_bit(leader)))
      if (shows_commands ? status()[server].newest_command < first_calm_command_
                         : status()[server].acknowledged_entries < calm_event_)
        return false;
    return true;
  }

  const TestCase& case_;
  Testbed& testbed_;
  ServerSet connected_ = 0;
  int64_t first_calm_command_ = 0;
  EventIndex calm_event_ = 0;
  ServerId turn_ = 1;  ///< It gets the next probe too, in case the leader is mistaken.
  std::array<std::vector<int64_t>, kClientKeys> reads_;  ///< The operations of the calm, by key.
  std::vector<int64_t> writes_;
  int64_t stable_term_ = 0;
  TimeUs stable_since_us_ = 0;
};

}  // namespace

std::unique_ptr<Workload> make_client_workload(const TestCase& test_case, Testbed& testbed) {
  return std::make_unique<ClientWorkload>(test_case, testbed);
}

}  // namespace paxoscope::testing
