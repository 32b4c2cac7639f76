#include "swarm/schedules.h"

#include <utility>

#include "base/rng.h"
#include "base/text.h"
#include "replica/protocol_kind.h"
#include "swarm/commit_schedule.h"
#include "swarm/leader_schedules.h"
#include "swarm/swarm_faults.h"
#include "swarm/view_attack.h"

namespace paxoscope {

namespace {

class SchedulePlayer {
 public:
  SchedulePlayer(ControlledNetwork& network, uint64_t draw)
      : network_(network), rng_(draw), all_(set_of(network.world().config().servers)) {}

  /// Proposers take turns. Each completes phase 1 with a bare quorum, usually one that avoids its
  /// predecessor, but its phase 2 reaches only some acceptors. The rest of phase 2 arrives in later rounds.
  void rival_proposers() {
    const ServerSet proposers = all_ & world().config().roles.proposers;
    const Mark start = network_.mark();
    const auto late_permille = static_cast<uint32_t>(rng_.below(3) * 200);
    MessageIds late;
    ServerSet quorum = 0;
    ServerSet previous = 0;
    for (int64_t rounds = rng_.between(2, 5); rounds > 0; --rounds) {
      // A member of the last quorum has seen the last ballot, so its own ballot will be higher.
      const ServerId proposer = pick(prefer(proposers, quorum & ~previous));
      quorum = bare_quorum(server_bit(proposer), rng_.chance_permille(750) ? previous : 0);
      previous = server_bit(proposer);
      const Mark phase_two = run_phase_one(proposer, quorum);
      network_.deliver(network_.in_flight(phase_two, previous, phase_two_receivers(proposer)));
      deliver_some(late, late_permille);
      for (const uint64_t id : network_.in_flight(phase_two, previous, all_)) late.push_back(id);
      network_.finish_writes();
    }
    deliver_some(late, 1000);
    network_.finish_writes();
    deliver_some(network_.in_flight(start, all_, all_), 1000);
  }

  /// A server restarts and receives once more the messages of its last recovery or leader change, although it
  /// has acknowledged a write since. A new leader then has to rely on that server's log.
  void replay_after_restart() {
    const ServerId victim = pick(all_);
    const Mark start = network_.mark();
    if (rng_.chance_permille(500))
      network_.restart(victim);
    else
      time_out(server_bit(pick(all_)));
    const MessageIds recorded = network_.exchange(start, all_, server_bit(victim));
    const ServerId old_leader = leader();
    const ServerSet writers = bare_quorum(server_bit(victim) | server_bit(old_leader), 0);
    write(old_leader, writers);
    network_.restart(victim);
    network_.deliver(recorded);
    network_.finish_writes();
    const ServerSet voters = bare_quorum(server_bit(victim), writers);
    const Mark election = network_.mark();
    time_out(voters);
    network_.exchange(election, voters);
  }

  /// Messages outlive their sender: a server times out and restarts before its messages arrive. Their
  /// receiver may do the same in turn. The last messages reach a minority that has missed a write.
  void orphan_messages() {
    ServerId sender = pick(all_);
    Mark sent = network_.mark();
    // In a larger cluster, one message is not enough to make its receiver act.
    const bool needs_quorum = count_of(all_) > 3 && rng_.chance_permille(500);
    if (needs_quorum) {
      const MessageIds orphans = orphan_quorum(sender);
      sent = network_.mark();
      network_.deliver(orphans);
    } else {
      time_out(server_bit(sender));
    }
    for (int64_t relays = needs_quorum ? 0 : rng_.between(0, 2); relays > 0; --relays) {
      const ServerId receiver = pick(all_ & ~server_bit(sender));
      const MessageIds orphans = outgoing(sent, sender, server_bit(receiver));
      restart_and_recover(sender, all_);
      sent = network_.mark();
      network_.deliver(orphans);
      sender = receiver;
    }
    const ServerId old_leader = leader();
    const ServerSet majority = bare_quorum(server_bit(sender) | server_bit(old_leader), 0);
    const ServerSet minority = all_ & ~majority;
    const MessageIds orphans = outgoing(sent, sender, minority);
    if (count_of(minority) > 1 && rng_.chance_permille(500))
      restart_with_helper(sender, pick(minority), majority);
    else
      restart_and_recover(sender, all_);
    write(old_leader, majority);
    const Mark election = network_.mark();
    if (rng_.chance_permille(700)) time_out(minority);
    network_.deliver(orphans);
    network_.exchange(election, minority);
  }

