#include "analysis/account/milestone_finder.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "base/address.h"
#include "engine/run/properties/trial_pace.h"

namespace paxoscope {
namespace {

/// Of several links, returns the end that they all share, if there is one.
ServerSet server_acted_on(const Action& action) {
  ServerSet shared = server_bit(action.a) | (action.more.empty() ? 0 : server_bit(action.b));
  for (const LinkEnds& link : action.more) shared &= server_bit(link.a) | server_bit(link.b);
  return shared;
}

auto role_facts(const ServerFacts& server) {
  return std::tie(server.is_running, server.facts.promised, server.facts.leads, server.facts.runs,
                  server.facts.standing, server.aims.follows, server.aims.stands, server.aims.suspects,
                  server.aims.wants, server.disk.next, server.disk.members);
}

auto log_facts(const ServerFacts& server) {
  return std::tie(server.facts.decided, server.disk.decided, server.disk.length, server.disk.last,
                  server.accepted);
}

std::vector<ServerSet> group_alike(const std::vector<ServerFacts>& servers) {
  std::vector<ServerSet> groups;
  ServerSet grouped = 0;
  for (const ServerFacts& first : servers) {
    if (contains(grouped, first.id)) continue;
    ServerSet& group = groups.emplace_back();
    for (const ServerFacts& other : servers)
      if (other.is_running == first.is_running && other.facts.promised == first.facts.promised &&
          other.facts.leads == first.facts.leads && other.facts.standing == first.facts.standing &&
          log_facts(other) == log_facts(first))
        group |= server_bit(other.id);
    grouped |= group;
  }
  return groups;
}

}  // namespace

MilestoneFinder::MilestoneFinder(const ObservedRun& run, const SubjectCatalogue& catalogue, LogChanges& logs)
    : catalogue_(&catalogue), replay_(run.replay()) {
  Milestones initial;  // The initial state is no step of the run.
  const FactsStep step{.touched = replay().facts().servers()};
  observe_servers(step, initial);
  const ClusterChange change{catalogue, replay(), step, servers_};
  repairs_.conclude(change, elections_.leader(), initial);
  entries_.conclude(change, elections_.leader(), initial, logs);
  if (run.simulation() != nullptr && catalogue.storyline == Storyline::one_value) ballots_.emplace(replay());
  if (run.simulation() != nullptr && catalogue.storyline == Storyline::registers) operations_.emplace();
  update_pace();
  update_availability(change);
}

void MilestoneFinder::update_availability(const ClusterChange& change) {
  if (const World* world = change.facts().world()) {
    // Finding out who reaches whom takes longer than most events do.
    if (std::exchange(may_alter_availability_, has_flapping_link_) || change.step.is_action)
      availability_.observe(*world, replay().is_disturbed());
    return;
  }
  // A recording does not know its links, so its newest leader counts for as long as that says it leads.
  const Epoch& epoch = elections_.leader();
  const ServerFacts* leader = change.running(epoch.owner);
  DecidingSpan next{.from_us = now().time_us};
  if (leader != nullptr && !leader->is_paused && leader->facts.leads == epoch) {
    next.leader = leader->id;
    next.epoch = epoch;
  }
  availability_.note(next, false);
}

void MilestoneFinder::update_pace() {
  constexpr TimeUs kCalmPeriods = 20;
  const World* world = replay().facts().world();
  if (world != nullptr) {
    const TrialPace pace = trial_pace(*world);
    period_us_ = pace.period_us;
    has_flapping_link_ = pace.flaps;
  }
  calm_us_ = kCalmPeriods * period_us_;
  has_clients_ = false;
  if (world == nullptr) return;
  for (const World::Client& client : world->clients()) {
    if (client.gone) continue;
    has_clients_ = true;
    // A client may have to time out at several servers before it finds one that answers.
    calm_us_ = std::max(calm_us_, client.config.think_us + client.config.every_us +
                                      client.config.timeout_us * std::ssize(world->hosts()));
  }
}

bool MilestoneFinder::observe_servers(const FactsStep& step, Milestones& found) {
  const ClusterChange cluster{*catalogue_, replay(), step, servers_};
  bool has_changed = false;
  Milestones unchanged;
  for (const ServerId id : servers_in(step.touched)) {
    auto known =
        std::find_if(servers_.begin(), servers_.end(), [&](const ServerFacts& one) { return one.id == id; });
    if (known == servers_.end()) known = servers_.insert(known, {.id = id});
    const ServerFacts before = *known, after = cluster.facts().server(id);
    known->is_running = after.is_running;
    elections_.note_leadership(cluster.facts(), after);
    if (!after.is_running) continue;
    *known = after;
    const bool has_same_role = role_facts(before) == role_facts(after);
    if (has_same_role && log_facts(before) == log_facts(after) && cluster.facts().world() != nullptr)
      continue;
    may_alter_availability_ = may_alter_availability_ || !has_same_role || membership_.has_had_change();
    has_changed = has_changed || (!has_same_role && !operations_) || !has_clients_;
    Milestones& sink = contains(step.introduced, id) ? unchanged : found;
    elections_.observe({cluster, before, *known}, sink);
    membership_.observe({cluster, before, *known}, sink);
  }
  for (const ServerId id : servers_in(step.touched_twins)) {
    elections_.note_leadership(cluster.facts(), cluster.facts().server(twin_address(id)));
    may_alter_availability_ = true;
  }
  return has_changed;
}

bool MilestoneFinder::advance(Milestones& found, LogChanges& logs) {
  const RunMoment previous = now();
  const std::optional<FactsStep> step = replay_->advance();
  if (!step) return false;
  const RunMoment moment = now();
  if (moment.time_us != previous.time_us) previous_instant_ = previous;
  if (!step->sent.empty()) last_sending_event_ = moment.event;
  const size_t first = found.size();
  const uint32_t election = elections_.election();
  if (step->is_violation) found.push_back({.stage = Stage::violation});
  if (step->has_remark)
    found.push_back({.stage = Stage::remark, .detail = ActionDetail{.is_scripted = true}});
  if (step->is_action) {
    const Epoch& leader = elections_.leader();
    const auto leads = [&](const ServerFacts& server) {
      return server.is_running && server.facts.leads == leader;
    };
    found.push_back({.stage = Stage::action,
                     .other = std::any_of(servers_.begin(), servers_.end(), leads) ? leader.owner : 0,
                     .servers = step->action ? server_acted_on(*step->action) : 0,
                     .detail = ActionDetail{step->action, step->is_scripted}});
    update_pace();
  }
  const size_t first_detected = found.size();
  const ClusterChange change{*catalogue_, replay(), *step, servers_};
  if (step->delivered) elections_.note_vote(change, *step->delivered);
  const bool has_changed = observe_servers(*step, found);
  elections_.conclude(change, found);
  repairs_.conclude(change, elections_.leader(), found);
  entries_.conclude(change, elections_.leader(), found, logs);
  membership_.conclude(change, found);
  update_availability(change);
  const bool has_ended_wait = requests_.conclude(change, found);
  if (ballots_ || operations_) found.resize(first_detected);
  if (ballots_) ballots_->observe(replay(), *step, found);
  if (operations_) operations_->observe(replay(), *step, found);
  if (const std::optional<MessageFacts>& message = step->delivered;
      message && message->is_late && !step->is_action)
    found.push_back({.stage = Stage::late_arrival,
                     .server = message->to,
                     .other = message->from,
                     .detail = ArrivalDetail{*message}});

  for (Milestone& milestone : std::span(found).subspan(first)) {
    // A server notices a missed round only as that ends, so the evidence is in the state before.
    const RunMoment& at = milestone.stage == Stage::leader_missed ? previous_instant_ : moment;
    milestone.event = at.event;
    milestone.time_us = at.time_us;
    milestone.alike = &milestone == &found[first] ? group_alike(servers_) : found[first].alike;
    if (milestone.election == 0) milestone.election = election;
    if (!milestone.is_routine() || milestone.stage == Stage::client_served) milestone_us_ = moment.time_us;
  }
  if (has_changed || has_ended_wait || milestone_us_ == moment.time_us) {
    settled_.reset();
    change_us_ = moment.time_us;
  } else if (!settled_ && (replay().in_flight().empty() || moment.time_us - change_us_ > period_us_)) {
    settled_ = moment;
  }
  return true;
}

bool MilestoneFinder::awaits_message() const {
  const World* world = replay().facts().world();
  const std::span<const MessageFacts> messages = replay().in_flight();
  return std::any_of(messages.begin(), messages.end(), [&](const MessageFacts& message) {
    const World::Host* receiver = world->host(message.to);
    return message.sent_us <= milestone_us_ + period_us_ && receiver != nullptr &&
           receiver->status == ServerStatus::up;
  });
}

}  // namespace paxoscope
