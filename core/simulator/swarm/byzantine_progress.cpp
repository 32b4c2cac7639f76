#include "swarm/byzantine_progress.h"

#include <algorithm>
#include <array>
#include <string>
#include <vector>

#include "base/text.h"
#include "swarm/idle_drill.h"
#include "swarm/liar_faults.h"
#include "swarm/server_variation.h"
#include "view/describe_text.h"

namespace paxoscope {

namespace {

/// The liars change their behaviour at most this often, so that a stall fits into a scenario file. Their
/// standing lies, twins and cut links stay until the end.
constexpr uint32_t kMaxLateLiarFaults = 10;
constexpr int kLateRequestRounds = 2;
/// The factor by which the faults may have lengthened a timeout.
constexpr TimeUs kMaxTimeoutGrowth = 64;

class ByzantineProgress {
 public:
  ByzantineProgress(const ControlledNetwork::Simulation& simulation, uint64_t draw)
      : simulation_(simulation), world_(simulation.world), rng_(draw) {}

  std::optional<SwarmFailure> check() {
    repair();
    for (uint32_t left = count_of(world_.marked()); left > 0; --left)
      misbehave(rng_.chance_permille(600) ? FaultKind::standing_lie : FaultKind::withhold);
    // The first round adds no request, because a new one could hide that an old one is stuck.
    for (int round = 0; round <= kLateRequestRounds; ++round) {
      if (round > 0) send_request(round);
      if (auto stall = complete_open_requests()) return stall;
    }
    if (auto stall = catch_up()) return stall;
    return serve_after_idle_networks();
  }

 private:
  std::optional<SwarmFailure> serve_after_idle_networks() {
    play_idle_networks(simulation_, set_of(world_.config().servers), rng_.next());
    repair();
    send_request(kLateRequestRounds + 1);
    return complete_open_requests();
  }

  void repair() {
    // A scenario acts before the events of the same instant, and those of this one have been played.
    simulation_.play_before(world_.now_us() + 1);
    simulation_.perform(server_action(ActionKind::heal_all, 0));
    simulation_.perform(link_action(ActionKind::set_loss, 0, 0, false, 0));
    simulation_.perform(link_action(ActionKind::set_latency, 0, 0, false, world_.config().latency.max_us));
    for (const World::Host& host : world_.hosts()) {
      // A liar may stay silent for ever.
      if (!world_.is_correct(host.id) && rng_.chance_permille(200)) continue;
      if (host.disk.state() != DiskState::ok) simulation_.perform(disk_action(host.id, DiskState::ok));
      if (host.status == ServerStatus::down) simulation_.perform(server_action(ActionKind::restart, host.id));
      if (host.status == ServerStatus::paused)
        simulation_.perform(server_action(ActionKind::resume, host.id));
    }
  }

  /// Starts a liar's fault, and never ends it.
  void misbehave(FaultKind kind) {
    std::vector<Deed> deeds;
    make_liar_fault(world_, kind, rng_, deeds);
    for (const Deed& deed : deeds)
      if (deed.after_us == 0) simulation_.perform(deed.action);
  }

  void send_request(int round) {
    const ServerId server = draw_member(set_of(world_.config().servers), rng_);
    simulation_.perform(server_action(ActionKind::propose, server, concat("q=", round)));
  }

  std::optional<SwarmFailure> complete_open_requests() {
    std::vector<Command> requests;
    for (const World::Client& client : world_.clients())
      for (const World::Waiting& waiting : client.open) requests.push_back(waiting.command);
    // A signing client never gives up, so a request that is no longer open has a result.
    const auto is_complete = [&](const Command& request) {
      const std::vector<World::Waiting>& open = world_.clients()[request.client - 1].open;
      return open.empty() || open.front().command.number != request.number;
    };
    const bool completed = wait([&] {
      std::erase_if(requests, is_complete);
      return requests.empty();
    });
    if (completed) return std::nullopt;
    return stall(kStallClients, concat("request ", operation_id(requests[0].client, requests[0].number), " (",
                                       requests[0].label(), ") did not complete"));
  }

  std::optional<SwarmFailure> catch_up() {
    LogIndex executed = 0;
    for (const World::Host& host : world_.hosts())
      if (world_.is_correct(host.id)) executed = std::max(executed, host.facts.decided);
    const auto lags = [&](const World::Host& host) {
      return world_.is_correct(host.id) && host.facts.decided < executed;
    };
    if (wait([&] { return std::none_of(world_.hosts().begin(), world_.hosts().end(), lags); }))
      return std::nullopt;
    return stall(kStallCatchUp, concat("not every correct server reached index ", executed));
  }

  /// Plays until `holds` or an invariant is violated. Returns false if the time runs out first.
  template <class Condition>
  bool wait(const Condition& holds) {
    static constexpr std::array kKinds = {FaultKind::standing_lie, FaultKind::single_lie,
                                          FaultKind::withhold,     FaultKind::twin_links,
                                          FaultKind::liar_forgets, FaultKind::false_alarm};
    const TimeUs end_us = world_.now_us() + time_bound_us();
    while (!simulation_.failed() && !holds()) {
      if (world_.now_us() >= end_us) return false;
      simulation_.play_before(world_.now_us() + world_.config().election_timeout_us / 2);
      if (late_faults_ == kMaxLateLiarFaults || !rng_.chance_permille(300)) continue;
      ++late_faults_;
      misbehave(kKinds[rng_.below(kKinds.size())]);
    }
    return true;
  }

  /// Allows for a view change to each server in turn and a few more, with timeouts that have grown.
  TimeUs time_bound_us() const {
    const WorldConfig& config = world_.config();
    const TimeUs view_us = kMaxTimeoutGrowth * longest_election_timeout_us(config);
    return (std::ssize(config.servers) + 2) * view_us + 16 * config.resend_us;
  }

  SwarmFailure stall(const char* check, const std::string& what) const {
    std::string text = concat("the links among the correct servers were timely, but within ",
                              time_label(time_bound_us()), " ", what);
    const char* separator = ": ";
    for (const World::Host& host : world_.hosts()) {
      if (!world_.is_correct(host.id)) continue;
      text += concat(separator, server_label(host.id), " is at view ", host.facts.promised.number,
                     " and has executed up to index ", host.facts.decided);
      separator = "; ";
    }
    return {check, text, true, world_.now_us(), world_.event()};
  }

  const ControlledNetwork::Simulation& simulation_;
  const World& world_;
  Rng rng_;
  uint32_t late_faults_ = 0;
};

}  // namespace

std::optional<SwarmFailure> check_progress_despite_liars(const ControlledNetwork::Simulation& simulation,
                                                         uint64_t draw) {
  return ByzantineProgress(simulation, draw).check();
}

}  // namespace paxoscope