 private:
  using Mark = ControlledNetwork::Mark;
  using MessageIds = ControlledNetwork::MessageIds;

  const World& world() const { return network_.world(); }

  /// A random member of a set that is not empty.
  ServerId pick(ServerSet servers) {
    for (uint64_t skip = rng_.below(count_of(servers)); skip > 0; --skip) servers &= servers - 1;
    return first_of(servers);
  }

  /// The preferred members of `servers`, or all of them if none is preferred.
  static ServerSet prefer(ServerSet servers, ServerSet preferred) {
    return (servers & preferred) != 0 ? servers & preferred : servers;
  }

  /// Adds acceptors to `members` until they form a read quorum, using `avoided` only if the others run out.
  ServerSet bare_quorum(ServerSet members, ServerSet avoided) {
    const ServerSet acceptors = all_ & world().config().roles.acceptors;
    const uint32_t configured = world().config().read_quorum;
    const uint32_t size = configured != 0 ? configured : count_of(acceptors) / 2 + 1;
    while (count_of(members & acceptors) < size && (acceptors & ~members) != 0)
      members |= server_bit(pick(prefer(acceptors & ~members, ~avoided)));
    return members;
  }

  /// The running leader with the highest ballot, or a random server if nobody leads.
  ServerId leader() {
    const World::Host* best = nullptr;
    for (const World::Host& host : world().hosts())
      if (host.server && host.facts.leads && (best == nullptr || best->facts.leads < host.facts.leads))
        best = &host;
    return best != nullptr ? best->id : pick(all_);
  }

  void time_out(ServerSet servers) {
    for (const ServerId id : servers_in(servers))
      network_.perform(server_action(ActionKind::fire, id, "election"));
  }

  void propose(ServerId server) {
    network_.perform(server_action(ActionKind::propose, server, concat("p=", ++proposals_)));
  }

  /// Proposes a write that only `group` hears of.
  void write(ServerId server, ServerSet group) {
    const Mark start = network_.mark();
    propose(server);
    network_.exchange(start, group);
  }

  /// What `sender` has sent to `receivers`, including the messages that were waiting for its disk.
  MessageIds outgoing(Mark since, ServerId sender, ServerSet receivers) {
    network_.finish_writes();
    return network_.in_flight(since, server_bit(sender), receivers);
  }

  /// Delivers each message with the given probability, in random order.
  void deliver_some(MessageIds messages, uint32_t permille) {
    for (size_t i = messages.size(); i > 1; --i) std::swap(messages[i - 1], messages[rng_.below(i)]);
    std::erase_if(messages, [&](uint64_t) { return !rng_.chance_permille(permille); });
    network_.deliver(messages);
  }

  void restart_and_recover(ServerId server, ServerSet group) {
    const Mark start = network_.mark();
    network_.restart(server);
    network_.exchange(start, group);
  }

  /// Two overlapping recoveries: `helper` answers `server` and then restarts too, before `group` answers.
  void restart_with_helper(ServerId server, ServerId helper, ServerSet group) {
    const Mark start = network_.mark();
    restart_and_recover(server, server_bit(server) | server_bit(helper));
    restart_and_recover(helper, all_ & ~server_bit(server));
    network_.exchange(start, group);
  }

