#include "swarm/shrink.h"

#include <algorithm>
#include <utility>

#include "fuzzing/list_minimizer.h"
#include "swarm/byzantine_case.h"
#include "swarm/explicit_faults.h"
#include "swarm/schedules.h"
#include "swarm/server_variation.h"
#include "world/placement.h"

namespace paxoscope {

namespace {

class Shrinker {
 public:
  Shrinker(const SwarmCase& drawn, const SwarmResult& failed, const PlayCase& play, const ShrinkLimits& limits)
      : play_(play), limits_(limits), best_(drawn), result_(failed), check_(failed.failure->check) {}

  Shrunk shrink() {
    cut_tail(best_);
    find_in_small_cluster();
    for (bool moved = true; moved && !spent();) {
      moved = later_beginning();
      moved = (best_.byzantine ? smaller_byzantine_cluster() : fewer_servers()) || moved;
      moved = fewer(&SwarmCase::faults) || moved;
      moved = fewer_clients() || moved;
      moved = plainer() || moved;
      moved = shorter() || moved;
    }
    if (rounder()) fewer(&SwarmCase::faults);
    // What is left of the faults is taken as it was done, action by action. The liveness phase acts by itself.
    if (!result_.failure->stall && in_safety_phase()) {
      as_script();
      shrink_script();
    }
    keeps_reserve_ = false;
    // The liveness phase also duplicates messages, which only its actions show.
    if (has_random_message_faults(result_.failure->stall ? best_ : as_scripted_case(best_, result_))) replace_random_faults();
    name_messages();
    return {std::move(best_), std::move(result_), tries_};
  }

 private:
  bool spent() const {
    // The last third of the budget is reserved for replacing random loss and duplication.
    const bool reserves = keeps_reserve_ && has_random_message_faults(best_);
    return tries_ >= limits_.tries - (reserves ? limits_.tries / 3 : 0) ||
           events_ >= limits_.events - (reserves ? limits_.events / 3 : 0) || (limits_.cancelled && limits_.cancelled());
  }
  bool in_safety_phase() const { return result_.calm_us < 0; }

  /// Nothing after the failure matters.
  void cut_tail(SwarmCase& candidate) const {
    if (!in_safety_phase()) return;
    const TimeUs at = result_.failure->at_us;
    candidate.liveness = false;
    candidate.faults_end_us = at;
    std::erase_if(candidate.faults, [&](const Fault& fault) { return fault.at_us > at; });
    std::erase_if(candidate.script, [&](const TimedAction& timed) { return timed.at_us > at; });
  }

  /// Plays it; takes it over if the same check fails.
  bool accept(SwarmCase candidate) {
    if (spent()) return false;
    ++tries_;
    repair_server_settings(candidate.world);
    SwarmResult result = play_(candidate);
    events_ += result.events + result.rehearsed_events;
    const bool fails = result.failure && result.failure->check == check_;
    if (fails) {
      best_ = std::move(candidate);
      result_ = std::move(result);
      cut_tail(best_);
    }
    if (limits_.on_progress) limits_.on_progress(best_, result_, fails);
    return fails;
  }

  /// Each try costs as much as the failing run is long. A long run of many servers is therefore first traded for another seed's.
  void find_in_small_cluster() {
    constexpr uint64_t kMinEvents = 1000, kMaxEvents = 600'000, kRunsWorth = 200;
    if (!limits_.draw_small || !in_safety_phase() || result_.events < kMinEvents) return;
    const uint64_t budget = std::min(kMaxEvents, result_.events * kRunsWorth);
    for (uint64_t number = 0; events_ < budget && result_.events >= kMinEvents && !spent(); ++number) {
      std::optional<SwarmCase> candidate = limits_.draw_small(number);
      if (!candidate || candidate->world.servers.size() > best_.world.servers.size()) return;
      candidate->seed = best_.seed;
      candidate->liveness = false;
      // Both are measured in election timeouts, which differ between cases.
      const TimeUs allowed_us = result_.failure->at_us * 1000 / best_.world.election_timeout_us * candidate->world.election_timeout_us / 1000;
      candidate->faults_end_us = std::min(candidate->faults_end_us, allowed_us);
      accept(std::move(*candidate));
    }
  }

