#include "analysis/sweep/variation.h"

#include <algorithm>
#include <iterator>
#include <optional>
#include <set>
#include <utility>

#include "base/text.h"
#include "base/words.h"
#include "engine/file/setup_edit.h"
#include "engine/run/experiment_script.h"
#include "engine/run/place_text.h"
#include "world/action_text.h"
#include "world/placement.h"

namespace paxoscope {
namespace {

struct VariedSetting {
  std::string_view name;
  const char* column_suffix;
  int64_t column_unit;
};
/// By Variation::Setting.
constexpr VariedSetting kVariedSettings[] = {{"election_timeout", "_ms", 1000},
                                             {"latency", "_ms", 1000},
                                             {"loss", "_percent", 10},
                                             {"servers", "", 1},
                                             {"action", "_ms", 1000}};
constexpr TimeUs kMaxVariedTimeUs = 60'000'000;

const VariedSetting& varied_setting(const Variation& variation) {
  return kVariedSettings[static_cast<size_t>(variation.setting)];
}

std::optional<Variation> parse_varied_setting(std::string_view name) {
  for (size_t i = 0; i < std::size(kVariedSettings); ++i) {
    const auto setting = static_cast<Variation::Setting>(i);
    if (setting != Variation::Setting::action && name == kVariedSettings[i].name) return Variation{setting};
    if (setting != Variation::Setting::action || !name.starts_with(kVariedSettings[i].name)) continue;
    if (const auto number = read_number(name.substr(kVariedSettings[i].name.size()), UINT32_MAX))
      return Variation{.setting = setting, .action = static_cast<size_t>(*number)};
  }
  return std::nullopt;
}

Result<int64_t> parse_varied_value(Variation::Setting setting, std::string_view text) {
  if (setting == Variation::Setting::loss) return parse_permille(text);
  if (setting == Variation::Setting::servers) {
    const uint64_t count = read_number(text, kMaxServers).value_or(0);
    if (count == 0) return fail(concat(quote(text), " is not a number of servers from 1 to ", kMaxServers));
    return static_cast<int64_t>(count);
  }
  Result<TimeUs> time_us = parse_duration(text);
  if (time_us && *time_us > kMaxVariedTimeUs) return fail(concat(quote(text), " is longer than a minute"));
  if (time_us && *time_us == 0 && setting != Variation::Setting::action)
    return fail(concat(quote(text), " must be longer than 0"));
  return time_us;
}

/// Times each action from the previous one, so that no change of a delay can reorder them.
void use_relative_times(PlacedActions& actions) {
  for (size_t i = 1; i < actions.size(); ++i)
    if (ScenarioStep& step = actions[i].step; step.at_us >= 0)
      step.after_us = std::max<TimeUs>(std::exchange(step.at_us, -1) - actions[i - 1].time_us, 0);
}

TimeUs written_delay_us(const ScenarioStep& step) {
  return std::max<TimeUs>(step.after_us, 0) + std::max<TimeUs>(step.then_us, 0);
}

/// Sets the times of `actions`, which were `earlier`. A wait for a condition may take `slowdown` times as
/// long.
void estimate_times(PlacedActions& actions, const PlacedActions& earlier, TimeUs slowdown) {
  for (size_t i = 1; i < actions.size(); ++i) {
    const ScenarioStep& step = actions[i].step;
    const TimeUs waited_us =
        step.when.kind == ConditionKind::none
            ? 0
            : earlier[i].time_us - earlier[i - 1].time_us - written_delay_us(earlier[i].step);
    actions[i].time_us =
        actions[i - 1].time_us + written_delay_us(step) + std::max<TimeUs>(waited_us, 0) * slowdown;
  }
}

Result<void> vary_action_time(const Variation& variation, PlacedActions& actions) {
  const auto varied = std::find_if(actions.begin(), actions.end(), [&](const PlacedAction& one) {
    return one.number != 0 && one.number == variation.action;
  });
  if (varied == actions.end())
    return fail(concat("it has no action ", variation.action, " that every run can perform"));
  if (varied == actions.begin() || variation.action == 1)
    return fail("the first action has no earlier one to be timed from");
  copy_place({}, varied->step);
  varied->step.after_us = variation.value;
  return {};
}

Result<void> vary_servers(uint32_t count, WorldConfig& world, const PlacedActions& actions) {
  if (first_members(world) != set_of(world.servers)) return fail("the cluster has spare servers");
  if (world.read_quorum != 0 || world.write_quorum != 0) return fail("the cluster has its own quorum sizes");
  const auto is_partition = [](const PlacedAction& one) {
    return one.action().kind == ActionKind::partition;
  };
  if (count > world.servers.size() && std::any_of(actions.begin(), actions.end(), is_partition))
    return fail("a partition does not say on which side the added servers are");
  set_cluster_size(world, count, 0);
  return {};
}

}  // namespace

Result<std::vector<Variation>> parse_variations(std::string_view text) {
  const std::string_view name = trim_spaces(take_until(text, '='));
  std::optional<Variation> variation = parse_varied_setting(name);
  if (!variation)
    return fail(concat(quote(name),
                       " is not election_timeout, latency, loss, servers, or an action such as action2"));
  if (trim_spaces(text).empty())
    return fail(concat("list the values after ", name, "=, with commas between"));
  std::set<int64_t> values;
  while (!text.empty()) {
    const Result<int64_t> value = parse_varied_value(variation->setting, trim_spaces(take_until(text, ',')));
    if (!value) return fail(value.error().text);
    values.insert(*value);
    if (values.size() > kMaxVariations) return fail(concat("give at most ", kMaxVariations, " values"));
  }
  std::vector<Variation> variations;
  for (const int64_t value : values) {
    variation->value = value;
    variations.push_back(*variation);
  }
  return variations;
}

std::string variation_name(const Variation& variation) {
  return concat(varied_setting(variation).name,
                variation.setting == Variation::Setting::action ? concat(variation.action) : "");
}

std::string variation_value_text(const Variation& variation) {
  if (variation.setting == Variation::Setting::servers) return variation_cell(variation);
  if (variation.setting == Variation::Setting::loss) return variation_cell(variation) + "%";
  return variation.value == 0 ? "0ms" : action_text::duration_text(variation.value);
}

std::string variation_column(const Variation& variation) {
  return variation_name(variation) + varied_setting(variation).column_suffix;
}

std::string variation_cell(const Variation& variation) {
  return action_text::decimal(variation.value, varied_setting(variation).column_unit, 3);
}

std::string variation_title(const Variation& variation) {
  constexpr const char* kTitles[] = {"election timeout", "latency", "message loss", "number of servers",
                                     "delay of action "};
  return concat(kTitles[static_cast<size_t>(variation.setting)],
                variation.setting == Variation::Setting::action ? concat(variation.action) : "");
}

std::string variation_label(const Variation& variation) {
  return varied_setting(variation).column_unit == 1000 ? delay_text(variation.value)
                                                       : variation_value_text(variation);
}

std::vector<Variation> variable_settings(const WorldConfig& world, const PlacedActions& actions) {
  using Setting = Variation::Setting;
  std::vector<Variation> settings = {{Setting::election_timeout, world.election_timeout_us},
                                     {Setting::latency, usual_latency_us(world)},
                                     {Setting::loss, world.loss_permille},
                                     {Setting::servers, std::ssize(world.servers)}};
  TimeUs previous_us = 0;
  for (const PlacedAction& placed : actions) {
    if (placed.step.is_off || !placed.failure.empty()) continue;
    const TimeUs gap_us = placed.time_us - std::exchange(previous_us, placed.time_us);
    if (placed.number > 1) settings.push_back({Setting::action, gap_us, placed.number});
  }
  return settings;
}

std::vector<Variation> variations_around(const Variation& own, const WorldConfig& world) {
  constexpr size_t kValues = 6;
  const TimeUs latency_us = usual_latency_us(world), timeout_us = world.election_timeout_us;
  std::set<int64_t> values = {own.value};
  const auto add_doublings = [&](TimeUs min_us, size_t max_halvings) {
    for (TimeUs time_us = own.value / 2; time_us >= min_us && values.size() <= max_halvings; time_us /= 2)
      values.insert(time_us >= 5'000 ? time_us / 1000 * 1000 : time_us);
    for (TimeUs time_us = 2 * own.value; values.size() < kValues && time_us <= kMaxVariedTimeUs; time_us *= 2)
      values.insert(time_us);
  };
  switch (own.setting) {
    case Variation::Setting::election_timeout:
      // Far below a round trip, an outage is shorter than an ordinary request, and counts as no downtime.
      add_doublings(std::max<TimeUs>(3 * latency_us / 2, 2'000), kValues - 1);
      break;
    case Variation::Setting::latency:
      add_doublings(100, 1);
      break;
    case Variation::Setting::loss:
      values.insert({0, 10, 50, 100, 200, 400});
      break;
    case Variation::Setting::servers:
      values.insert({3, 4, 5, 7, 9});
      break;
    case Variation::Setting::action:
      if (own.value < timeout_us / 2)
        values.insert({0, latency_us / 2, latency_us, 3 * latency_us / 2, 2 * latency_us, 4 * latency_us});
      else
        values.insert({0, timeout_us / 2, timeout_us, 2 * timeout_us, 4 * timeout_us});
      break;
  }
  std::vector<Variation> variations;
  variations.reserve(values.size());
  for (const int64_t value : values) variations.push_back({own.setting, value, own.action});
  return variations;
}

Result<void> apply_variation(const Variation& variation, WorldConfig& world, PlacedActions& actions) {
  use_relative_times(actions);
  const PlacedActions earlier = actions;
  const WorldConfig before = world;
  switch (variation.setting) {
    case Variation::Setting::election_timeout:
      set_election_timeout(world, variation.value);
      break;
    case Variation::Setting::latency:
      if (!world.regions.empty()) return fail("the regions have their own latencies");
      set_usual_latency(world, variation.value);
      break;
    case Variation::Setting::loss:
      world.loss_permille = static_cast<uint32_t>(variation.value);
      break;
    case Variation::Setting::servers:
      if (Result<void> done = vary_servers(static_cast<uint32_t>(variation.value), world, actions); !done)
        return done;
      break;
    case Variation::Setting::action:
      if (Result<void> done = vary_action_time(variation, actions); !done) return done;
      break;
  }
  adapt_actions(actions, before, world);
  const auto times_as_long = [](TimeUs after_us, TimeUs before_us) {
    return (after_us + before_us - 1) / before_us;
  };
  estimate_times(actions, earlier,
                 std::max(times_as_long(world.election_timeout_us, before.election_timeout_us),
                          times_as_long(usual_latency_us(world), usual_latency_us(before))));
  return {};
}

Scenario with_phase_of_seed(Scenario scenario, uint64_t seed) {
  // Steps of the golden ratio spread any consecutive seeds evenly over the round.
  constexpr uint64_t kPhases = 1000, kStep = 619;
  const auto phase = static_cast<TimeUs>(seed % kPhases * kStep % kPhases);
  const TimeUs shift_us = scenario.world.election_timeout_us * phase / TimeUs{kPhases};
  for (ScenarioStep& step : scenario.steps)
    if (step.at_us >= 0) step.at_us += shift_us;
  scenario.edited_source.clear();
  return scenario;
}

}  // namespace paxoscope
