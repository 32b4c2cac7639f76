#include "swarm/leader_schedules.h"

#include <utility>

#include "base/rng.h"
#include "base/text.h"
#include "swarm/swarm_faults.h"

namespace paxoscope {

namespace {

// An election can take several timeouts: one to suspect the leader, and more to outbid it or to reach a
// view whose primary is among the voters.
constexpr int kMaxElectionTimeouts = 4;
constexpr int kMaxElectionHops = 8;
// Busy clients keep slow disks busy, so every wait for the disks is long. Without a limit, a schedule could
// use up the events of its whole case, which would then count as a runaway.
constexpr uint64_t kMaxScheduleEvents = 4'000;

class LeaderSchedule {
 public:
  LeaderSchedule(ControlledNetwork& network, uint64_t draw)
      : network_(network), rng_(draw), leader_(leader_among(set_of(world().config().servers))) {
    if (leader_ != 0) members_ = world().host(leader_)->storage().facts().members;
  }

  /// A schedule needs a leader to start from, and quorums that leave somebody out.
  bool is_possible() const { return count_of(members_) >= 3 && contains(members_, leader_); }

  void restart_quorum() {
    const ServerSet writers = quorum(server_bit(leader_), 0, world().config().write_quorum);
    const Mark write = network_.mark();
    propose(leader_);
    // After two hops, only the leader knows that the entry is committed.
    for (int64_t hops = rng_.between(1, 3); hops > 0; --hops) hop(write, writers);
    network_.finish_writes();

    const ServerId witness = pick(prefer(writers, ~server_bit(leader_)));
    const ServerSet voters = quorum(server_bit(witness), writers, world().config().read_quorum);
    const Mark restart = network_.mark();
    for (const ServerId id : servers_in(writers))
      if (id == witness || rng_.chance_permille(200)) network_.restart(id);
    if (rng_.chance_permille(300)) exchange(restart, voters);
    elect(pick(voters), voters, 0);
  }

  void rotate_leaders() {
    ServerId previous = 0;
    for (int64_t rounds = rng_.between(2, 4); rounds > 0 && leader_ != 0 && !is_spent(); --rounds) {
      append_at_minority();
      // The leader before last has the log that differs most from the present leader's.
      const bool returns = previous != 0 && rng_.chance_permille(750);
      const ServerId candidate = returns ? previous : pick(members_ & ~server_bit(leader_));
      const ServerSet chosen =
          server_bit(candidate) | (returns && rng_.chance_permille(400) ? server_bit(leader_) : 0);
      const ServerSet voters = quorum(chosen, server_bit(leader_), world().config().read_quorum);
      if (returns && rng_.chance_permille(800)) hear_from_everybody(candidate);
      const ServerId stalled = rng_.chance_permille(750) ? candidate : pick(voters);
      const ServerId elected =
          elect(candidate, voters, rng_.chance_permille(returns ? 850 : 150) ? stalled : 0);
      if (elected == leader_) return;
      previous = std::exchange(leader_, elected);
    }
  }

 private:
  using Mark = ControlledNetwork::Mark;

  const World& world() const { return network_.world(); }
  bool is_spent() const { return world().event() - first_event_ > kMaxScheduleEvents; }

  /// Returns a random member of a set that is not empty.
  ServerId pick(ServerSet servers) {
    for (uint64_t skip = rng_.below(count_of(servers)); skip > 0; --skip) servers &= servers - 1;
    return first_of(servers);
  }

  static ServerSet prefer(ServerSet servers, ServerSet preferred) {
    return (servers & preferred) != 0 ? servers & preferred : servers;
  }

  /// Adds members to `group` until it has `size` of them (0: a majority), using `avoided` only if the others
  /// run out.
  ServerSet quorum(ServerSet group, ServerSet avoided, uint32_t size) {
    if (size == 0) size = majority_of(members_);
    while (count_of(group) < size && (members_ & ~group) != 0)
      group |= server_bit(pick(prefer(members_ & ~group, ~avoided)));
    return group;
  }