  /// Returns the best case without its first `skipped_us`, and without the faults in that time.
  SwarmCase starting_at(TimeUs skipped_us) const {
    SwarmCase candidate = best_;
    const auto shift = [&](auto& timed) {
      std::erase_if(timed, [&](const auto& one) { return one.at_us < skipped_us; });
      for (auto& one : timed) one.at_us -= skipped_us;
    };
    shift(candidate.faults);
    shift(candidate.script);
    for (ClientConfig& client : candidate.world.clients) client.start_us = std::max<TimeUs>(client.start_us - skipped_us, 0);
    candidate.faults_end_us -= skipped_us;
    return candidate;
  }

  /// Drops as much of the beginning as it can. Whole election timeouts keep the rest in step with the servers' timers.
  bool later_beginning() {
    bool moved = false;
    const TimeUs timeout_us = best_.world.election_timeout_us;
    for (TimeUs kept = 2; !spent() && kept * timeout_us < best_.faults_end_us; kept += kept / 2) {
      const TimeUs skipped_us = (best_.faults_end_us / timeout_us - kept) * timeout_us;
      moved |= skipped_us > 0 && accept_varied(starting_at(skipped_us), 8);
    }
    // What is left of an idle beginning is shorter than that search's steps, but may still be long.
    for (const TimeUs idle_timeouts : {0, 1, 2, 3}) {
      TimeUs first_us = best_.faults_end_us;
      if (!best_.faults.empty()) first_us = std::min(first_us, best_.faults.front().at_us);
      if (!best_.script.empty()) first_us = std::min(first_us, best_.script.front().at_us);
      const TimeUs skipped_us = (first_us / timeout_us - idle_timeouts) * timeout_us;
      moved |= skipped_us > 0 && accept_varied(starting_at(skipped_us), 8);
    }
    return moved;
  }

  /// The same kinds of faults at the same times with other details: what was lost by a change may come back.
  static SwarmCase varied(SwarmCase candidate, uint64_t variant) {
    for (Fault& fault : candidate.faults) fault.draw = Rng(fault.draw + variant).next();
    for (ClientConfig& client : candidate.world.clients)
      client.start_us += static_cast<TimeUs>(variant % 16) * 1000;
    candidate.heal_draw += variant;
    return candidate;
  }
  bool accept_varied(const SwarmCase& candidate, uint64_t variants) {
    if (accept(candidate)) return true;
    if (candidate.byzantine && candidate.faults.empty() && !candidate.liveness) return false;  // A script has no details to vary.
    for (uint64_t variant = 1; variant <= variants && !spent(); ++variant)
      if (accept(varied(candidate, variant))) return true;
    return false;
  }

  bool fewer_servers() {
    bool moved = false;
    while (best_.world.servers.size() > 1 && !spent()) {
      SwarmCase candidate = best_;
      WorldConfig& world = candidate.world;
      const ServerId gone = world.servers.back();
      world.servers.pop_back();
      if (!world.priorities.empty()) world.priorities.pop_back();
      std::erase(world.members, gone);
      const ServerId first = world.members.empty() ? world.servers.front() : world.members.front();
      if (world.members == world.servers) world.members.clear();
      if (world.first_leader == gone) world.first_leader = first;
      world.read_quorum = world.write_quorum = 0;
      if (!world.roles.fit(set_of(world.servers))) world.roles = {};
      for (ClientConfig& client : world.clients)
        if (client.server == gone) client.server = first;
      if (!accept_varied(candidate, 60)) break;
      moved = true;
    }
    return moved;
  }

  bool smaller_byzantine_cluster() {
    for (const SwarmCase& candidate : smaller_byzantine_clusters(best_))
      if (accept_varied(candidate, 20)) return true;
    return false;
  }

  /// Takes away runs of ever smaller length.
  template <class Item>
  bool fewer(std::vector<Item> SwarmCase::*list) {
    return minimize_list(best_, list, {.first_size = std::max<size_t>(1, (best_.*list).size() / 2)},
                         [this](const SwarmCase& candidate, size_t length) { return accept_varied(candidate, length > 1 ? 8 : 4); },
                         [this] { return !spent(); });
  }