  /// The other members of a quorum around `receiver` time out and restart in turn, without `receiver` hearing
  /// of it. Returns what they sent to `receiver` before they restarted.
  MessageIds orphan_quorum(ServerId receiver) {
    const ServerSet others = all_ & ~server_bit(receiver);
    MessageIds orphans;
    for (ServerSet waiting = bare_quorum(server_bit(receiver), 0) & others; waiting != 0;) {
      const ServerId sender = pick(waiting);
      waiting &= ~server_bit(sender);
      const Mark start = network_.mark();
      time_out(server_bit(sender));
      for (const uint64_t id : outgoing(start, sender, server_bit(receiver))) orphans.push_back(id);
      if (waiting == 0) {
        restart_and_recover(sender, others);
      } else {
        const ServerId helper = pick(waiting);
        restart_with_helper(sender, helper, others & ~server_bit(helper));
      }
    }
    return orphans;
  }

  /// Starts a new ballot and delivers one round trip with `quorum`. An acceptor may restart before its
  /// promise is durable. Returns a mark that precedes the proposer's phase 2 messages.
  Mark run_phase_one(ServerId proposer, ServerSet quorum) {
    // A proposer that is still working on a request would only queue the new one.
    if (world().host(proposer)->facts.waiting != 0) network_.restart(proposer);
    const Mark start = network_.mark();
    propose(proposer);
    const MessageIds requests = outgoing(start, proposer, quorum);
    const Mark replies = network_.mark();
    network_.deliver(requests);
    const ServerSet others = quorum & ~server_bit(proposer);
    if (others != 0 && has_pending_write(others) && rng_.chance_permille(200)) network_.restart(pick(others));
    network_.finish_writes();
    const Mark phase_two = network_.mark();
    network_.deliver(network_.in_flight(replies, quorum, server_bit(proposer)));
    return phase_two;
  }

  bool has_pending_write(ServerSet servers) const {
    for (const ServerId id : servers_in(servers))
      if (world().host(id)->disk.next() != nullptr) return true;
    return false;
  }

  /// Nobody, the proposer alone, or a bare quorum.
  ServerSet phase_two_receivers(ServerId proposer) {
    const uint64_t choice = rng_.below(10);
    if (choice < 3) return 0;
    return choice < 7 ? server_bit(proposer) : bare_quorum(server_bit(proposer), 0);
  }

  ControlledNetwork& network_;
  Rng rng_;
  ServerSet all_;
  uint32_t proposals_ = 0;
};

}  // namespace

bool is_schedule(FaultKind kind) {
  return kind == FaultKind::rival_proposers || kind == FaultKind::replay_after_restart ||
         kind == FaultKind::orphan_messages || kind == FaultKind::restart_quorum ||
         kind == FaultKind::rotate_leaders || kind == FaultKind::attack_views;
}

uint32_t schedule_rehearsals(FaultKind kind, const World& world) {
  // With slow disks or many servers, an attack on views costs several times as much.
  if (kind == FaultKind::attack_views)
    return world.config().servers.size() <= 4 && world.config().disk.max_us == 0 ? 5 : 0;
  if (kind != FaultKind::rival_proposers) return 0;
  // Larger clusters cost more per schedule and are less likely to line up.
  return world.hosts().size() <= 3 ? 48 : 6;
}

void play_schedule(FaultKind kind, uint64_t draw, ControlledNetwork& network) {
  if (network.world().hosts().size() < 3) return;
  SchedulePlayer player(network, draw);
  // A cut link would lose the messages that the schedule is about to select.
  if (network.world().now_us() > 0) network.perform(server_action(ActionKind::heal_all, 0));
  if (network.world().kind().has_fixed_coordinator) return interleave_transaction(draw, network);
  if (kind == FaultKind::rival_proposers) player.rival_proposers();
  if (kind == FaultKind::replay_after_restart) player.replay_after_restart();
  if (kind == FaultKind::orphan_messages) player.orphan_messages();
  if (kind == FaultKind::restart_quorum) restart_quorum(draw, network);
  if (kind == FaultKind::rotate_leaders) rotate_leaders(draw, network);
  if (kind == FaultKind::attack_views) attack_views(draw, network);
}

}  // namespace paxoscope
