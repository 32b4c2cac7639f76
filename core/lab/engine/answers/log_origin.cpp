// Plays the terms that the leader search has found on the real replicas, starting from empty servers.
#include <algorithm>
#include <utility>

#include "base/text.h"
#include "engine/answers/holdings.h"
#include "engine/answers/origins.h"
#include "feasibility/leader_search.h"
#include "protocols.h"
#include "world/initial_logs.h"

namespace paxoscope {
namespace log_origin {
namespace {

using leader_search::History;
using leader_search::length_of;
using leader_search::Term;

/// A step that fails leaves the later ones without effect, so only the final state is checked.
class Director {
 public:
  Director(const History& history, World world) : history_(history), trial_(std::move(world)) {}

  TrialRun& play() {
    ServerId previous = 0;
    for (auto term = history_.terms.begin(); term != history_.terms.end(); ++term) {
      if (term->leader == 0) continue;
      // A crash ends the previous leader's term, and keeps it from proposing its lost entries again.
      if (previous != 0) trial_.reboot(previous);
      previous = term->leader;
      const auto next =
          std::find_if(term + 1, history_.terms.end(), [](const Term& later) { return later.leader != 0; });
      elect(*term, next == history_.terms.end() ? 0 : next->leader);
      if (term->has_leader) replicate(*term);
    }
    trial_.drop_messages();
    return trial_;
  }

 private:
  [[nodiscard]] const Durable<Command>& storage(ServerId id) const {
    return trial_.world().host(id)->storage();
  }

  /// Delivers or drops the oldest message on a link. Returns false if there is none.
  bool act_on_link(ActionKind kind, ServerId from, ServerId to) {
    for (const World::Flight* flight : trial_.world().flights())
      if (flight->info.from == from && flight->info.to == to)
        return trial_.act({.kind = kind, .message_id = flight->info.id});
    return false;
  }

  /// Delivers messages from `sender` until each of `listeners` has entered its term.
  void announce(ServerId sender, ServerSet listeners) {
    for (const ServerId id : servers_in(listeners))
      while (trial_.term_of(id) < trial_.term_of(sender) && act_on_link(ActionKind::deliver, sender, id))
        continue;
  }

  /// Times `candidate` out until it stands in term `number`. Only its last requests stay in flight.
  void stand(ServerId candidate, uint32_t number) {
    constexpr size_t kMaxStaleMessages = 32;
    const World& world = trial_.world();
    const bool by_heartbeats = world.traits().has_ballot_election;
    const uint32_t needed =
        std::max({majority_of(history_.voters), world.config().read_quorum, world.config().write_quorum});
    ServerSet heard = server_bit(candidate);
    for (const ServerId id : servers_in(history_.voters))
      if (count_of(heard) < needed) heard |= server_bit(id);
    while (trial_.term_of(candidate) < number && trial_.moves().size() < TrialRun::kMaxMoves) {
      const uint64_t before = trial_.term_of(candidate);
      if (history_.by_votes && trial_.leads(candidate)) trial_.reboot(candidate);  // It is the only voter.
      if (by_heartbeats || before + 1 == number || world.flight_count() > kMaxStaleMessages)
        trial_.drop_messages();
      trial_.time_out(candidate);
      if (!by_heartbeats) continue;
      // Ballot leader election raises a ballot after a round that reaches a quorum but no leader. A server
      // that has elected itself misses a leader only after a restart.
      if (trial_.term_of(candidate) == before)
        trial_.exchange(server_bit(candidate), heard, [] { return false; });
      else if (trial_.term_of(candidate) < number)
        trial_.reboot(candidate);
    }
  }

  /// Brings every server that takes part into the term. `successor`, who starts the next term, hears of this
  /// one too, which saves it timeouts.
  void elect(const Term& term, ServerId successor) {
    for (const ServerId rival : servers_in(term.candidates & ~server_bit(term.leader))) {
      stand(rival, term.number);
      for (const ServerId id : servers_in(term.final_for))
        if (history_.servers[id].vote == rival) announce(rival, server_bit(id));
    }
    stand(term.leader, term.number);
    for (const ServerId id : servers_in(term.abstainers)) {
      act_on_link(ActionKind::drop, term.leader, id);
      if (term.has_leader) continue;
      trial_.time_out(id);
      act_on_link(ActionKind::deliver, id, term.leader);
    }
    if (term.has_leader) trial_.exchange(term.quorum, term.quorum, [&] { return trial_.leads(term.leader); });
    announce(term.leader, term.final_for | server_bit(successor));
  }