  bool fewer_clients() {
    bool moved = false;
    for (size_t i = 0; i < best_.world.clients.size() && !spent();) {
      SwarmCase candidate = best_;
      candidate.world.clients.erase(candidate.world.clients.begin() + static_cast<std::ptrdiff_t>(i));
      if (accept_varied(candidate, 2))
        moved = true;
      else
        ++i;
    }
    for (size_t i = 0; i < best_.world.clients.size(); ++i)
      for (uint32_t operations : {1u, 2u, 3u, 5u, 8u, 13u}) {
        const uint32_t now = best_.world.clients[i].operations;
        if (spent() || (now != 0 && now <= operations)) break;
        SwarmCase candidate = best_;
        candidate.world.clients[i].operations = operations;
        if (!accept(candidate)) continue;
        moved = true;
        break;
      }
    return moved;
  }

  /// Then leases must allow for it, or they break with all rules on.
  bool clocks_vary() const {
    return std::any_of(best_.faults.begin(), best_.faults.end(), [](const Fault& fault) {
             return fault.kind == FaultKind::clock_rate || fault.kind == FaultKind::depose;
           }) ||
           std::any_of(best_.script.begin(), best_.script.end(),
                       [](const TimedAction& timed) { return timed.action.kind == ActionKind::set_rate; });
  }

  /// Options back to what a reader expects, one by one.
  bool plainer() {
    bool moved = false;
    const auto attempt = [&](bool already, auto&& change) {
      if (already || spent()) return;
      SwarmCase candidate = best_;
      change(candidate.world);
      moved = accept_varied(candidate, 3) || moved;
    };
    const WorldConfig& world = best_.world;
    attempt(world.loss_permille == 0, [](WorldConfig& w) { w.loss_permille = 0; });
    attempt(world.duplication_permille == 0, [](WorldConfig& w) { w.duplication_permille = 0; });
    attempt(!world.datagram, [](WorldConfig& w) { w.datagram = false; });
    attempt(world.disk.max_us == 0, [](WorldConfig& w) { w.disk = {}; });
    attempt(world.byzantine == ByzantineOptions{}, [](WorldConfig& w) { w.byzantine = {}; });
    attempt(world.priorities.empty(), [](WorldConfig& w) { w.priorities.clear(); });
    attempt(world.server_settings.empty(), [](WorldConfig& w) { w.server_settings.clear(); });
    attempt(world.heartbeat_us == 0, [](WorldConfig& w) { w.heartbeat_us = 0; });
    for (const ServerId id : servers_in(set_of(world.servers))) {
      const auto reset = [&](auto ServerSettings::*setting) {
        attempt(!(settings_of(world, id).*setting), [&](WorldConfig& w) {
          for (ServerSettings& server : w.server_settings)
            if (server.id == id) server.*setting = {};
        });
      };
      reset(&ServerSettings::election_timeout_us);
      reset(&ServerSettings::disk_latency);
      reset(&ServerSettings::pre_vote);
      reset(&ServerSettings::learner);
    }
    attempt(world.first_leader == 0, [](WorldConfig& w) { w.first_leader = 0; });
    attempt(world.members.empty(), [](WorldConfig& w) { w.members.clear(); });
    attempt(world.write_quorum == 0, [](WorldConfig& w) { w.read_quorum = w.write_quorum = 0; });
    attempt(world.roles == Roles(), [](WorldConfig& w) { w.roles = {}; });
    attempt(world.resubmit, [](WorldConfig& w) { w.resubmit = true; });
    attempt(world.relay, [](WorldConfig& w) { w.relay = true; });
    attempt(world.reads == ReadPath::read_index, [](WorldConfig& w) { w.reads = ReadPath::read_index; });
    attempt(clocks_vary() || world.clock_drift_permille == WorldConfig{}.clock_drift_permille,
            [](WorldConfig& w) { w.clock_drift_permille = WorldConfig{}.clock_drift_permille; });
    for (size_t i = 0; i < world.clients.size(); ++i) {
      // Each accepted change replaces the clients.
      const auto client = [&]() -> const ClientConfig& { return best_.world.clients[i]; };
      const ClientConfig plain;
      attempt(client().every_us == 0, [&](WorldConfig& w) { w.clients[i].every_us = 0; });
      attempt(client().tries == 1, [&](WorldConfig& w) { w.clients[i].tries = 1; });
      attempt(client().mix == plain.mix, [&](WorldConfig& w) { w.clients[i].mix = plain.mix; });
      attempt(client().keys == 1, [&](WorldConfig& w) { w.clients[i].keys = 1; });
      attempt(client().most_open == plain.most_open, [&](WorldConfig& w) { w.clients[i].most_open = plain.most_open; });
    }
    attempt(world.latency.min_us == world.latency.max_us, [](WorldConfig& w) { w.latency.min_us = w.latency.max_us; });
    if (best_.stop_removed && !spent()) {
      SwarmCase candidate = best_;
      candidate.stop_removed = false;
      moved = accept_varied(candidate, 3) || moved;
    }
    return moved;
  }

