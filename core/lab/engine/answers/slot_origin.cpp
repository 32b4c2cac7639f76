// Plays the ballots that the verdict on typed acceptors or slots has planned.
#include <algorithm>

#include "base/text.h"
#include "engine/answers/origins.h"
#include "feasibility/acceptor_feasibility.h"
#include "feasibility/slot_feasibility.h"
#include "protocols.h"

namespace paxoscope::slot_origin {
namespace {

using ballots::PlannedBallot;

constexpr size_t kNewest = SIZE_MAX;

/// Returns a scenario with the servers, names and quorums of `typed`, in which nothing happens by itself.
Scenario blank_scenario(const Scenario& typed, bool has_slow_disks) {
  constexpr TimeUs kWriteUs = 1'000, kDurationUs = 60'000'000;
  Scenario blank;
  blank.id = typed.id;
  blank.title = typed.title;
  blank.protocols = typed.protocols;
  blank.duration_us = kDurationUs;
  WorldConfig& world = blank.world;
  world.servers = typed.world.servers;
  world.read_quorum = typed.world.read_quorum;
  world.write_quorum = typed.world.write_quorum;
  world.textbook = true;
  if (has_slow_disks) world.disk = {kWriteUs, kWriteUs};
  for (const InitialLog& log : typed.world.initial_logs)
    if (!log.name.empty()) world.initial_logs.push_back({.server = log.server, .name = log.name});
  return blank;
}

class BallotPlayer {
 public:
  /// `proposer` starts every ballot. If it is 0, the planned leaders do.
  BallotPlayer(const WorldConfig& typed, const Protocol<Command>& protocol, const WorldConfig& blank,
               ServerId proposer)
      : typed_(typed),
        has_log_(!protocol.info().supports.initial_acceptors),
        acceptors_(set_of(typed.servers) & blank.roles.acceptors),
        proposer_(proposer),
        trial_(World(protocol, blank, {}, 1)) {}

  /// A typed promise that is none of the planned ballots gets a ballot that ends after its Prepare.
  void play(const std::vector<PlannedBallot>& planned) {
    uint32_t highest = planned.empty() ? 0 : planned.back().number;
    for (const InitialLog& log : typed_.initial_logs) highest = std::max(highest, log.term.value_or(0));
    auto next = planned.begin();
    for (uint32_t number = 1; number <= highest && trial_.moves().size() < TrialRun::kMaxMoves; ++number) {
      ServerSet promisers = 0;
      for (const InitialLog& log : typed_.initial_logs)
        if (log.term == number) promisers |= server_bit(log.server) & acceptors_;
      if (next != planned.end() && next->number == number)
        play_ballot(*next++, promisers);
      else if (promisers != 0)
        play_ballot({number, first_of(promisers)}, promisers);
    }
    trial_.drop_messages();
    for (const InitialLog& log : typed_.initial_logs)
      if (log.is_down) trial_.act({.kind = ActionKind::crash, .a = log.server});
    if (trial_.moves().empty()) trial_.act({.kind = ActionKind::heal_all});  // A branch needs an action.
  }

  /// Returns whether every disk holds what was typed.
  [[nodiscard]] bool has_arrived() const {
    ServerSet empty = acceptors_;
    for (const InitialLog& log : typed_.initial_logs) {
      const World::Host* host = world().host(log.server);
      if (host == nullptr || log.is_down != (host->status == ServerStatus::down)) return false;
      if (!contains(acceptors_, log.server)) continue;
      const Durable<Command>& disk = world().disk_of(*host);
      if (log.term && disk.facts().promised.number != *log.term) return false;
      if (disk.facts().length > log.terms.size()) return false;
      for (uint32_t i = 0; i < log.terms.size(); ++i) {
        const bool is_recopied = has_log_ && log.terms[i] != 0 && log.accepted != 0;
        if (disk.accepted_in(i + 1).number != (is_recopied ? log.accepted : log.terms[i])) return false;
      }
      if (!has_log_ && !log.terms.empty() && disk.at(1)->text != ShortText(log.value)) return false;
      empty &= ~server_bit(log.server);
    }
    for (const ServerId id : servers_in(empty))
      if (world().host(id)->storage().facts().length != 0) return false;
    return true;
  }

  [[nodiscard]] const Moves& moves() const { return trial_.moves(); }

 private:
  [[nodiscard]] const World& world() const { return trial_.world(); }

  /// Delivers the message of this type on a link that has `older` such messages before it, or the newest.
  /// A server's messages to itself never reach the network.
  void deliver(std::string_view type, ServerId from, ServerId to, size_t older = kNewest) {
    uint64_t id = 0;
    for (const World::Flight* flight : world().flights()) {
      if (flight->info.from != from || flight->info.to != to ||
          type_of(world().protocol().label(flight->message)) != type)
        continue;
      id = flight->info.id;
      if (older-- == 0) break;
    }
    if (id != 0) trial_.act({.kind = ActionKind::deliver, .message_id = id});
  }

  void persist() {
    while (trial_.complete_writes()) continue;
  }

  /// Each timeout raises a candidate's ballot by one, starting from the highest that it has heard of.
  void campaign(ServerId leader, uint32_t number) {
    // A new leader would propose again what it was asked for in an earlier ballot.
    if (world().host(leader)->facts.waiting != 0) trial_.reboot(leader);
    if (previous_leader_ != leader) deliver("Heartbeat", previous_leader_, leader, 0);
    previous_leader_ = leader;
    trial_.drop_messages();
    const auto is_below = [&](uint32_t ballot) {
      return world().host(leader)->server->aims().stands.number < ballot &&
             trial_.moves().size() < TrialRun::kMaxMoves;
    };
    trial_.time_out(leader);
    if (is_below(number)) {
      trial_.act({.kind = ActionKind::isolate, .a = leader});
      while (is_below(number - 1)) trial_.time_out(leader);
      trial_.act({.kind = ActionKind::heal_all});
      persist();
      trial_.drop_messages();
      trial_.time_out(leader);
    }
    persist();
  }

