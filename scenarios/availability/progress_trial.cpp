#include "scenarios/availability/progress_trial.h"

#include <algorithm>
#include <utility>

#include "replica/protocol_kind.h"

namespace paxoscope {
namespace {

constexpr char kTrialWrite[] = "trial=1";
constexpr TimeUs kPeriodsPerWave = 3;
/// Activity counts only after this many periods.
constexpr TimeUs kSettlingPeriods = 10;

struct SenderRecorder final : Recorder {
  [[nodiscard]] bool wants_events() const override { return false; }
  void delivered(const FlightInfo& flight) override { sender = flight.from; }

  ServerId sender = 0;
};

/// The longest delays among the working links.
struct LinkDelays {
  TimeUs latency_us = 0;
  TimeUs outage_us = 0;
};

LinkDelays longest_link_delays(const World& world) {
  LinkDelays longest;
  for (const World::Host& from : world.hosts())
    for (const World::Host& to : world.hosts()) {
      if (from.id == to.id || !link_works(world, from.id, to.id)) continue;
      const World::Link& link = world.link(from.id, to.id);
      longest = {std::max(longest.latency_us, link.latency.max_us),
                 std::max(longest.outage_us, link.flap_us)};
    }
  return longest;
}

}  // namespace

const char* verdict_id(ProgressVerdict verdict) {
  constexpr const char* kIds[] = {"available", "recovering", "unstable", "stuck"};
  return kIds[static_cast<size_t>(verdict)];
}

bool has_one_winner(const ProtocolKind& kind) {
  return !kind.clients.retries_cancelled;
}

ProgressTrial::ProgressTrial(World world, uint32_t timing)
    : world_(std::move(world)),
      network_(world_),
      start_us_(world_.now_us()),
      start_event_(world_.event()),
      next_wave_us_(start_us_) {
  const WorldConfig& config = world_.config();
  TimeUs timeout_us = config.election_timeout_us, disk_us = config.disk.max_us;
  for (const ServerSettings& own : config.server_settings) {
    timeout_us = std::max(timeout_us, own.election_timeout_us);
    if (own.disk_latency) disk_us = std::max(disk_us, own.disk_latency->max_us);
  }
  const LinkDelays delays = longest_link_delays(world_);
  const TimeUs round_trip_us = 2 * delays.latency_us + disk_us;
  prompt_us_ = std::max(timeout_us, 4 * round_trip_us);
  // A slow link need not be on the path of a request, so it must not delay the next attempt.
  wave_interval_us_ = std::max(kPeriodsPerWave * timeout_us, config.resend_us);
  // One phase of a flapping link must pass neither for a stall nor for stability.
  period_us_ = std::max(round_trip_us, std::max(wave_interval_us_, delays.outage_us) / kPeriodsPerWave);
  flaps_ = delays.outage_us > 0;

  // The verdict should depend neither on the workload nor on a client's own links. A signed request needs a
  // client, so those stay if there is no room for a new one.
  const size_t clients = world_.clients().size();
  for (size_t number = 1; number <= clients && (!world_.traits().signs_messages || clients < kMaxClients);
       ++number)
    (void)world_.perform({.kind = ActionKind::remove_client, .amount = static_cast<int64_t>(number)});
  for (const World::Host& host : world_.hosts()) {
    if (!host.server || is_twin(host.id)) continue;
    Server& server = servers_[host.id];
    server.facts = host.facts;
    server.candidacy = host.server->aims().stands;
    server.last_old_request = host.futures.empty() ? 0 : host.futures.back().number;
  }
  // A client that signs has one request at a time, so that one is delayed instead.
  if (world_.traits().signs_messages)
    next_wave_us_ += timeout_us * timing / 3;
  else
    for (uint32_t wave = 0; wave < timing; ++wave) propose_everywhere();
}

bool ProgressTrial::advance(uint64_t& budget) {
  for (; !ended_ && budget > 0; --budget) {
    if (const TimeUs next_us = world_.next_event_us(); next_us >= 0 && next_us < next_wave_us_) {
      SenderRecorder recorder;
      world_.step(&recorder);
      observe(recorder.sender);
      if (world_.event() - start_event_ >= kMaxEvents) conclude_if_possible();
      continue;
    }
    world_.advance_to(next_wave_us_);
    // Evenly spaced requests could all fall into the outages of a flapping link.
    next_wave_us_ +=
        flaps_ ? spacing_.between(wave_interval_us_ / 6, wave_interval_us_ / 2) : wave_interval_us_;
    conclude_if_possible();
    if (!ended_) propose_everywhere();
  }
  return ended_;
}

ServerSet ProgressTrial::servers_to_ask() const {
  const ServerSet running = network_.running();
  if (world_.traits().signs_messages) {
    // Such a client retries by itself at all servers, so one request at a time is enough.
    return awaits_signed_result_ ? 0 : server_bit(last_leader_ != 0 ? last_leader_ : first_of(running));
  }
  if (!has_one_winner(world_.kind()) || outcome_.first_answer_us >= 0) return running;
  // Proposals for one value compete, so the trial must not start a duel of its own.
  ServerSet informed = 0, proposing = 0;
  for (const ServerId id : servers_in(running)) {
    if (servers_[id].facts.decided > 0) informed |= server_bit(id);
    if (servers_[id].facts.waiting > 0) proposing |= server_bit(id);
  }
  const ServerSet able = network_.possible_leaders() != 0 ? network_.possible_leaders() : network_.eligible();
  return informed | ((proposing & able) == 0 ? server_bit(first_of(able)) : 0);
}

void ProgressTrial::propose_everywhere() {
  const char* command = world_.kind().clients.command;
  const std::string text = command != nullptr ? command : kTrialWrite;
  for (const ServerId id : servers_in(servers_to_ask())) {
    if (!world_.perform({.kind = ActionKind::propose, .a = id, .text = text})) continue;
    has_asked_ = true;
    awaits_signed_result_ = true;
    observe(0);
  }
}

void ProgressTrial::observe(ServerId sender) {
  if (const World::AcceptedResult* result = world_.accepted_result()) {
    const bool is_trial_request = result->command.label() == kTrialWrite;
    awaits_signed_result_ &= !is_trial_request;
    record_answer(network_.running(), is_trial_request);
  }
  const World::Host* host = world_.host(world_.touched());
  if (host == nullptr || !host->server || is_twin(host->id)) return;
  observe_server(*host, sender);
  // Once the one value is chosen, a proposal of another is answered with a refusal.
  const bool knows_value = has_one_winner(world_.kind()) && host->facts.decided > 0;
  for (const World::Told& told : world_.told())
    if (told.news.fate == Fate::decided || knows_value)
      record_answer(server_bit(host->id),
                    knows_value || told.news.number > servers_[host->id].last_old_request);
}

void ProgressTrial::observe_server(const World::Host& host, ServerId sender) {
  Server& server = servers_[host.id];
  const Facts before = std::exchange(server.facts, host.facts);
  const Epoch candidacy = host.server->aims().stands;
  const bool campaigns = candidacy > server.candidacy;
  server.candidacy = std::max(server.candidacy, candidacy);
  const bool is_elected = host.facts.leads && host.facts.leads != before.leads;
  if (elapsed_us() >= kSettlingPeriods * period_us_) {
    TrialActivity& activity = server.activity;
    const bool is_raised = host.facts.promised.number > before.promised.number;
    const bool starts_epoch = sender == 0 && (campaigns || is_raised);
    activity.campaigns += campaigns ? 1 : 0;
    if (starts_epoch && last_leader_ != 0 &&
        !contains(Connectivity(world_, Flapping::cut).heard_by(host.id), last_leader_))
      ++activity.deaf_campaigns;
    activity.elections += is_elected ? 1 : 0;
    activity.decided |= host.facts.decided > before.decided;
    if (is_raised && sender != 0 && sender != host.id) {
      ++activity.interruptions;
      activity.interrupted_by |= server_bit(sender);
    }
  }
  if (!is_elected) return;
  ++outcome_.elections;
  last_election_us_ = elapsed_us();
  last_leader_ = host.id;
  if (outcome_.first_answer_us >= 0) return;
  outcome_.first_leader = host.facts.leads;
  next_wave_us_ = world_.now_us();  // The earlier requests may have been lost with the previous leader.
}

void ProgressTrial::record_answer(ServerSet servers, bool is_trial_request) {
  // An older request may be answered by messages that were sent before the latest fault.
  if (!is_trial_request && elapsed_us() <= prompt_us_) return;
  if (outcome_.first_answer_us < 0) outcome_.first_answer_us = elapsed_us();
  outcome_.last_answer_us = elapsed_us();
  for (const ServerId id : servers_in(servers)) servers_[id].answered_us = elapsed_us();
}

bool ProgressTrial::lacks_only_requests() const {
  if (has_asked_ || !world_.traits().signs_messages) return false;
  for (const World::Client& client : world_.clients())
    if (client.waiting()) return false;
  for (const ServerId id : servers_in(network_.possible_leaders()))
    if (network_.is_quorum_for(id, network_.peers_of(id) & network_.quorum_connected())) return true;
  return false;
}

void ProgressTrial::conclude_if_possible() {
  const TimeUs now_us = outcome_.length_us = elapsed_us();
  const TimeUs calm_us = now_us - std::max(last_election_us_, outcome_.first_answer_us);
  const bool answers = outcome_.last_answer_us >= 0 && outcome_.silence_us() <= kPeriodsPerWave * period_us_;
  const bool is_stable = answers && calm_us >= kCalmPeriods * period_us_;
  const bool is_silent = outcome_.silence_us() >= kStuckPeriods * period_us_;
  ended_ = is_stable || is_silent || now_us >= kMaxPeriods * period_us_ ||
           world_.event() - start_event_ >= kMaxEvents;
  if (!ended_) return;
  outcome_.is_stable = is_stable;
  outcome_.has_outages = flaps_;
  if (is_silent || outcome_.first_answer_us < 0) {
    if (lacks_only_requests())
      outcome_.first_answer_us = -1;
    else
      outcome_.verdict = ProgressVerdict::stuck;
    return;
  }
  const bool is_prompt = outcome_.first_answer_us <= prompt_us_ && !outcome_.first_leader;
  outcome_.verdict = !is_stable && outcome_.elections > 2 ? ProgressVerdict::unstable
                     : is_prompt                          ? ProgressVerdict::available
                                                          : ProgressVerdict::recovering;
  const TimeUs recent_us =
      outcome_.last_answer_us - (is_stable ? kSettlingPeriods : kStuckPeriods) * period_us_;
  for (const ServerId id : servers_in(network_.running()))
    if (servers_[id].answered_us >= std::max<TimeUs>(recent_us, 0)) outcome_.answering |= server_bit(id);
}

}  // namespace paxoscope