  /// Looks for a run of the same faults that fails earlier.
  bool shorter() {
    const TimeUs before = result_.failure->at_us;
    for (uint64_t variant = 100; variant < 130 && !spent(); ++variant) {
      SwarmCase candidate = varied(best_, variant);
      if (in_safety_phase()) candidate.faults_end_us = result_.failure->at_us * 9 / 10;
      accept(std::move(candidate));
    }
    return result_.failure->at_us < before * 9 / 10;
  }

  /// Faults that name messages stay as they are: numbers of messages change with everything that is left out.
  void as_script() {
    const auto names_message = [](ActionKind kind) {
      return kind == ActionKind::duplicate || kind == ActionKind::delay || kind == ActionKind::drop;
    };
    SwarmCase candidate = best_;
    if (best_.byzantine) {
      candidate.names_messages = true;
      accept(candidate);
    }
    if (best_.byzantine || std::any_of(best_.faults.begin(), best_.faults.end(), [](const Fault& fault) { return is_schedule(fault.kind); })) {
      // A schedule consists of actions on individual messages, so the script has to keep them.
      candidate.faults.clear();
      candidate.script = result_.actions;
      accept(std::move(candidate));
      return;
    }
    std::erase_if(candidate.faults, [](const Fault& fault) {
      return fault.kind != FaultKind::late_copy && fault.kind != FaultKind::hold_back && fault.kind != FaultKind::drop;
    });
    candidate.script = result_.actions;
    std::erase_if(candidate.script, [&](const TimedAction& timed) { return names_message(timed.action.kind); });
    accept(std::move(candidate));
  }

  void shrink_script() {
    for (bool moved = true; moved && !spent();) {
      moved = fewer(&SwarmCase::script);
      moved = later_beginning() || moved;
      moved = fewer(&SwarmCase::faults) || moved;
      moved = fewer_clients() || moved;
      moved = plainer() || moved;
    }
    round_times();
  }

  /// "lose Accept A>C" keeps its meaning when the user edits the script, and "drop 42" does not.
  bool name_messages() {
    SwarmCase candidate = best_;
    candidate.names_messages = true;
    return best_.names_messages || accept(std::move(candidate));
  }

  /// Makes everything that the best run did its script, with messages named where possible. A stall stays as it is, because
  /// only the liveness phase can find it.
  void as_named_script() {
    if (name_messages() && !result_.failure->stall) accept(as_scripted_case(best_, result_));
  }

  /// Replaces random loss and duplication with the faults on single messages that the failure needs. The case stays as it is
  /// if no replacement fails, or if the result is too long for a scenario file.
  void replace_random_faults() {
    const Shrunk before{best_, result_};
    as_named_script();
    std::optional<Shrunk> explicit_case = smallest_explicit_case(best_);
    // A fault that waits for its message may still strike where an action at a fixed time misses.
    if (!explicit_case && !before.smallest.faults.empty() && !before.result.failure->stall)
      explicit_case = smallest_explicit_case(before.smallest);
    if (!explicit_case || (!fits_scenario_file(explicit_case->result) && fits_scenario_file(before.result))) explicit_case = before;
    best_ = std::move(explicit_case->smallest);
    result_ = std::move(explicit_case->result);
  }