  void play_ballot(PlannedBallot ballot, ServerSet promisers) {
    if (proposer_ != 0) ballot.leader = proposer_;
    const ServerId leader = ballot.leader;
    if (has_log_) {
      campaign(leader, ballot.number);
    } else {
      trial_.drop_messages();
      trial_.act({.kind = ActionKind::propose,
                  .a = leader,
                  .amount = ballot.number,
                  .text = ballot.proposals.empty() ? "new" : ballot.proposals[0].value});
    }
    for (const ServerId id : servers_in(ballot.quorum | promisers)) deliver("Prepare", leader, id);
    persist();
    for (const ServerId id : servers_in(ballot.quorum)) deliver("Promise", id, leader);

    delivered_ = {};
    const auto last = static_cast<uint32_t>(ballot.proposals.size());
    for (uint32_t index = ballot.first; index <= ballot.kept; ++index) {
      propose(ballot, index);
      replicate(ballot, index);
      if (index > ballot.decided) continue;
      persist();
      for (const ServerId id : servers_in(ballot.proposals[index - 1].accepters))
        deliver("Accepted", id, leader, 0);
    }
    for (const ServerId id : servers_in(ballot.informed)) deliver("Decide", leader, id);
    const uint32_t rest = std::max(ballot.first, ballot.kept + 1);
    if (has_log_ && rest <= last) {
      if (ballot.kept != 0) persist();
      for (uint32_t index = rest; index <= last; ++index) propose(ballot, index);
      trial_.reboot(leader);
    }
    for (uint32_t index = rest; index <= last; ++index) replicate(ballot, index);
    persist();
  }

  void propose(const PlannedBallot& ballot, uint32_t index) {
    if (index <= ballot.inherited) return;
    const std::string& value = ballot.proposals[index - 1].value;
    trial_.act({.kind = ActionKind::propose, .a = ballot.leader, .text = value.empty() ? "new" : value});
  }

  void replicate(const PlannedBallot& ballot, uint32_t index) {
    for (const ServerId id : servers_in(ballot.proposals[index - 1].accepters))
      deliver("Accept", ballot.leader, id, index - ballot.first - delivered_[id]++);
  }

  const WorldConfig& typed_;
  const bool has_log_;
  const ServerSet acceptors_;
  const ServerId proposer_;
  TrialRun trial_;
  ServerId previous_leader_ = 0;
  std::array<uint32_t, kMaxServers + 1> delivered_ = {};  ///< By server: the Accepts of the current ballot.
};

Result<ProofRun> play_plan(const Scenario& typed, const Protocol<Command>& protocol,
                           const ballots::Plan& plan, Scenario blank, ServerId proposer) {
  BallotPlayer player(typed.world, protocol, blank.world, proposer);
  player.play(plan.ballots);
  if (player.moves().size() >= TrialRun::kMaxMoves)
    return fail("the run is too long to show; use lower ballots or shorter logs");
  if (!player.has_arrived()) return fail("the planned run did not reach this state");
  return ProofRun{std::move(blank), player.moves()};
}

/// Lets the acceptors propose if they can, and otherwise one server that is no acceptor.
Result<ProofRun> play_single_value(const Scenario& typed, const Protocol<Command>& protocol,
                                   const ballots::Plan& plan) {
  Scenario blank = blank_scenario(typed, false);
  WorldConfig& world = blank.world;
  const ServerSet servers = set_of(world.servers), acceptors = servers & typed.world.roles.acceptors;
  bool needs_proposer = acceptors != servers;
  for (const PlannedBallot& ballot : plan.ballots) needs_proposer = needs_proposer || ballot.leader == 0;
  if (!needs_proposer)
    if (Result<ProofRun> run = play_plan(typed, protocol, plan, blank, 0)) return run;
  if (acceptors == servers) {
    if (world.servers.back() == kMaxServers)
      return fail(concat("the run needs a proposer besides the acceptors, but a cluster has at most ",
                         kMaxServers, " servers"));
    world.servers.push_back(world.servers.back() + 1);
  }
  world.roles.acceptors = acceptors;
  world.roles.proposers = set_of(world.servers) & ~acceptors;
  const ServerId proposer = first_of(world.roles.proposers);
  return play_plan(typed, protocol, plan, std::move(blank), proposer);
}

}  // namespace
}  // namespace paxoscope::slot_origin

namespace paxoscope {

Result<ProofRun> find_slot_origin(const Scenario& typed) {
  const Protocol<Command>* protocol = find_protocol(typed.protocols.at(0));
  PAXO_ASSERT(protocol != nullptr);
  const bool has_log = !protocol->info().supports.initial_acceptors;
  const ballots::Plan plan = has_log ? plan_initial_slots(typed.world) : plan_initial_acceptors(typed.world);
  if (plan.verdict.kind != LogVerdict::Kind::possible || plan.verdict.lacks_run)
    return fail("no run that reaches this state is known");
  if (!has_log) return slot_origin::play_single_value(typed, *protocol, plan);
  bool loses_writes = false;
  for (const ballots::PlannedBallot& ballot : plan.ballots)
    loses_writes = loses_writes || ballot.kept < ballot.proposals.size();
  return slot_origin::play_plan(typed, *protocol, plan, slot_origin::blank_scenario(typed, loses_writes), 0);
}

}  // namespace paxoscope
