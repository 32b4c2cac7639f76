#include "analysis/story/standing_text.h"

#include <algorithm>

#include "analysis/facts/simulated_facts.h"
#include "analysis/story/claim_kinds.h"
#include "engine/run/properties/trial_pace.h"

namespace paxoscope {
namespace {

/// Returns the servers whose links would do for a quorum of a configuration that is still in force.
ServerSet connected_servers(const Connectivity& network) {
  return (network.quorum_connected() & ~network.outdated()) | network.potential_leaders();
}

bool has_active_client(const World& world) {
  return std::any_of(world.clients().begin(), world.clients().end(), [](const World::Client& client) {
    return !client.gone &&
           (client.waiting() || client.config.operations == 0 || client.number < client.config.operations);
  });
}

class StandingWriter {
 public:
  StandingWriter(const ClusterFacts& facts, const ClusterStanding& standing)
      : facts_(facts), world_(*facts.world()), standing_(standing), network_(standing.network) {}

  Sentences take() { return std::move(said_); }

  /// Says why no server can decide anything. Returns false, and says nothing, if one reaches a quorum.
  bool missing_quorum() {
    using namespace claims;
    const ServerSet running = network_.running() & standing_.members, voters = running & ~standing_.joining;
    const ServerId informed = standing_.informed;
    if (network_.running() == 0 || informed == 0) {
      said_.say(network_.running() == 0 ? kNobodyRuns : kMembersUnknown);
      return true;
    }
    if (standing_.leader != 0) return false;
    if (running == 0) {
      said_.say(kNoMemberRuns, {informed});
      return true;
    }
    if (!standing_.has_running_quorum) {
      said_.say(voters == 0                     ? kNoVoterRuns
                : voters != running             ? kOnlyVoters
                : running != network_.running() ? kOnlyMembersRunning
                                                : kOnlyRunning,
                {.server = informed, .servers = voters});
    } else if (connected_servers(network_) == 0) {
      uint32_t largest = 0;
      bool is_symmetric = true;
      for (const ServerId id : servers_in(running)) {
        largest = std::max(largest, count_of(network_.peers_of(id) & standing_.members));
        is_symmetric = is_symmetric && network_.heard_by(id) == network_.peers_of(id);
      }
      said_.say(largest == 1 ? (is_symmetric ? kNoneReached : kNoneLinked)
                             : (is_symmetric ? kFewReached : kFewLinked),
                {.server = informed, .count = largest});
    } else {
      return false;
    }
    said_.add(quorum_size(facts_, informed, QuorumUse::electing), Join::and_clause);
    return true;
  }

  void leader_reach(ServerId leader) {
    using namespace claims;
    const Configuration known = facts_.newest_configuration(leader);
    const ServerSet others = network_.running() & (known.members | known.outgoing) & ~server_bit(leader),
                    peers = network_.peers_of(leader) & others;
    const Epoch epoch = facts_.server(leader).facts.leads;
    ServerSet listeners = 0, ahead = 0;
    for (const ServerId id : servers_in(others)) {
      if (!contains(peers, id) && contains(network_.heard_by(id), leader)) listeners |= server_bit(id);
      if (contains(peers, id) && supersedes(facts_.server(id).facts.promised, epoch)) ahead |= server_bit(id);
    }
    const bool has_quorum = leader == standing_.leader || network_.reaches_quorum(leader);
    said_.say(has_quorum ? kKeepsQuorum : kLosesQuorum, {leader})
        .add(Join::space,
             peers == 0   ? (listeners != 0 ? kExchangesWithNobody : kReachesNobody)
             : has_quorum ? (listeners != 0 ? kExchanges : kReaches)
                          : (listeners != 0 ? kExchangesOnly : kReachesOnly),
             {.server = leader, .servers = peers})
        .add(quorum_size(facts_, leader, QuorumUse::accepting), Join::and_clause);
    if (listeners != 0) said_.say(kRepliesLost, {.server = leader, .servers = listeners});
    if (!has_quorum || leader == standing_.leader) return;
    if (const ServerSet full = standing_.full & network_.peers_of(leader))
      said_.add(Join::but_sentence, kDiskFull, {.servers = full});
    if (ahead != 0) said_.add(Join::but_sentence, kInHigherEpoch, {.servers = ahead, .epoch = epoch});
  }