  /// Records the messages of `original`, and shrinks several imitations of that run which fail too. A single one may fail by
  /// luck, and then needs drops whose only effect is to shift the random numbers.
  std::optional<Shrunk> smallest_explicit_case(SwarmCase original) {
    constexpr uint32_t kAttempts = 600, kMaxShrunk = 6, kFewActions = 3;
    constexpr uint64_t kEventsToImprove = 3'000'000;
    original.records_messages = true;
    if (!accept(original)) return std::nullopt;
    const std::vector<SentMessage> messages = std::move(result_.messages);
    const uint64_t events_before = events_;
    std::optional<Shrunk> smallest;
    for (const Imitation imitation : {Imitation::fates, Imitation::arrivals})
      for (uint32_t attempt = 0, shrunk = 0; attempt < kAttempts && shrunk < kMaxShrunk && !spent(); ++attempt) {
        if (!accept(with_explicit_faults(original, messages, imitation, attempt))) continue;
        shrink_explicit_faults();
        ++shrunk;
        if (!smallest || result_.actions.size() < smallest->result.actions.size()) smallest = Shrunk{best_, result_};
        if (smallest->result.actions.size() <= kFewActions || events_ - events_before > kEventsToImprove) return smallest;
      }
    return smallest;
  }

  void shrink_explicit_faults() {
    for (bool moved = true; moved && !spent();) {
      moved = fewer(&SwarmCase::message_faults);
      moved = fewer(&SwarmCase::script) || moved;
      moved = fewer(&SwarmCase::faults) || moved;
      moved = fewer_clients() || moved;
      moved = plainer() || moved;
    }
    as_named_script();
    if (best_.message_faults.empty() && !result_.failure->stall) shrink_script();
  }

  /// Whole milliseconds for the world's times, all together.
  bool rounder() {
    const auto round = [](TimeUs& us) { us = us == 0 ? 0 : std::max<TimeUs>(1000, (us + 500) / 1000 * 1000); };
    SwarmCase candidate = best_;
    WorldConfig& world = candidate.world;
    for (TimeUs* us : {&world.election_timeout_us, &world.resend_us, &world.latency.min_us, &world.latency.max_us,
                       &world.disk.min_us, &world.disk.max_us, &world.heartbeat_us})
      round(*us);
    for (ServerSettings& server : world.server_settings) {
      round(server.election_timeout_us);
      if (server.disk_latency)
        for (TimeUs* us : {&server.disk_latency->min_us, &server.disk_latency->max_us}) round(*us);
    }
    for (ClientConfig& client : world.clients)
      for (TimeUs* us : {&client.start_us, &client.think_us, &client.timeout_us, &client.every_us}) round(*us);
    return accept_varied(candidate, 60);
  }

  /// Times as a person would choose them, where that makes no difference.
  void round_times() {
    for (size_t i = 0; i < best_.script.size() && !spent(); ++i) {
      const TimeUs at = best_.script[i].at_us;
      if (at % 1000 == 0) continue;
      SwarmCase candidate = best_;
      candidate.script[i].at_us = at / 1000 * 1000;
      const bool ordered = i == 0 || candidate.script[i - 1].at_us <= candidate.script[i].at_us;
      if (ordered) accept(std::move(candidate));
    }
    // An action on a message that has just been sent can only move to a later time.
    for (size_t i = best_.script.size(); i-- > 0 && !spent();) {
      if (i >= best_.script.size() || best_.script[i].at_us % 1000 == 0) continue;
      SwarmCase candidate = best_;
      const TimeUs at = candidate.script[i].at_us = (best_.script[i].at_us / 1000 + 1) * 1000;
      if (i + 1 == candidate.script.size() || at <= candidate.script[i + 1].at_us) accept(std::move(candidate));
    }
  }

  const PlayCase& play_;
  const ShrinkLimits& limits_;
  SwarmCase best_;
  SwarmResult result_;
  const std::string check_;
  uint32_t tries_ = 0;
  uint64_t events_ = 0;
  bool keeps_reserve_ = true;
};

}  // namespace

Shrunk shrink_case(const SwarmCase& drawn, const SwarmResult& failed, const PlayCase& play,
                   const ShrinkLimits& limits) {
  return Shrinker(drawn, failed, play, limits).shrink();
}

}  // namespace paxoscope