  /// Lets the leader append its entries one by one. A follower hears from it only while the leader's log is
  /// no longer than the one that the follower is to get.
  void replicate(const Term& term) {
    const ServerId leader = term.leader;
    const uint32_t first = length_of(term.base);
    for (uint32_t length = first; length <= term.length; ++length) {
      if (length > first) {
        trial_.act({.kind = ActionKind::propose, .a = leader, .text = concat("e", ++proposals_)});
        while (act_on_link(ActionKind::deliver, leader, leader)) continue;
      }
      for (const ServerId id : servers_in(history_.members & ~server_bit(leader))) {
        const uint32_t wanted = length_of(term.received[id]), last = std::max(wanted, first);
        // Where logs go by votes, one request carries all the entries that a follower lacks.
        if (term.received[id] == 0 || length > last || (history_.by_votes && length < last)) continue;
        const uint32_t index = std::min(wanted, length);
        trial_.insist(leader, server_bit(id), [&] {
          return storage(id).identity(index) == storage(leader).identity(index) &&
                 (history_.by_votes || storage(id).accepted().ballot.number == term.number);
        });
        while (act_on_link(ActionKind::deliver, id, leader)) continue;
      }
      trial_.drop_messages();
    }
  }

  const History& history_;
  TrialRun trial_;
  uint32_t proposals_ = 0;
};

/// Returns the typed cluster without stored state, faults, clients or optimizations.
Scenario empty_cluster(const Scenario& typed, const Protocol<Command>& protocol, const History& history) {
  constexpr TimeUs kDurationUs = 10'000'000;  // The moves take no time, so this is for playing on.
  Scenario scenario;
  scenario.id = typed.id;
  scenario.title = typed.title;
  scenario.protocols = {protocol.info().id};
  scenario.duration_us = kDurationUs;
  WorldConfig& world = scenario.world;
  world.servers = typed.world.servers;
  world.members = typed.world.members;
  world.read_quorum = typed.world.read_quorum;
  world.write_quorum = typed.world.write_quorum;
  world.textbook = true;
  for (const ServerId id : servers_in(history.members & ~history.voters))
    world.server_settings.push_back({.id = id, .learner = true});
  for (const InitialLog& log : typed.world.initial_logs)
    world.initial_logs.push_back({.server = log.server, .name = log.name});
  for (const Term& term : history.terms) {
    // Otherwise every server would start as a candidate.
    if (protocol.info().traits.has_ballot_election && world.first_leader == 0)
      world.first_leader = term.leader;
    for (const leader_search::LogEnd log : term.received)
      if (log != 0 && length_of(log) < length_of(term.base)) world.message_entries = 1;
  }
  return scenario;
}

bool has_typed_state(const World& world, const WorldConfig& typed, const History& history) {
  const Holdings reader{.rule = history.by_votes ? RecoveryRule::by_votes : RecoveryRule::whole_log};
  for (const ServerId id : servers_in(history.members)) {
    const ServerLog log = reader.read(world, id);
    const leader_search::Server& server = history.servers[id];
    const Term& last = history.terms[server.last];
    const uint32_t rank = history.terms[leader_search::position_of(server.end)].number;
    if (log.rank.length != length_of(server.end) ||
        log.rank.epoch.number != std::max<uint32_t>(rank, history.rotates) ||
        (contains(last.final_for, id) && log.promised.number != last.number) ||
        server.vote.value_or(log.promised.owner) != log.promised.owner)
      return false;
    for (const InitialLog& wanted : typed.initial_logs)
      for (size_t i = 0; wanted.server == id && i < wanted.terms.size(); ++i)
        if (log.at(i + 1).term != wanted.terms[i]) return false;
  }
  return true;
}

}  // namespace
}  // namespace log_origin

Result<ProofRun> find_log_origin(const Scenario& typed) {
  PAXO_ASSERT(!typed.protocols.empty());
  // A variant's extensions only rule out some elections, and would need time to pass.
  const std::string& id = typed.protocols.front();
  const Protocol<Command>* protocol = find_protocol(id.substr(0, id.find('-')));
  PAXO_ASSERT(protocol != nullptr);
  leader_search::History history;
  const LogVerdict verdict = judge_whole_logs(typed.world, protocol->info(), history);
  if (verdict.kind != LogVerdict::Kind::possible || verdict.lacks_run)
    return fail("no run is known that produces these logs");
  Scenario scenario = log_origin::empty_cluster(typed, *protocol, history);
  log_origin::Director director(history, World(*protocol, scenario.world, {}, 1));
  TrialRun& trial = director.play();
  for (const InitialLog& log : typed.world.initial_logs)
    if (log.is_down) trial.act({.kind = ActionKind::crash, .a = log.server});
  if (trial.moves().empty()) trial.act({.kind = ActionKind::heal_all});  // A branch starts with an action.
  if (trial.moves().size() >= TrialRun::kMaxMoves)
    return fail(concat("the run would take more than ", TrialRun::kMaxMoves,
                       " steps; type shorter logs or lower ", protocol->info().words.epoch, "s"));
  if (!log_origin::has_typed_state(trial.world(), typed.world, history))
    return fail("the simulated servers did not reach these logs");
  return ProofRun{std::move(scenario), trial.moves()};
}

}  // namespace paxoscope