  void at_rest(const Phrases& phrases, const Milestone& rest, const char* stall_rule) {
    using namespace claims;
    const bool lacks_quorum = missing_quorum(), is_passing = rest.rest() == Rest::leaders_repeat;
    if (is_passing) {
      said_ = {};
      said_.say(count_of(rest.servers) > 1 ? kNoLeaderLasts : kKeepsComingBack, {.servers = rest.servers});
    } else if (standing_.leader != 0) {
      said_.say(kLeads, {standing_.leader});
      if (standing_.followers != 0)
        said_.add(Join::and_clause, kFollowIt, {.server = standing_.leader, .servers = standing_.followers});
    } else if (!lacks_quorum) {
      const ServerSet connected = connected_servers(network_);
      const bool is_flexible =
          quorum_size(facts_, first_of(connected), QuorumUse::accepting).claims().front().kind ==
          &kAcceptingSize;
      said_.say(kNoLeaderDecides)
          .add(Join::although, is_flexible ? kLinksAllowQuorum : kLinksAllowMajority, {.servers = connected});
      say_of(network_.outdated() & standing_.members & ~standing_.joining, kMissedChange);
    }
    if (!is_passing) old_leaders(phrases);
    if (rest.rest() == Rest::elections_repeat) say_of(rest.servers, kElectionsFail);
    said_.quote(kStallRule, stall_rule);
    if (const TrialPace pace = trial_pace(world_); pace.is_unreliable())
      said_.say(pace.loses ? kLossyNetwork : kFlappingLink);
    say_of(standing_.failed, kFailedAssertion);
    if (!lacks_quorum) absentees(is_passing);
    waiting_entries();
    unknown_decisions();
    membership();
    clients();
  }

 private:
  void say_of(ServerSet servers, const ClaimKind& kind, ServerId server = 0) {
    if (servers != 0) said_.say(kind, {.server = server, .servers = servers});
  }

  void old_leaders(const Phrases& phrases) {
    const ServerSet servers = standing_.old_leaders;
    if (servers == 0) return;
    said_.say(claims::kBelieveTheyLead, {.servers = servers})
        .add(Join::but, claims::kDecideNothing, {.servers = servers});
    if (standing_.leader == 0) return;
    said_.add(Join::colon, claims::kNotToldOfEpoch,
              {.servers = servers, .epoch = facts_.server(standing_.leader).facts.leads});
    if ((network_.peers_of(first_of(servers)) & standing_.followers) != 0)
      said_.quote(claims::kRule, phrases.old_leader_rule);
  }

  [[nodiscard]] bool has_only_earlier_entries(ServerId leader) const {
    const ServerFacts server = facts_.server(leader);
    return server.disk.last && server.disk.last.number < server.facts.leads.number;
  }

  /// A leader that has committed nothing yet may not know how far an earlier one has come.
  void unknown_decisions() {
    const ServerFacts leader = facts_.server(standing_.leader);
    if (standing_.leader == 0 || !has_only_earlier_entries(standing_.leader)) return;
    LogIndex decided = 0;
    for (const ServerId id : servers_in(network_.running()))
      decided = std::max(decided, facts_.server(id).facts.decided);
    if (decided > leader.facts.decided)
      said_.say(claims::kWillLearn, {.server = leader.id, .index = decided});
  }

  /// Says which members are not with the leader, and why.
  void absentees(bool is_passing) {
    const ServerId leader = standing_.leader;
    ServerSet absent = standing_.members & ~standing_.followers & ~server_bit(leader);
    if (leader == 0) absent &= standing_.down | standing_.paused | standing_.full;
    said_.add(why_unreached(world_, leader != 0 ? leader : first_of(standing_.full), absent));
    say_of(standing_.full & (standing_.followers | server_bit(leader)), claims::kDiskFull);
    absent &= ~standing_.joining & ~standing_.old_leaders & ~standing_.failed;
    if (!is_passing) say_of(absent, claims::kDoNotFollow, leader);
  }