  /// Returns the server of `group` that leads with the highest ballot, if that is above `floor`; otherwise 0.
  ServerId leader_among(ServerSet group, const Epoch& floor = {}) const {
    const World::Host* best = nullptr;
    for (const World::Host& host : world().hosts()) {
      if (!contains(group, host.id) || !host.server || !host.facts.leads ||
          (floor && host.facts.leads <= floor))
        continue;
      if (best == nullptr || best->facts.leads < host.facts.leads) best = &host;
    }
    return best != nullptr ? best->id : 0;
  }

  void propose(ServerId server) {
    network_.perform(server_action(ActionKind::propose, server, concat("p=", ++proposals_)));
  }

  /// Waits for the disks, and delivers what `group` has sent within itself. Returns false if that is nothing.
  bool hop(Mark since, ServerSet group) {
    if (is_spent()) return false;
    network_.finish_writes();
    const ControlledNetwork::MessageIds messages = network_.in_flight(since, group, group);
    network_.deliver(messages);
    return !messages.empty();
  }

  void exchange(Mark since, ServerSet group) {
    for (int hops = 0; hops < kMaxElectionHops && hop(since, group);) ++hops;
  }

  void append_at_minority() {
    const auto size = static_cast<uint32_t>(rng_.between(1, majority_of(members_) - 1));
    const ServerSet minority = quorum(server_bit(leader_), 0, size);
    const Mark start = network_.mark();
    for (int64_t entries = rng_.between(1, 3); entries > 0; --entries) propose(leader_);
    exchange(start, minority);
  }

  /// One round trip tells a deposed leader of its successor, but is too short to repair its log.
  void hear_from_everybody(ServerId server) {
    const Mark start = network_.mark();
    network_.perform(server_action(ActionKind::fire, server, "election"));
    for (int hops = 0; hops < 2; ++hops) hop(start, members_);
  }

  /// Fires `candidate`'s election timeout until one of `voters` takes over, and returns that server, or 0.
  /// The disk of `stalled` (0: none) stops at a random step of the takeover, and resumes only after the new
  /// leader has tried to commit a write.
  ServerId elect(ServerId candidate, ServerSet voters, ServerId stalled) {
    const Epoch old_ballot = world().host(leader_)->facts.leads;
    const Epoch old_promise = world().host(candidate)->facts.promised;
    // Nobody suspects a leader that still answers, so it can join the voters only once the takeover has
    // begun.
    const ServerSet suspects = contains(voters, leader_) ? members_ & ~server_bit(leader_) : voters;
    const Mark start = network_.mark();
    int64_t hops_before_stall = rng_.between(0, 2);
    bool is_full = false;
    for (int timeouts = 0; timeouts < kMaxElectionTimeouts && leader_among(voters, old_ballot) == 0;
         ++timeouts) {
      network_.perform(server_action(ActionKind::fire, candidate, "election"));
      for (int hops = 0; hops < kMaxElectionHops; ++hops) {
        const bool has_begun = world().host(candidate)->facts.promised != old_promise;
        if (stalled != 0 && has_begun && hops_before_stall-- == 0) {
          network_.finish_writes();
          is_full = network_.perform(disk_action(stalled, DiskState::full));
        }
        if (!hop(start, has_begun ? voters : suspects)) break;
      }
    }
    if (is_full) {
      propose(candidate);
      exchange(start, voters);
      network_.perform(disk_action(stalled, DiskState::ok));
    }
    exchange(start, voters);
    return leader_among(voters, old_ballot);
  }

  ControlledNetwork& network_;
  Rng rng_;
  ServerId leader_;
  uint64_t first_event_ = world().event();
  ServerSet members_ = 0;
  uint32_t proposals_ = 0;
};

}  // namespace

void restart_quorum(uint64_t draw, ControlledNetwork& network) {
  LeaderSchedule schedule(network, draw);
  if (schedule.is_possible()) schedule.restart_quorum();
}

void rotate_leaders(uint64_t draw, ControlledNetwork& network) {
  LeaderSchedule schedule(network, draw);
  if (schedule.is_possible()) schedule.rotate_leaders();
}

}  // namespace paxoscope
