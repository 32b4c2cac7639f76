#include "analysis/sweep/sweep_text.h"

#include <algorithm>

#include "base/quantity.h"
#include "base/text.h"
#include "base/words.h"
#include "engine/run/place_text.h"
#include "protocols.h"
#include "view/describe_text.h"
#include "world/action_text.h"
#include "world/describe_names.h"
#include "world/initial_logs.h"
#include "world/placement.h"

namespace paxoscope {
namespace {

std::string sweep_time(TimeUs time_us) {
  return format_metric(MetricDefinition::Unit::duration, time_us);
}

std::string describe_sweep_faults(const Scenario& scenario) {
  constexpr size_t kMaxListedActions = 10;
  const WorldConfig& world = scenario.world;
  std::string text = world.first_leader == 0 ? ""
                                             : concat("Server ", server_name(world.names, world.first_leader),
                                                      " is given time to become leader.");
  std::string flaws = world.topology != Topology::mesh ? "missing links" : "";
  if (world.loss_permille > 0)
    append_item(flaws, ", ", action_text::decimal(world.loss_permille, 10, 1), "% loss");
  if (world.duplication_permille > 0)
    append_item(flaws, ", ", action_text::decimal(world.duplication_permille, 10, 1), "% duplication");
  if (!flaws.empty()) append_item(text, " ", "From the start: ", flaws, ".");
  size_t actions = 0;
  for (const ScenarioStep& step : scenario.steps) {
    std::string list;
    for (const Action& action : step.actions)
      if (++actions <= kMaxListedActions) append_item(list, ", ", describe_action(action, world.names));
    if (!list.empty()) append_item(text, " ", capital(place_text(step, nullptr)), ": ", list, ".");
  }
  if (actions > kMaxListedActions)
    text += concat(" Then ", quantity(actions - kMaxListedActions, "more action"), ".");
  if (actions == 0 && flaws.empty())
    append_item(text, " ", "No fault is injected. Cut links or crash servers in the lab, and test again.");
  return text;
}

std::string describe_sweep_clients(const WorldConfig& world) {
  if (world.clients.empty()) return "The clients that you added";
  std::string servers;
  const auto interval_us = [](const ClientConfig& client) {
    return client.every_us != 0 ? client.every_us : client.think_us;
  };
  const TimeUs first_us = interval_us(world.clients.front());
  bool is_uniform = true;
  for (const ClientConfig& client : world.clients) {
    append_item(servers, ", ", server_name(world.names, client.server));
    is_uniform &= interval_us(client) == first_us && client.timeout_us == world.clients.front().timeout_us;
  }
  return concat(quantity(world.clients.size(), "client"), " at ", servers,
                is_uniform ? concat(", with ", sweep_time(first_us), " between requests and a timeout of ",
                                    sweep_time(world.clients.front().timeout_us))
                           : "",
                ". Their pauses can lengthen an outage.");
}

/// Lists the protocols that cannot play the same cluster, with the reasons: those in the table, or those left
/// out.
std::string describe_other_clusters(const Scenario& scenario, bool in_table) {
  std::vector<std::pair<std::string, std::string>> names_by_reason;
  for (const Protocol<Command>* protocol : protocols()) {
    const ProtocolInfo& info = protocol->info();
    const bool is_played = std::count(scenario.protocols.begin(), scenario.protocols.end(), info.id) != 0;
    const char* reason = check_initial_state(scenario.world, info) ? why_voters_differ(info, scenario.world)
                                                                   : "the initial logs do not apply";
    if (reason == nullptr || is_played != in_table || (!is_played && !is_compared_by_default(info))) continue;
    if (names_by_reason.empty() || names_by_reason.back().first != reason)
      names_by_reason.emplace_back(reason, "");
    append_item(names_by_reason.back().second, "; ", full_protocol_name(info));
  }
  std::string text;
  for (const auto& [reason, names] : names_by_reason)
    append_item(text, " ", capital(reason), " in: ", names, ".");
  return text;
}

}  // namespace

std::vector<SweepSetting> describe_sweep(const SweepPlan& plan) {
  const Scenario& scenario = plan.scenario;
  const WorldConfig& world = scenario.world;
  const LatencyConfig latency = link_latency(world, world.servers.front(), world.servers.front());
  std::vector<SweepSetting> settings;
  const auto add = [&](const char* name, const std::string& text) {
    if (!text.empty()) settings.push_back({name, text});
  };
  add("Faults", describe_sweep_faults(scenario));
  add("Workload", describe_sweep_clients(world));
  add("Timing",
      concat("Each run lasts ", sweep_time(scenario.duration_us), ". The election timeout is ",
             sweep_time(world.election_timeout_us), ", and messages take ", sweep_time(latency.min_us),
             " to ", sweep_time(latency.max_us), world.regions.empty() ? "." : " within a region."));
  std::string disabled = world.textbook ? "Optimizations (textbook mode)" : "";
  for (const std::string& rule : scenario.switches_off) append_item(disabled, ", ", rule);
  add("Disabled", disabled);
  add("Not compared", describe_other_clusters(scenario, false));
  add("Other voters", describe_other_clusters(scenario, true));
  if (plan.omitted_actions > 0) add("Left out", omitted_actions_text(plan));
  return settings;
}

std::string omitted_actions_text(const SweepPlan& plan) {
  return concat(quantity(plan.omitted_actions, "action"),
                " that concerned messages, timers or traitors, or that the script never reached");
}

std::string full_protocol_name(const ProtocolInfo& protocol) {
  if (protocol.extension == nullptr) return protocol.name;
  std::string_view id = protocol.id;
  return concat(find_protocol(take_until(id, '-'))->info().name, " + ", protocol.extension);
}

std::string sweep_headline(std::span<const SweepRow> rows) {
  const auto recovering = std::count_if(rows.begin(), rows.end(), [](const SweepRow& row) {
    return row.incomplete.empty() && row.worst().outcome == RunOutcome::recovers;
  });
  return concat(recovering, " of ", quantity(rows.size(), "protocol"),
                recovering == 1 || rows.size() == 1 ? " recovers" : " recover", " on every seed");
}

std::string sweep_remarks(std::span<const SweepRow> rows) {
  size_t runs = 0, unsafe = 0;
  bool is_truncated = false;
  std::string refusing, inconclusive;
  for (const SweepRow& row : rows) {
    runs += row.seeds();
    unsafe += row.count(RunOutcome::unsafe);
    bool is_inconclusive = false;
    for (const SeedResult& run : row.runs) {
      is_truncated |= run.truncated;
      is_inconclusive |= run.is_inconclusive;
    }
    if (!row.incomplete.empty()) append_item(refusing, "; ", full_protocol_name(row.protocol->info()));
    if (is_inconclusive) append_item(inconclusive, "; ", full_protocol_name(row.protocol->info()));
  }
  return concat(
      runs - unsafe, " of ", quantity(runs, "run"), " kept every invariant.",
      is_truncated ? " Some were cut off at a size limit." : "",
      inconclusive.empty() ? "" : concat(" Some outcomes are inconclusive with: ", inconclusive, "."),
      refusing.empty() ? "" : concat(" Runs that missed an action are not ranked, with: ", refusing, "."));
}

std::string worst_share_text(const SweepRow& row) {
  const RunOutcome worst = row.worst().outcome;
  const std::string share = concat(row.count(worst), " of ", quantity(row.runs.size(), "seed"));
  if (!row.incomplete.empty()) return concat(share, "; ", row.incomplete.size(), " not ranked");
  const size_t unstable = worst > RunOutcome::unstable ? row.count(RunOutcome::unstable) : 0;
  const size_t recovering = worst > RunOutcome::recovers ? row.count(RunOutcome::recovers) : 0;
  if (unstable > 0) return concat(share, "; ", unstable, " unstable");
  return concat(share, recovering > 0 ? "; " + quantity(recovering, "recovers", "recover") : "");
}

std::string incomplete_text(const SweepRow& row) {
  if (row.incomplete.empty()) return {};
  return concat(
      row.is_ranked() ? concat(quantity(row.incomplete.size(), "seed"), " not ranked. ") : "Not ranked. ",
      row.incomplete.front().first_refusal);
}

std::string downtime_text(const SeedResult& run) {
  if (run.outcome == RunOutcome::unsafe) return "unknown";
  return run.outcome == RunOutcome::stuck ? kStillDown : sweep_time(run.downtime_us);
}

std::string leader_changes_text(const SweepRow& row) {
  const MetricSpread changes = row.leader_changes();
  return changes.min == changes.max ? concat(changes.min) : concat(changes.min, "–", changes.max);
}

std::string sweep_csv_header() {
  return "protocol,worst_outcome,worst_seed,recovers,unstable,stuck,unsafe,min_downtime_ms,median_downtime_"
         "ms,"
         "max_downtime_ms,min_leader_changes,max_leader_changes\n";
}

std::string sweep_csv_line(const SweepRow& row) {
  const char* protocol = row.protocol->info().id;
  if (!row.is_ranked())
    return concat(protocol, ",", kIncompleteOutcomeId, ",", row.example().seed, ",0,0,0,0,,,,,\n");
  std::string line = concat(protocol, ",", run_outcome_id(row.worst().outcome), ",", row.worst().seed);
  for (size_t outcome = 0; outcome < kRunOutcomeCount; ++outcome)
    line += concat(",", row.count(static_cast<RunOutcome>(outcome)));
  for (const SeedResult* run : {&row.runs.front(), &row.median(), &row.runs.back()})
    line += concat(",", run->outcome < RunOutcome::stuck ? action_text::decimal(run->downtime_us, 1000, 3)
                                                         : downtime_text(*run));
  const MetricSpread changes = row.leader_changes();
  return concat(line, ",", changes.min, ",", changes.max, "\n");
}

std::string sweep_csv(std::span<const SweepRow> rows) {
  std::string csv = sweep_csv_header();
  for (const SweepRow& row : rows) csv += sweep_csv_line(row);
  return csv;
}

}  // namespace paxoscope