  void why_waiting(const WaitingEntry& entry) {
    using namespace claims;
    const ServerId leader = standing_.leader;
    const auto say = [&](const ClaimKind& kind, ServerId server, Join join = Join::sentence) {
      said_
          .add(join, kind,
               {.server = server, .servers = entry.holders, .index = entry.index, .count = entry.decided_at})
          .about(entry.name);
    };
    if (entry.is_decided) return say(kDecidedUnnoticed, entry.proposer);
    if (entry.holders == 0) return say(kWaitsOutsideLogs, entry.proposer);
    if (entry.decided_at != 0 && entry.decided_at != entry.index) return say(kOldCopy, 0);
    if (entry.is_displaced) return say(kDisplaced, 0);
    if (entry.decided_at != 0) {
      say(kDecisionForgotten, 0);
      if (leader != 0 && has_only_earlier_entries(leader)) say(kWillLearnAgain, leader);
      return;
    }
    if (leader != 0 && contains(entry.holders, leader))
      return say(has_only_earlier_entries(leader) ? kFromEarlierEpoch : kUndecided, leader);
    say(count_of(entry.holders) == 1 ? kWaitsInLog : kWaitsInLogs, 0);
    if (leader == 0) return;
    say(kLeaderLacksIt, leader, Join::but);
    if ((entry.holders & standing_.followers) != 0)
      said_.quote(kRule, "A follower keeps such an entry until the leader sends one that conflicts with it.");
  }

  void waiting_entries() {
    constexpr size_t kMaxExplained = 2, kMaxNamed = 10;
    std::vector<const WaitingEntry*> others;
    for (size_t i = 0; i < standing_.waiting.size(); ++i) {
      const WaitingEntry& entry = standing_.waiting[i];
      if (i < kMaxExplained)
        why_waiting(entry);
      else if (entry.decided_at == 0 || entry.is_decided)
        others.push_back(&entry);
    }
    const size_t named = std::min(others.size(), kMaxNamed), items = named + (others.size() > named ? 1 : 0);
    for (size_t i = 0; i < named; ++i)
      said_.add(list_join(i, items, Join::sentence), i == 0 ? claims::kAlsoWaiting : claims::kWaitingToo)
          .about(others[i]->name);
    if (items > named) said_.add(Join::and_item, claims::kMoreWaiting, {.count = others.size() - named});
  }

  void membership() {
    using namespace claims;
    const bool has_entry =
        std::any_of(standing_.waiting.begin(), standing_.waiting.end(),
                    [](const WaitingEntry& one) { return one.name.kind == EntryName::Kind::change; });
    for (const ServerId id : servers_in(has_entry ? 0 : network_.running() | standing_.paused)) {
      const ServerSet wanted = facts_.server(id).aims.wants;
      say_of(wanted, kChangeWaits, id);
      if (wanted != 0) break;
    }
    say_of(standing_.joining, world_.traits().keeps_disks ? kCannotVoteYet : kAwaitRecovery);
    say_of(standing_.removed, kRemoved);
    const ServerSet unaware = unaware_of_removal(facts_, standing_);
    say_of(standing_.outsiders & ~unaware, kNotInConfiguration, standing_.leader);
    if (unaware != 0)
      said_.say(kRemoved, {.servers = unaware})
          .add(Join::but, kUnawareOfRemoval, {.servers = unaware})
          .say(kShouldBeStopped, {.servers = unaware});
  }

  void clients() {
    if (!has_active_client(world_)) return;
    for (const World::Client& client : world_.clients()) {
      if (!client.waiting() || client.open.front().command.attempt == 0 || standing_.leader == 0) continue;
      const Command& command = client.open.front().command;
      said_.say(claims::kStillWaits, {.count = command.client}).about(name_of_command(command));
      return;
    }
    said_.say(standing_.leader != 0 ? claims::kClientsContinue : claims::kClientsUnanswered);
  }

