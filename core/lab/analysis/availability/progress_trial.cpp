#include "analysis/availability/progress_trial.h"

#include <algorithm>
#include <utility>

#include "analysis/availability/stall_causes.h"
#include "replica/protocol_kind.h"
#include "world/connectivity.h"
#include "world/placement.h"

namespace paxoscope {
namespace {

constexpr TimeUs kSettlingPeriods = 10;  ///< Activity counts only after this many periods.
constexpr TimeUs kRecentPeriods = 3;     ///< Clients that have had an answer this recently are being served.
constexpr TimeUs kCalmPeriodsIfUnreliable = 45;
constexpr uint32_t kMaxOrdinaryElections = 2;  ///< A fault may well cost this many.
constexpr uint32_t kMinUnstableElections = 4;

struct SenderRecorder final : Recorder {
  [[nodiscard]] bool wants_events() const override { return false; }
  void delivered(const FlightInfo& flight) override { sender = flight.from; }

  ServerId sender = 0;
};

/// A read may be answered without a quorum, for example under a lease.
bool only_writes(const ClientConfig& client) {
  return client.mix[static_cast<size_t>(OperationKind::get)] == 0;
}

/// Returns whether messages from `leader` may fail to reach `server`.
bool may_miss(const World& world, ServerId server, ServerId leader) {
  return server != leader &&
         (!link_works(world, leader, server, Flapping::cut) || world.link(leader, server).loss_permille > 0);
}

bool has_waiting_client(const World& world) {
  return std::any_of(world.clients().begin(), world.clients().end(),
                     [](const World::Client& client) { return client.waiting(); });
}

}  // namespace

bool has_one_winner(const ProtocolKind& kind) {
  return !kind.clients.retries_cancelled;
}

bool is_slow_link(const World& world, ServerId server, ServerId peer) {
  const TimeUs own_us = settings_of(world.config(), identity_of(server)).election_timeout_us;
  return server != peer && link_works(world, server, peer) && link_works(world, peer, server) &&
         world.link(server, peer).latency.max_us + world.link(peer, server).latency.max_us >=
             (own_us != 0 ? own_us : world.config().election_timeout_us);
}

void charge_for_copy(const World& world, uint64_t& budget) {
  constexpr uint64_t kEventsPerHost = 4;
  budget -= std::min<uint64_t>(budget, kEventsPerHost * world.hosts().size() + world.flight_count() / 4);
}

ProgressTrial::ProgressTrial(World world, const TrialPlan& plan)
    : world_(std::move(world)),
      plan_(plan),
      pace_(trial_pace(world_, plan.load == TrialPlan::Load::one_request ? plan.server : 0)),
      start_us_(world_.now_us()),
      own_clients_(world_.clients().size()),
      next_look_us_(start_us_) {
  plan_.max_events = std::min(plan_.max_events, pace_.max_events);
  if (plan_.sample != 0) world_.reseed(world_.event() + plan_.sample);
  for (size_t number = 1; number <= own_clients_ && !plan_.keeps_clients; ++number)
    (void)world_.perform(
        {.kind = ActionKind::remove_client, .amount = static_cast<int64_t>(number)});  // It may be gone.
  if (plan_.load != TrialPlan::Load::none) add_clients();
  for (const World::Client& client : world_.clients())
    clients_.push_back({answers_of(client), client.waiting() ? client.open.front().command.number : 0});
  for (const World::Host& host : world_.hosts())
    if (host.server && !is_twin(host.id))
      servers_[host.id] = {host.facts, host.facts, host.server->aims().stands, {}};
}

void ProgressTrial::add_clients() {
  const bool is_steady = plan_.load == TrialPlan::Load::steady;
  for (const ServerId id : world_.config().servers)
    if (is_steady ? world_.host(id)->status == ServerStatus::up : id == plan_.server)
      world_.add_client({.server = id,
                         .start_us = start_us_ + pace_.min_period_us * plan_.sample * 3 / 8,
                         .think_us = 2 * pace_.min_period_us,
                         .timeout_us = pace_.retry_us,
                         .stay = true,
                         .operations = is_steady ? 0U : 1U,
                         .tries = 0});
}

uint32_t ProgressTrial::answers_of(const World::Client& client) const {
  // Once the one value is chosen, a proposal of another is answered with a refusal.
  const bool counts_refusals = has_one_winner(world_.kind()) && client.config.tries == 0;
  return client.completed + (counts_refusals ? client.given_up : 0);
}

bool ProgressTrial::advance(uint64_t& budget) {
  while (!ended_ && budget > 0) {
    const TimeUs next_us = world_.next_event_us();
    const uint64_t cost = next_us >= 0 && next_us <= next_look_us_ ? play_event() : look();
    budget -= std::min(budget, cost);
    outcome_.events += cost;
    if (!ended_ && outcome_.events >= plan_.max_events) conclude_at_limit();
  }
  return ended_;
}

uint64_t ProgressTrial::look() {
  world_.advance_to(next_look_us_);
  next_look_us_ += pace_.min_period_us;
  if (plan_.stops_once_removed != 0)
    for (const ServerId id :
         servers_in(plan_.stops_once_removed & unknowingly_removed(world_, Connectivity(world_))))
      (void)world_.perform({.kind = ActionKind::crash, .a = id});  // A running server can always crash.
  if (has_shown_enough(pace_.period_us)) conclude(pace_.period_us);
  return 1;
}

uint64_t ProgressTrial::play_event() {
  constexpr uint64_t kBacklogPerEvent = 64;
  SenderRecorder recorder;
  world_.step(&recorder);
  const World::Host* host = world_.host(world_.touched());
  if (host != nullptr && host->server && !is_twin(host->id)) observe_server(*host, recorder.sender);
  observe_clients();
  if (plan_.load == TrialPlan::Load::one_request && outcome_.answer_us >= 0) conclude(pace_.period_us);
  if (host == nullptr) return 1;
  // A server goes through its open requests and undecided entries in many of its events.
  const Facts& facts = host->facts;
  return 1 + (facts.waiting + facts.length - std::min(facts.decided, facts.length)) / kBacklogPerEvent;
}

void ProgressTrial::observe_server(const World::Host& host, ServerId sender) {
  Server& server = servers_[host.id];
  const Facts before = std::exchange(server.facts, host.facts);
  const Epoch candidacy = host.server->aims().stands;
  const bool campaigns = candidacy > server.candidacy;
  server.candidacy = std::max(server.candidacy, candidacy);
  const bool is_elected = host.facts.leads && host.facts.leads != before.leads;
  if (elapsed_us() >= kSettlingPeriods * pace_.min_period_us) {
    TrialActivity& activity = server.activity;
    const bool is_raised = host.facts.promised.number > before.promised.number;
    const bool starts_epoch = sender == 0 && (campaigns || is_raised);
    activity.campaigns += campaigns ? 1 : 0;
    if (starts_epoch && outcome_.last_elected != 0 && may_miss(world_, host.id, outcome_.last_elected))
      ++activity.deaf_campaigns;
    if (starts_epoch && outcome_.last_elected != 0 && is_slow_link(world_, host.id, outcome_.last_elected))
      ++activity.late_campaigns;
    activity.elections += is_elected ? 1 : 0;
    activity.decided |= host.facts.decided > before.decided;
    if (is_raised && sender != 0 && sender != host.id) {
      ++activity.interruptions;
      activity.interrupted_by |= server_bit(sender);
    }
  }
  if (!is_elected || !world_.kind().elects_leaders) return;
  ++outcome_.elections;
  outcome_.last_election_us = elapsed_us();
  outcome_.last_elected = host.id;
}

void ProgressTrial::observe_clients() {
  for (size_t position = 0; position < clients_.size(); ++position) {
    const World::Client& client = world_.clients()[position];
    if (std::exchange(clients_[position].answers, answers_of(client)) == answers_of(client)) continue;
    last_completion_us_ = elapsed_us();
    if (outcome_.first_completion_us < 0) outcome_.first_completion_us = elapsed_us();
    const bool is_added = position >= own_clients_;
    // An older request may be answered by messages that were sent before the latest fault.
    if (only_writes(client.config) && (is_added || elapsed_us() > pace_.prompt_us))
      last_write_us_ = elapsed_us();
    if (!is_added || outcome_.answer_us >= 0) continue;
    outcome_.answer_us = world_.now_us() - client.config.start_us;
    outcome_.is_prompt = outcome_.answer_us <= pace_.prompt_us && outcome_.elections == 0;
  }
}

bool ProgressTrial::has_shown_enough(TimeUs period_us) const {
  const auto periods_since = [&](TimeUs time_us) {
    return (elapsed_us() - std::max<TimeUs>(time_us, 0)) / period_us;
  };
  if (plan_.load == TrialPlan::Load::one_request) return periods_since(0) >= kStuckPeriods;
  if (periods_since(0) >= kMaxPeriods) return true;
  if (const TimeUs silence = periods_since(last_completion_us_);
      silence > kRecentPeriods && has_waiting_client(world_))
    return silence >= kStuckPeriods;
  const TimeUs calm = periods_since(outcome_.last_election_us);
  if (duellists() != 0) return calm >= kStuckPeriods;
  if (!world_.kind().elects_leaders) return calm >= kCalmPeriods || has_outlasted_slow_parts();
  if (pace_.is_unreliable()) return calm >= kCalmPeriodsIfUnreliable;
  if (calm >= kStuckPeriods) return true;
  return (calm >= kCalmPeriods || has_outlasted_slow_parts()) &&
         outcome_.elections <= kMaxOrdinaryElections && established_leader(world_, Connectivity(world_)) != 0;
}

ServerSet ProgressTrial::duellists() const {
  if (!has_one_winner(world_.kind())) return 0;
  ServerSet waiting = 0;
  for (const ServerId id : servers_in(Connectivity(world_).possible_leaders())) {
    if (servers_[id].facts.decided > 0) return 0;
    if (servers_[id].facts.waiting > 0) waiting |= server_bit(id);
  }
  return count_of(waiting) > 1 ? waiting : 0;
}

bool ProgressTrial::has_outlasted_slow_parts() const {
  constexpr TimeUs kCalmMinPeriods = 60;
  const TimeUs calm_us = elapsed_us() - std::max<TimeUs>(outcome_.last_election_us, 0);
  const bool is_serving = elapsed_us() - last_completion_us_ <= kRecentPeriods * pace_.min_period_us;
  return calm_us >= kCalmMinPeriods * pace_.min_period_us && (is_serving || !has_waiting_client(world_));
}

void ProgressTrial::conclude_at_limit() {
  // A slow link or disk has stretched the periods. What the other servers have shown meanwhile still counts.
  const TimeUs periods = plan_.load == TrialPlan::Load::one_request ? kStuckPeriods : kMaxPeriods;
  const TimeUs period_us = std::max(pace_.min_period_us, elapsed_us() / periods);
  // But that link or disk may be just what an unanswered request is waiting for.
  const bool has_enough = plan_.load != TrialPlan::Load::one_request && has_shown_enough(period_us);
  conclude(period_us);
  // Busy clients use up the events early, but they also show that the cluster works.
  const bool is_busy = plan_.load == TrialPlan::Load::none && outcome_.elections == 0 &&
                       last_completion_us_ >= 0 && elapsed_us() > kRecentPeriods * period_us &&
                       elapsed_us() - last_completion_us_ < period_us;
  outcome_.has_reached_limit = true;
  outcome_.is_inconclusive = !has_enough && !is_busy;
}

void ProgressTrial::conclude(TimeUs period_us) {
  ended_ = true;
  const TimeUs now_us = outcome_.length_us = elapsed_us();
  outcome_.is_unreliable = pace_.is_unreliable();
  outcome_.leader = world_.kind().elects_leaders ? established_leader(world_, Connectivity(world_)) : 0;
  outcome_.is_unstable = outcome_.elections >= kMinUnstableElections &&
                         now_us - outcome_.last_election_us < kStuckPeriods * period_us;
  outcome_.is_unstable |= duellists() != 0;
  outcome_.has_changed = outcome_.elections > 0;
  for (const Server& server : servers_)
    outcome_.has_changed |=
        server.facts.leads != server.initial.leads || server.facts.runs != server.initial.runs;

  outcome_.has_waiting_clients = has_waiting_client(world_);
  const TimeUs recent_periods =
      outcome_.is_unstable || outcome_.is_unreliable ? kCalmPeriods : kRecentPeriods + 1;
  outcome_.serves_writes = last_write_us_ >= 0 && now_us - last_write_us_ <= recent_periods * period_us;
  for (size_t position = 0; position < clients_.size() && now_us >= kStuckPeriods * pace_.period_us;
       ++position) {
    const World::Client& client = world_.clients()[position];
    const bool repeats =
        client.config.stay && client.config.tries == 0 && client.config.timeout_us <= pace_.retry_us;
    if (repeats && !pace_.is_unreliable() && client.waiting() &&
        client.open.front().command.number == clients_[position].initial_number)
      outcome_.unanswered |= server_bit(client.at);
  }
}

}  // namespace paxoscope
