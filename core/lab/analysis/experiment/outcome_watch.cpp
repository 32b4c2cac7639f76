#include "analysis/experiment/outcome_watch.h"

#include <algorithm>
#include <utility>

#include "analysis/facts/simulated_facts.h"
#include "analysis/story/cluster_standing.h"
#include "analysis/story/story_step.h"
#include "engine/run/experiment_script.h"
#include "engine/run/properties/trial_pace.h"

namespace paxoscope {
namespace {

using OutcomeTopic = StoryOutcome::Topic;
using OutcomeAnswer = StoryOutcome::Answer;

/// As in a story, random timeouts get this long to end a series of elections.
constexpr TimeUs kOutcomeCalmPeriods = 10, kOutcomeRestlessPeriods = 90;
constexpr uint64_t kOutcomeRestlessEvents = 60'000;

bool is_change_under_way(const World& world, ServerSet members) {
  return std::any_of(world.hosts().begin(), world.hosts().end(), [&](const World::Host& host) {
    const DiskFacts disk = host.storage().facts();
    return disk.next == members || disk.members == members ||
           (host.server && host.server->aims().wants == members);
  });
}

/// Returns whether the leader has `entry`. Without a leader, returns whether the servers that lack it cannot
/// form an election quorum.
bool is_kept(const WaitingEntry& entry, const ClusterFacts& facts, const ClusterStanding& standing) {
  if (standing.leader != 0) return contains(entry.holders, standing.leader);
  const ServerSet lacking = facts.servers() & ~entry.holders;
  for (const ServerId candidate : servers_in(lacking & standing.members)) {
    // A server that knows a newer configuration does not support the candidate.
    ServerSet supporters = 0;
    for (const ServerId id : servers_in(lacking))
      if (facts.newest_configuration(id).id <= facts.newest_configuration(candidate).id)
        supporters |= server_bit(id);
    if (facts.quorum_among(candidate, QuorumUse::electing, supporters) != 0) return false;
  }
  return true;
}

}  // namespace

OutcomeWatch::OutcomeWatch(const RunState& state, const Scenario& script) : action_(Action()) {
  while (setup_steps_ < script.steps.size() && sets_stage(script, setup_steps_)) ++setup_steps_;
  observe(state);
}

void OutcomeWatch::event_begins(const EventInfo& info) {
  if (info.kind == EventKind::action || info.kind == EventKind::script) action_ = info.action;
}

void OutcomeWatch::observe(const RunState& state) {
  const World& world = state.world;
  const bool is_action = action_.has_value();
  if (is_action) observe_action(world, *std::exchange(action_, std::nullopt));
  is_stage_set_ = state.director.reached().size() >= setup_steps_;
  futures_made_ = world.futures().made();
  if (futures_settled_ != world.futures().settled()) settle_futures(world);
  if (is_violated_ != state.checker.violated()) ++revision_;
  is_violated_ = state.checker.violated();
  const ServerId touched = world.touched();
  for (size_t position = 0; position < servers_.size(); ++position)
    if (is_action || world.hosts()[position].id == touched) observe_server(state, position, is_action);
}

void OutcomeWatch::add(StoryOutcome outcome, const Source& source) {
  while (find_outcome(outcomes_, outcome) != nullptr) ++outcome.ordinal;
  outcomes_.push_back(std::move(outcome));
  sources_.push_back(source);
}

void OutcomeWatch::observe_action(const World& world, const Action& action) {
  const TrialPace pace = trial_pace(world);
  period_us_ = pace.period_us;
  has_flapping_link_ = pace.flaps;
  has_clients_ = std::any_of(world.clients().begin(), world.clients().end(),
                             [](const World::Client& client) { return !client.gone; });
  changed_us_ = acted_us_ = world.now_us();
  acted_event_ = world.event();
  servers_.resize(world.hosts().size());
  has_had_change_ |= action.kind == ActionKind::reconfigure;
  if (!is_stage_set_) return;
  if (action.kind == ActionKind::reconfigure) {
    const std::optional<SettledConfiguration> settled = settled_configuration(world);
    add({.topic = OutcomeTopic::change, .servers = action.groups.front()},
        {.configuration = settled ? settled->configuration.id : 0});
  }
  if (action.kind != ActionKind::propose || world.futures().made() == futures_made_) return;
  const FutureRecord& record = world.futures().at(futures_made_ + 1);
  const Source source{record.command.number, futures_made_ + 1};
  const std::string command(record.command.label());
  if (!world.traits().has_log || is_read(record.command))
    return add({.topic = OutcomeTopic::request, .command = command}, source);
  add({.command = command}, source);
  if (const SubjectCatalogue* subjects = world.protocol().info().subjects;
      subjects != nullptr && find_subject(*subjects, Subject::futures) != nullptr)
    add({.topic = OutcomeTopic::future, .command = command, .servers = server_bit(record.server)}, source);
}

void OutcomeWatch::observe_server(const RunState& state, size_t position, bool is_action) {
  const World& world = state.world;
  const World::Host& host = world.hosts()[position];
  const Facts& facts = host.facts;
  Server& known = servers_[position];
  const bool is_running = host.status == ServerStatus::up, is_broken = facts.broken != nullptr;
  const bool has_new_role = is_running != known.is_running || is_broken != known.is_broken ||
                            facts.leads != known.leads || facts.runs != known.runs ||
                            facts.standing != known.standing;
  const bool has_promised = facts.promised != known.promised;
  const bool has_new_log = facts.decided != known.decided || facts.length != known.length;
  if (!has_new_role && !has_promised && !has_new_log && !is_action && !has_flapping_link_) return;

  for (LogIndex index = known.decided + 1; index <= facts.decided && !outcomes_.empty(); ++index) {
    const Command* command = host.storage().at(index);
    if (command == nullptr || command->client != 0 || !world.is_correct(host.id)) continue;
    for (size_t i = 0; i < outcomes_.size(); ++i)
      if (outcomes_[i].topic == OutcomeTopic::entry && sources_[i].proposal == command->number)
        settle(outcomes_[i], OutcomeAnswer::yes, static_cast<int64_t>(index));
  }
  known = {is_running, is_broken,      facts.promised, facts.leads,
           facts.runs, facts.standing, facts.decided,  facts.length};
  if (has_had_change_) settle_changes(world);
  // Finding out who reaches whom takes longer than most events do.
  if (is_action ? position == 0 : has_new_role || has_promised || has_flapping_link_ || has_had_change_)
    availability_.observe(world, state.progress.is_disturbed());
  const bool has_leader = availability_.spans_until(INT64_MAX).back().leader != 0;
  if (!has_leader && (is_action ? position == 0 : has_new_role))
    can_elect_ = Connectivity(world).potential_leaders() != 0;
  if (has_leader) can_elect_ = true;
  // A campaign is no change beside a working leader, or where none can succeed.
  if (has_new_role || (has_new_log && !has_clients_) || (has_promised && !has_leader && can_elect_))
    changed_us_ = world.now_us();
}

void OutcomeWatch::settle(StoryOutcome& outcome, OutcomeAnswer answer, int64_t value) {
  if (outcome.answer != OutcomeAnswer::open) return;
  outcome.answer = answer;
  outcome.value = value;
  ++revision_;
}

void OutcomeWatch::settle_futures(const World& world) {
  futures_settled_ = world.futures().settled();
  for (size_t i = 0; i < outcomes_.size(); ++i) {
    const OutcomeTopic topic = outcomes_[i].topic;
    if (topic != OutcomeTopic::future && topic != OutcomeTopic::request) continue;
    const FutureRecord* record = world.futures().find_kept(sources_[i].future);
    if (record == nullptr || record->settled_us < 0) continue;
    settle(outcomes_[i], record->state == FutureState::resolved ? OutcomeAnswer::yes
                         : record->state == FutureState::unknown && topic == OutcomeTopic::future
                             ? OutcomeAnswer::unknown
                             : OutcomeAnswer::no);
  }
}

void OutcomeWatch::settle_changes(const World& world) {
  for (size_t i = 0; i < outcomes_.size(); ++i) {
    if (outcomes_[i].topic != OutcomeTopic::change || outcomes_[i].answer != OutcomeAnswer::open) continue;
    const std::optional<SettledConfiguration> settled = settled_configuration(world);
    if (settled && settled->configuration.id > sources_[i].configuration &&
        settled->configuration.members == outcomes_[i].servers && settled->configuration.outgoing == 0)
      settle(outcomes_[i], OutcomeAnswer::yes);
  }
}

bool OutcomeWatch::is_calm(const World& world) const {
  return world.now_us() - changed_us_ >= kOutcomeCalmPeriods * period_us_;
}

bool OutcomeWatch::has_ended(const World& world) const {
  if (world.event() - acted_event_ >= kOutcomeRestlessEvents) return true;
  if (!is_calm(world)) return world.now_us() - acted_us_ >= kOutcomeRestlessPeriods * period_us_;
  // A message that an action has delayed for even longer is still going to arrive.
  const std::vector<const World::Flight*> flights = world.flights();
  return std::none_of(flights.begin(), flights.end(), [&](const World::Flight* flight) {
    return flight->info.sent_us <= changed_us_ && !flight->info.is_parked();
  });
}

bool OutcomeWatch::has_answer(const RunState& state, const StoryOutcome& question) const {
  if (question.topic == OutcomeTopic::safety) return state.checker.violated();
  const StoryOutcome* found = find_outcome(outcomes_, question);
  return found != nullptr && found->answer != OutcomeAnswer::open;
}

Outcomes OutcomeWatch::outcomes(const RunState& state) const {
  const World& world = state.world;
  Outcomes all;
  if (state.checker.violated()) all.push_back({.topic = OutcomeTopic::safety, .answer = OutcomeAnswer::no});
  const SimulatedFacts facts(world);
  const ClusterStanding standing(facts);
  for (size_t i = 0; i < outcomes_.size(); ++i) {
    StoryOutcome& outcome = all.emplace_back(outcomes_[i]);
    if (outcome.answer != OutcomeAnswer::open) continue;
    if (outcome.topic == OutcomeTopic::change && !is_change_under_way(world, outcome.servers))
      outcome.answer = OutcomeAnswer::no;
    if (outcome.topic != OutcomeTopic::entry) continue;
    outcome.answer = OutcomeAnswer::no;
    for (const WaitingEntry& one : standing.waiting) {
      if (one.name.request != sources_[i].proposal || one.is_displaced) continue;
      outcome.answer = OutcomeAnswer::open;
      if (is_kept(one, facts, standing)) outcome.value = static_cast<int64_t>(one.index);
    }
  }
  const SubjectCatalogue* subjects = world.protocol().info().subjects;
  if (subjects == nullptr || !subjects->has_leader()) return all;
  const std::span<const DecidingSpan> spans = availability_.spans_until(INT64_MAX);
  const bool repeats = !is_calm(world) &&
                       spans.back().from_us > acted_us_ + kOutcomeCalmPeriods * period_us_ &&
                       world.now_us() - spans.back().from_us < kOutcomeCalmPeriods * period_us_;
  all.push_back({.topic = OutcomeTopic::leader,
                 .answer = repeats                ? OutcomeAnswer::open
                           : standing.leader != 0 ? OutcomeAnswer::yes
                                                  : OutcomeAnswer::no,
                 .value = repeats ? 0 : standing.leader});
  const bool is_over = !repeats && spans.back().leader != 0;
  all.push_back(
      {.topic = OutcomeTopic::outage,
       .answer = is_over ? OutcomeAnswer::yes : OutcomeAnswer::open,
       .value = is_over ? (summarize_gaps(spans, world.now_us()).total_us + 500) / 1000 * 1000 : 0});
  return all;
}

}  // namespace paxoscope