  const ClusterFacts& facts_;
  const World& world_;
  const ClusterStanding& standing_;
  const Connectivity& network_;
  Sentences said_;
};

}  // namespace

Sentences quorum_size(const ClusterFacts& facts, ServerId id, QuorumUse use) {
  using namespace claims;
  const Configuration newest = facts.newest_configuration(id);
  const QuorumSizes sizes = facts.quorums(id, newest.id, newest.members);
  const uint32_t count = use == QuorumUse::electing ? sizes.read : sizes.write;
  Sentences said;
  said.say(newest.outgoing != 0                   ? kJointQuorum
           : count == majority_of(newest.members) ? kMajoritySize
           : use == QuorumUse::electing           ? kElectingSize
                                                  : kAcceptingSize,
           {.server = id, .servers = newest.members, .others = newest.outgoing, .count = count});
  return said;
}

Sentences why_unreached(const World& world, ServerId from, ServerSet& servers) {
  using namespace claims;
  const auto obstacle_of = [&](const World::Host& host) -> const ClaimKind* {
    if (host.status != ServerStatus::up) return host.status == ServerStatus::down ? &kDown : &kPaused;
    const bool is_heard = host.id == from || link_works(world, host.id, from, Flapping::as_now);
    if (host.id != from && !link_works(world, from, host.id, Flapping::as_now))
      return is_heard ? &kLinksCutOneWay : &kLinksCut;
    if (!is_heard) return &kCannotHear;
    return host.disk.state() == DiskState::full ? &kDiskFull : nullptr;
  };
  Sentences said;
  for (const ClaimKind* kind : {&kDown, &kPaused, &kLinksCut, &kLinksCutOneWay, &kCannotHear, &kDiskFull}) {
    ServerSet found = 0;
    for (const ServerId id : servers_in(servers))
      if (world.host(id) != nullptr && obstacle_of(*world.host(id)) == kind) found |= server_bit(id);
    if (found != 0) said.say(*kind, {.server = from, .servers = found});
    servers &= ~found;
  }
  return said;
}

ServerSet unaware_of_removal(const ClusterFacts& facts, const ClusterStanding& standing) {
  const std::optional<SettledConfiguration> settled = settled_configuration(*facts.world());
  if (!settled) return 0;
  const Configuration& newest = settled->configuration;
  ServerSet unaware = 0;
  for (const ServerId id : servers_in(standing.network.outdated() & ~standing.members & ~standing.removed &
                                      ~(newest.members | newest.outgoing | newest.learners)))
    if (const Configuration own = facts.newest_configuration(id); contains(own.members | own.outgoing, id))
      unaware |= server_bit(id);
  return unaware;
}

Sentences describe_fault(const ClusterFacts& facts, ServerId leader, ServerSet stopped) {
  const ClusterStanding standing(facts);
  StandingWriter writer(facts, standing);
  if (writer.missing_quorum() || leader == 0) return writer.take();
  if (contains(stopped, leader)) return Sentences().say(claims::kWasLeader, {leader});
  if (standing.network.is_running(leader)) writer.leader_reach(leader);
  return writer.take();
}

bool needs_stall_rule(const ClusterStanding& standing, const Milestone& rest) {
  return rest.rest() == Rest::leaders_repeat ||
         (rest.rest() != Rest::run_ends && standing.leader == 0 && standing.has_running_quorum &&
          connected_servers(standing.network) != 0);
}

Sentences rest_headline(const Story& story, const World& world, const Milestone& rest) {
  using namespace claims;
  const bool resends = story.account().finder().last_sending_event() > rest.event;
  return Sentences().say(rest.rest() == Rest::run_ends       ? kLimitReached
                         : rest.rest() != Rest::settled      ? kRepeats
                         : trial_pace(world).is_unreliable() ? kNothingNewForLong
                         : has_active_client(world)          ? kNothingNew
                         : resends                           ? kOnlyResends
                                                             : kNothingMore);
}

Sentences describe_rest(const Phrases& phrases, const ClusterFacts& facts, const ClusterStanding& standing,
                        const Milestone& rest, const char* stall_rule) {
  StandingWriter writer(facts, standing);
  writer.at_rest(phrases, rest, stall_rule);
  return writer.take();
}

}  // namespace paxoscope
