// The liveness phase of a case: faults stop, and the servers must get on.
#include <algorithm>

#include "base/text.h"
#include "replica/configurations.h"
#include "swarm/availability_drills.h"
#include "swarm/swarm_play.h"
#include "view/describe_text.h"
#include "world/optimizations.h"
#include "world/placement.h"

namespace paxoscope {

namespace {

/// The newest one that this log knows to be committed; id 0: none.
Configuration committed_configuration(const Durable<Command>& log) {
  std::vector<Configuration> known;
  log.configurations(known);
  Configuration newest = {};
  for (const Configuration& one : known)
    if (one.committed) newest = one;
  return newest;
}

}  // namespace

void SwarmPlay::end_faults() {
  later_.clear();
  traps_.clear();
  result_.calm_us = world_.now_us();
}

void SwarmPlay::calm() {
  end_faults();
  const WorldConfig& config = world_.config();
  for (const auto& host : world_.hosts())
    if (host.disk.state() != DiskState::ok) perform(disk_action(host.id, DiskState::ok));
  for (const auto& a : world_.hosts())
    for (const auto& b : world_.hosts()) {
      if (a.id == b.id) continue;
      const auto& link = world_.link(a.id, b.id);
      if (link.loss_permille != 0) perform(link_action(ActionKind::set_loss, a.id, b.id, true, 0));
      if (link.latency.max_us > config.latency.max_us)
        perform(link_action(ActionKind::set_latency, a.id, b.id, true, config.latency.max_us));
    }
}

TimeUs SwarmPlay::lengthened_timeout_us() const {
  const TimeUs configured_us = 2 * longest_election_timeout_us(world_.config());
  TimeUs longest_us = 0;
  for (const Host& host : world_.hosts()) {
    if (!host.server) continue;
    ServerView view;
    host.server->describe({1, 0}, view);
    for (const TimerView& timer : view.timers)
      if (timer.kind == TimerKind::election && timer.period_us > configured_us) longest_us = std::max(longest_us, timer.period_us);
  }
  return longest_us;
}

TimeUs SwarmPlay::stepwise_repair_us() const {
  const WorldConfig& config = world_.config();
  const ProtocolInfo& protocol = world_.protocol().info();
  const bool steps_back = runs_without(config, protocol, optimization_id::kRejectionHint);
  const bool steps_forward = config.message_entries != 0 && runs_without(config, protocol, optimization_id::kPipelining);
  if (!steps_back && !steps_forward) return 0;
  LogIndex longest = 0, least_decided = UINT64_MAX;
  for (const Host& host : world_.hosts()) {
    longest = std::max(longest, host.storage().facts().length);
    least_decided = std::min(least_decided, host.storage().facts().decided);
  }
  const TimeUs round_trip_us = 2 * config.latency.max_us + longest_write_us(config);
  const TimeUs one_way_us = static_cast<TimeUs>(longest - std::min(longest, least_decided)) * round_trip_us;
  // Meanwhile the log grows at up to half of the rate at which it is sent (pace_clients()), which doubles the time.
  return steps_forward ? 2 * one_way_us * (steps_back ? 2 : 1) : one_way_us;
}

void SwarmPlay::write_at_new_leaders() {
  if (!runs_without(world_.config(), world_.protocol().info(), optimization_id::kNoOp)) return;
  for (const Host& host : world_.hosts()) {
    if (host.status != ServerStatus::up || !host.facts.leads) continue;
    const uint64_t term = host.facts.leads.number;
    if (host.storage().facts().last.number != term && terms_written_to_.insert(term).second) propose_at(server_bit(host.id));
  }
}

bool SwarmPlay::wait(TimeUs bound_us, const std::function<bool()>& holds) {
  const TimeUs end = world_.now_us() + bound_us;
  const TimeUs slice = world_.config().election_timeout_us / 4 + 1;
  while (!result_.failure && world_.now_us() < end) {
    run_until(world_.now_us() + slice < end ? world_.now_us() + slice : end);
    start_wanted();
    write_at_new_leaders();
    if (holds()) return true;
  }
  return result_.failure.has_value();
}

uint32_t SwarmPlay::propose_at(ServerSet servers) {
  const uint32_t first = proposals_ + 1;
  for (const auto& host : world_.hosts()) {
    if (host.status != ServerStatus::up || !contains(servers, host.id)) continue;
    Action action = server_action(ActionKind::propose, host.id);
    action.text = "q=" + std::to_string(host.id);
    if (!traits().has_log) action.text += "-" + std::to_string(proposals_);
    const uint64_t made = world_.futures().made();
    perform(action);
    if (world_.futures().made() > made) own_proposals_.push_back({world_.futures().made(), proposals_, host.id});
  }
  return first;
}

/// It was not decided, or nobody says whether it was.
bool SwarmPlay::ended_without(const FutureRecord& record) const {
  const bool lost = !traits().tells_outcome && record.state == FutureState::unknown;
  return record.state == FutureState::cancelled || lost;
}

uint32_t SwarmPlay::propose_again(uint32_t first) {
  const FutureTable& futures = world_.futures();
  std::vector<OwnProposal> open;
  std::vector<ServerId> again;
  if (first != again_first_) ended_without_ = 0;
  again_first_ = first;
  for (const OwnProposal& proposal : own_proposals_) {
    if (proposal.number < first) continue;
    // The table forgets its oldest records.
    const bool forgotten = proposal.record < futures.first();
    if (forgotten ? !traits().tells_outcome : ended_without(futures.at(proposal.record)))
      again.push_back(proposal.server);
    else
      open.push_back(proposal);
  }
  own_proposals_ = std::move(open);
  ended_without_ += static_cast<uint32_t>(again.size());
  for (ServerId id : again) propose_at(server_bit(id));
  return ended_without_;
}

uint32_t SwarmPlay::decided_proposals(const Host& host, LogIndex from, uint32_t first) const {
  if (!host.server) return 0;
  if (traits().decides_one_value) return host.facts.decided != 0 ? 1 : 0;
  uint32_t count = 0;
  // Its own log may hold a snapshot there; that all logs agree has been checked.
  const LogIndex decided = std::min(host.facts.decided, checker_.chosen_length());
  for (LogIndex index = from + 1; index <= decided; ++index) {
    const Command& command = checker_.chosen_command(index);
    if (command.client == 0 && command.number >= first) ++count;
  }
  return count;
}

/// Whose logs say what configurations there are: where removed servers may go on as if nothing had happened, only the
/// members of the newest one that is committed.
ServerSet SwarmPlay::heard_members() const {
  if (!traits().removed_must_stop) return ~ServerSet{0};
  Configuration newest = {};
  for (const Host& host : world_.hosts())
    if (const Configuration here = committed_configuration(host.storage()); here.id > newest.id) newest = here;
  return newest.members | newest.outgoing;
}

std::vector<Configuration> SwarmPlay::known_configurations() const {
  std::vector<Configuration> known, own;
  const ServerSet heard = heard_members();
  for (const Host& host : world_.hosts()) {
    if (!contains(heard, host.id)) continue;
    own.clear();
    host.storage().configurations(own);
    merge_configurations(own, known);
  }
  if (!known.empty()) return known;
  // All are down, and nothing was ever durable.
  const WorldConfig& config = world_.config();
  known.push_back({1, first_members(config) & ~standing_learners(config), 0, standing_learners(config), 0, true});
  return known;
}

SwarmPlay::Newest SwarmPlay::newest() const {
  const std::vector<Configuration> known = known_configurations();
  Newest now{known.back().id, known.back().members | known.back().outgoing, false};
  for (const Host& host : world_.hosts()) {
    const bool member = contains(now.members, host.id);
    bool runs_it = host.storage().facts().runs == now.id;
    // Two logs may each hold a change under the same number: it is the one that is committed that runs. A server that was
    // removed may hold the other one for ever.
    if (traits().removed_must_stop) runs_it = runs_it && committed_configuration(host.storage()).id == now.id;
    if (runs_it ? next_members(host) != 0 : member) now.open = true;
  }
  return now;
}

/// Whom `host` would like to hand over to, accepted or only proposed.
ServerSet SwarmPlay::next_members(const Host& host) const {
  const ServerSet accepted = host.storage().facts().next;
  return accepted != 0 || !host.server ? accepted : host.server->aims().wants;
}

uint32_t SwarmPlay::election_quorum(ConfigurationId id, ServerSet members) const {
  uint32_t quorum = majority_of(members);
  if (id == 1) return std::max({quorum, world_.config().read_quorum, world_.config().write_quorum});
  for (const Host& host : world_.hosts()) {
    const QuorumSizes chosen = host.storage().chosen_quorums(id);
    quorum = std::max({quorum, chosen.read, chosen.write});
  }
  return quorum;
}

std::vector<SwarmPlay::Needed> SwarmPlay::needed() const {
  std::vector<Configuration> known = known_configurations();
  std::vector<Needed> configurations;
  const ConfigurationId newest_id = known.back().id;
  const auto add = [&](ConfigurationId id, ServerSet members) {
    // The quorums of a configuration that is only proposed are not known here, and may need every member.
    const bool unknown = id > newest_id && draws_quorums(world_);
    configurations.push_back({members, unknown ? count_of(members) : election_quorum(id, members)});
  };
  for (const Host& host : world_.hosts())
    if (host.storage().facts().runs == newest_id && next_members(host) != 0)
      add(newest_id + 1, next_members(host));
  for (; !known.empty(); known.pop_back()) {
    const ServerSet members = known.back().members | known.back().outgoing;
    add(known.back().id, members);
    uint32_t holders = 0;
    for (const Host& host : world_.hosts())
      holders += contains(members, host.id) && holds_start(host, known.back().id) ? 1 : 0;
    if (holders >= (known.back().id == 1 ? majority_of(members) : configurations.back().quorum)) break;
  }
  return configurations;
}

/// Its disk holds all that came before configuration `id`.
bool SwarmPlay::holds_start(const Host& host, ConfigurationId id) const {
  return id == 1 || world_.disk_of(host).facts().holds >= id - 1;
}

ServerSet SwarmPlay::needed_servers() const {
  ServerSet servers = 0;
  for (const Needed& configuration : needed()) servers |= configuration.members;
  return servers;
}

/// A server that stopped and that a newer configuration names is started again.
void SwarmPlay::start_wanted() {
  if (stopped_ == 0) return;
  const ServerSet wanted = stopped_ & needed_servers();
  stopped_ &= ~wanted;
  for (const Host& host : world_.hosts())
    if (contains(wanted, host.id)) perform(server_action(ActionKind::restart, host.id));
}

void SwarmPlay::heal_everything() {
  start_wanted();
  perform(server_action(ActionKind::heal_all, 0));
  for (const Host& host : world_.hosts()) {
    if (host.status == ServerStatus::up || stopped(host.id)) continue;
    perform(server_action(host.status == ServerStatus::down ? ActionKind::restart : ActionKind::resume, host.id));
  }
}

/// Links between `hubs` and `members` are whole, the others whole or cut: what a server owes is defined by whom it can talk
/// with. One-way cuts are for the phase before.
void SwarmPlay::draw_links(Rng& rng, ServerSet hubs, ServerSet members) {
  const auto density = static_cast<uint32_t>(rng.below(4) * 300);
  for (const auto& a : world_.hosts())
    for (const auto& b : world_.hosts()) {
      if (a.id >= b.id) continue;
      const bool spoke =
          (contains(hubs, a.id) && contains(members, b.id)) || (contains(hubs, b.id) && contains(members, a.id));
      const ActionKind wanted = spoke || rng.chance_permille(density) ? ActionKind::heal : ActionKind::cut;
      const bool up = wanted == ActionKind::heal;
      const bool there = world_.link(a.id, b.id).up;
      const bool back = world_.link(b.id, a.id).up;
      if (there != up && back != up)
        perform(link_action(wanted, a.id, b.id, false));
      else if (there != up)
        perform(link_action(wanted, a.id, b.id, true));
      else if (back != up)
        perform(link_action(wanted, b.id, a.id, true));
    }
}

/// Links among `members` are whole, all others cut.
void SwarmPlay::link_only(ServerSet members) {
  for (const auto& a : world_.hosts())
    for (const auto& b : world_.hosts()) {
      if (a.id == b.id) continue;
      const bool up = contains(members, a.id) && contains(members, b.id);
      if (world_.link(a.id, b.id).up != up) perform(link_action(up ? ActionKind::heal : ActionKind::cut, a.id, b.id, true));
    }
}

/// Starts `wanted` and a few others.
void SwarmPlay::start_some(Rng& rng, ServerSet wanted) {
  for (const auto& host : world_.hosts()) {
    const bool starts = contains(wanted, host.id) || rng.chance_permille(300);
    if (!starts || host.status == ServerStatus::up || stopped(host.id)) continue;
    perform(server_action(host.status == ServerStatus::down ? ActionKind::restart : ActionKind::resume, host.id));
  }
}

/// Such a server depends on the donors that have not trimmed, and C10 guarantees only one of those.
bool SwarmPlay::lacks_trimmed_entries(ServerSet servers) const {
  LogIndex trimmed = 0, least_decided = UINT64_MAX;
  for (const Host& host : world_.hosts()) {
    const Durable<Command>& log = host.storage();
    if (log.snapshot().state == nullptr) trimmed = std::max(trimmed, log.facts().gone);
    if (contains(servers, host.id)) least_decided = std::min(least_decided, log.facts().decided);
  }
  return least_decided < trimmed;
}

/// In the middle of a reconfiguration, a quorum of each configuration that may still matter is up and fully linked: these
/// few go on with the newest configuration, and its entries are decided (C4, C5).
void SwarmPlay::hand_over_with_few(Rng& rng) {
  start_wanted();
  ServerSet few = 0;
  for (const Needed& configuration : needed()) {
    std::vector<ServerId> ids;
    for (const Host& host : world_.hosts())
      if (contains(configuration.members, host.id)) ids.push_back(host.id);
    for (size_t i = ids.size(); i > 1; --i) std::swap(ids[i - 1], ids[rng.below(i)]);
    for (size_t i = 0; i < ids.size() && count_of(few & configuration.members) < configuration.quorum; ++i)
      few |= server_bit(ids[i]);
  }
  draw_links(rng, few, few);
  start_some(rng, few);
  if (result_.failure) return;
  const ConfigurationId last = newest().id + 1;
  const TimeUs bound = bound_us();
  ConfigurationId proposed_in = 0;
  LogIndex from = 0;
  uint32_t first = 0;
  uint32_t slices = 0;
  // A member that is removed takes its proposals with it, and one that has not heard of its configuration takes none: so
  // each new configuration is asked, and asked again.
  const bool decided = wait(2 * bound, [&] {
    const Newest now = newest();
    for (const Host& host : world_.hosts())
      if (proposed_in != 0 && decided_proposals(host, from, first) > 0) return true;
    if (now.id == proposed_in && ++slices % 8 != 0) return false;
    const uint32_t number = propose_at(few & now.members);
    if (now.id == proposed_in) return false;
    proposed_in = now.id;
    from = checker_.chosen_length();
    first = number;
    return false;
  });
  // What a late message asked for is not among the configurations that were looked at.
  if (decided || newest().id > last || lacks_trimmed_entries(few)) return;
  fail(kStallHandOver, "the connected servers (" + labels_of(few) + ") include a quorum of every active configuration, " +
                           "but they decided nothing within " + time_label(2 * bound) + ": " + describe_servers());
}

/// The leader sends these servers nothing, so their elections depose it again and again (Raft §6). A repair of one entry per
/// round trip starts over in each term and might never finish, so an operator has to keep them away.
ServerSet SwarmPlay::outside_leaders_configuration() const {
  const Host* leader = newest_leader(world_);
  std::vector<Configuration> known;
  if (leader != nullptr) leader->storage().configurations(known);
  if (known.empty()) return 0;
  const Configuration& own = known.back();
  return set_of(world_.config().servers) & ~(own.members | own.outgoing | own.learners | server_bit(leader->id));
}

void SwarmPlay::isolate_only(ServerSet servers, ServerSet& isolated) {
  if (std::exchange(isolated, servers) == servers) return;
  link_only(set_of(world_.config().servers) & ~servers);
}

ServerSet SwarmPlay::outdated_candidates() const {
  const Configuration latest = known_configurations().back();
  ServerSet candidates = 0;
  for (const Host& host : world_.hosts()) {
    if (!host.server || settings_of(world_.config(), host.id).pre_vote.value_or(traits().pre_votes)) continue;
    if (host.storage().facts().runs < latest.id && host.facts.promised.owner == host.id) candidates |= server_bit(host.id);
  }
  return candidates & ~(latest.members | latest.outgoing);
}

/// A removed server campaigns among its former peers. Without PreVote, and with a shorter timeout than the voters have, its term stays
/// ahead of each new leader's. If it or one of those peers is added again, the first refusal deposes that leader.
bool SwarmPlay::finish_without_outdated_candidates() {
  const auto leads = [](const Host& host) { return host.server && host.facts.leads; };
  return wait(bound_us(), [&] {
    const bool has_leader = std::any_of(world_.hosts().begin(), world_.hosts().end(), leads);
    const ServerSet to_stop = has_leader ? 0 : outdated_candidates();
    stopped_ |= to_stop & ~(needed_servers() | known_configurations().back().learners);
    for (const Host& host : world_.hosts()) {
      if (contains(to_stop, host.id)) perform(server_action(ActionKind::crash, host.id));
      if (has_leader && host.status == ServerStatus::down && !stopped(host.id)) perform(server_action(ActionKind::restart, host.id));
    }
    return !newest().open;
  });
}

/// With everything healed, the configuration that is about to start runs at all of its members, whatever it takes over.
void SwarmPlay::hand_over() {
  heal_everything();
  const TimeUs bound = bound_us();
  ServerSet isolated = 0;
  const bool stable = wait(bound, [&] {
    if (traits().removed_must_stop && stepwise_repair_us() != 0) isolate_only(outside_leaders_configuration(), isolated);
    return !newest().open;
  });
  isolate_only(0, isolated);
  if (stable) return stop_left_behind();
  if (traits().removed_must_stop && outdated_candidates() != 0 && finish_without_outdated_candidates()) return stop_left_behind();
  const Newest now = newest();
  fail(kStallHandOver, healed_but_within(bound) + "configuration " +
                           std::to_string(now.id) + " did not become stable on all of its members: " +
                           describe_servers());
}

/// Where removed servers would disturb the others, somebody stops those that do not know of it.
void SwarmPlay::stop_left_behind() {
  if (!traits().removed_must_stop) return;
  const Newest now = newest();
  for (const Host& host : world_.hosts()) {
    if (contains(now.members, host.id) || host.status == ServerStatus::down) continue;
    stopped_ |= server_bit(host.id);
    perform(server_action(ActionKind::crash, host.id));
  }
}

/// Without disks a server that returns needs a majority of others.
bool SwarmPlay::remember_all() {
  heal_everything();
  const TimeUs bound = bound_us();
  const auto knows = [](const Host& host) { return host.server && host.facts.standing == Standing::member; };
  if (wait(bound, [&] { return std::all_of(world_.hosts().begin(), world_.hosts().end(), knows); })) return true;
  fail(kStallCatchUp, healed_but_within(bound) + "not every server recovered its state: " + describe_servers());
  return false;
}

/// A random graph in which one member hears a quorum: it, or another like it, must get entries decided. A protocol that
/// needs more gets a quorum whose members all hear each other, and nobody else hears them. What a graph owes is clear for
/// one configuration that all its members run, and only for that.
void SwarmPlay::decide_somewhere(Rng& rng) {
  if (!traits().keeps_disks && !remember_all()) return;
  const auto& hosts = world_.hosts();
  const WorldConfig& config = world_.config();
  const Newest now = newest();
  std::vector<ServerId> ids;
  for (ServerId id : config.servers)
    if (contains(now.members & config.roles.acceptors, id)) ids.push_back(id);
  const uint32_t quorum = election_quorum(now.id, set_of(ids));
  PAXO_ASSERT(quorum <= ids.size());
  for (size_t i = ids.size(); i > 1; --i) std::swap(ids[i - 1], ids[rng.below(i)]);
  ServerId hub = ids[0];
  // With roles apart a proposer must reach them.
  for (ServerId id : config.servers)
    if (!contains(config.roles.proposers, hub) && contains(config.roles.proposers, id)) hub = id;
  ServerSet members = server_bit(hub);
  for (uint32_t i = 0; i < quorum; ++i) members |= server_bit(ids[i]);
  if (traits().hub_suffices)
    draw_links(rng, server_bit(hub), members);
  else
    link_only(members);
  start_some(rng, members);
  if (result_.failure) return;
  const LogIndex from = checker_.chosen_length();
  const uint32_t first = propose_at(now.members);
  const TimeUs bound = bound_us();
  const bool decided = wait(bound, [&] {
    propose_again(first);
    for (const auto& host : hosts)
      if (decided_proposals(host, from, first) > 0) return true;
    return false;
  });
  // A message that was long on its way may have asked for the next configuration.
  if (decided || newest().id != now.id || newest().open) return;
  const std::string spokes = labels_of(members & ~server_bit(hub));
  fail(kStallDecide, "nothing new was decided within " + time_label(bound) + " although " + server_label(hub) +
                         (spokes.empty() ? " is a quorum by itself" : " is connected to " + spokes) + ": " +
                         describe_servers());
}

bool SwarmPlay::clients_done() const {
  for (const auto& client : world_.clients())
    if (client.waiting() || client.config.operations == 0 ||
        client.completed + client.given_up < client.config.operations)
      return false;
  return true;
}

/// How long its tries of one operation take at most; one that tries on finds a member in one round.
TimeUs SwarmPlay::tries_us(const ClientConfig& client) const {
  const auto round = static_cast<TimeUs>(world_.hosts().size()) + 1;
  const TimeUs tries = client.tries == 0 ? round : client.tries;
  return tries * (client.timeout_us + World::kRetryUs);
}

SwarmPlay::Asked SwarmPlay::asked_so_far() const {
  Asked asked;
  asked.futures = world_.futures().made();
  for (const auto& client : world_.clients()) {
    asked.numbers.push_back(client.number);
    asked.patience_us = std::max(asked.patience_us, tries_us(client.config));
  }
  return asked;
}

/// The first operation of `before` that its client still waits for; "" if there is none.
std::string SwarmPlay::open_operation(const Asked& before) const {
  for (size_t i = 0; i < before.numbers.size(); ++i)
    for (const auto& waiting : world_.clients()[i].open)
      if (waiting.command.number <= before.numbers[i])
        return operation_id(waiting.command.client, waiting.command.number) + " at " + server_label(waiting.at);
  return {};
}

/// Servers that have stopped for good may have been the last ones that a removed server could ask. With a shadow log, one
/// running peer that knows how its configuration ended is enough (C2, C9).
bool SwarmPlay::must_settle_futures(const Host& host, ServerSet members) const {
  if (stopped_ == 0 || contains(members, host.id)) return true;
  if (!traits().has_shadow_log || !host.server || host.facts.runs == 0) return false;
  const ServerSet peers = host.storage().facts().members;
  return std::any_of(world_.hosts().begin(), world_.hosts().end(), [&](const Host& peer) {
    const ConfigurationId sealed = peer.storage().facts().holds;
    return peer.server && contains(peers, peer.id) && sealed >= host.facts.runs && sealed + 1 >= host.facts.joins;
  });
}

bool SwarmPlay::futures_open(const Asked& before) const {
  const ServerSet members = newest().members;
  for (const auto& host : world_.hosts())
    if (!host.futures.empty() && host.futures.front().record <= before.futures && must_settle_futures(host, members))
      return true;
  return false;
}

/// Everything works: what was asked before comes to an end, and servers know what became of their proposals.
void SwarmPlay::end_what_was(const Asked& before) {
  const TimeUs bound = bound_us();
  if (!wait(bound, [&] { return !futures_open(before); }) && !newest().open)
    return fail(kStallSettle, healed_but_within(bound) + "not every earlier proposal was resolved: " + describe_servers());
  if (wait(before.patience_us + bound, [&] { return open_operation(before).empty(); }) || newest().open) return;
  fail(kStallClients, healed_but_within(before.patience_us + bound) + "operation " + open_operation(before) +
                          " did not complete: " + describe_servers());
}

/// Nobody waits for anything, and all members' logs are one decided log.
bool SwarmPlay::settled() const {
  const Newest now = newest();
  const LogIndex length = checker_.chosen_length();
  for (const auto& host : world_.hosts()) {
    const bool member = contains(now.members, host.id);
    if (!must_settle_futures(host, now.members)) continue;
    if (!host.server || host.facts.waiting != 0) return false;
    const Facts& facts = host.facts;
    const bool may_lag = traits().decides_one_value;  // whoever never asked need not know
    const bool whole = facts.length == length || traits().has_gaps;
    if (member && !may_lag && (facts.decided != length || !whole)) return false;
  }
  return !now.open;
}

/// Everything is healed. What was proposed settles by itself; then new proposals reach every member's decided log.
void SwarmPlay::settle_everywhere() {
  heal_everything();
  if (!result_.failure && newest().open) hand_over();
  if (!result_.failure) stop_left_behind();
  if (result_.failure) return;
  const TimeUs bound = bound_us();
  if (case_.quiet) {
    TimeUs patience = 0;
    for (const ClientConfig& client : world_.config().clients) {
      const TimeUs pause = client.every_us == 0 ? client.think_us : client.every_us;
      patience = std::max(patience, client.start_us + client.operations * (tries_us(client) + pause));
    }
    if (!wait(patience + bound, [&] { return clients_done(); }))
      return fail(kStallClients, healed_but_within(patience + bound) + "not every operation completed: " + describe_servers());
    if (!wait(bound, [&] { return settled(); }))
      return fail(kStallSettle, healed_but_within(bound) + "the servers did not converge after the last proposal: " + describe_servers());
  }
  if (result_.failure) return;
  const Asked before = asked_so_far();
  const LogIndex from = checker_.chosen_length();
  const ServerSet members = newest().members;
  const ServerSet told = members & (world_.config().roles.proposers | world_.config().roles.learners);
  const uint32_t first = propose_at(members);
  const bool caught_up = wait(bound, [&] {
    const uint32_t cancelled = propose_again(first);
    const uint32_t count = traits().decides_one_value ? 1 : proposals_ + 1 - first - cancelled;
    for (const auto& host : world_.hosts())
      if (contains(told, host.id) && decided_proposals(host, from, first) < count) return false;
    return true;
  });
  if (newest().members != members) return;
  if (caught_up) return end_what_was(before);
  fail(kStallCatchUp, healed_but_within(bound) + "not every member decided all new proposals: " + describe_servers());
}

std::string SwarmPlay::healed_but_within(TimeUs bound_us) {
  return "the network is healed and all servers are up, but within " + time_label(bound_us) + " ";
}

std::string SwarmPlay::describe_servers() const {
  std::string text;
  for (const auto& host : world_.hosts()) {
    text += (text.empty() ? "" : "; ") + server_label(host.id);
    if (!host.server) {
      text += " is down";
      continue;
    }
    const Facts& facts = host.facts;
    text += host.status == ServerStatus::paused ? " is paused," : "";
    if (facts.runs == 0) {
      text += " is in no configuration, decided " + std::to_string(facts.decided) + " of " + std::to_string(facts.length);
      continue;
    }
    const uint64_t waiting = host.facts.waiting;
    const std::string newest = std::to_string(facts.promised.number) + "·" + server_label(facts.promised.owner);
    if (!traits().has_log) {
      text += " holds " + newest + ", operations in progress: " + std::to_string(waiting);
      continue;
    }
    if (facts.runs > 1) text += " in configuration " + std::to_string(facts.runs);
    text += " has promised " + newest + (facts.leads ? ", is leader" : "") + ", decided " + std::to_string(facts.decided) + " of " +
            std::to_string(facts.length);
    if (waiting != 0) text += ", pending proposals: " + std::to_string(waiting);
  }
  return text;
}

}  // namespace paxoscope
