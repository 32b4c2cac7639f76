#include "ui/cli/sweep.h"

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <utility>

#include "analysis/sweep/sweep_text.h"
#include "base/json_writer.h"
#include "base/text.h"
#include "engine/link/link.h"
#include "fuzzing/ordered_jobs.h"
#include "protocols.h"
#include "ui/cli/open_run.h"

namespace paxoscope::command {
namespace {

Result<SweepPlan> open_sweep(const std::string& source, const std::string& protocol) {
  std::error_code ignored;
  const bool is_link = source.find('#') != std::string::npos && !std::filesystem::exists(source, ignored);
  if (is_link && source.find(kSweepLinkStart) != std::string::npos) return read_sweep_link(source);
  const Result<Opened> opened = is_link ? open_linked(source) : open_file({source, "", "", "", {}});
  if (!opened) return fail(opened.error().text);
  return plan_sweep(opened->run->simulation(), protocol);
}

Json sweep_row_json(const SweepPlan& plan, const SweepRow& row) {
  const ProtocolInfo& protocol = row.protocol->info();
  const SeedResult& worst = row.example();
  Json json{{"protocol", protocol.id},
            {"name", protocol.name},
            {"seeds", row.seeds()},
            {"worst_outcome", row.is_ranked() ? run_outcome_id(worst.outcome) : kIncompleteOutcomeId},
            {"worst_seed", worst.seed}};
  for (size_t i = 0; i < kRunOutcomeCount; ++i) {
    const auto outcome = static_cast<RunOutcome>(i);
    json["outcomes"][run_outcome_id(outcome)] = row.count(outcome);
  }
  const auto downtime = [](const SeedResult& run) {
    return run.outcome < RunOutcome::stuck ? Json(run.downtime_us) : Json();
  };
  json["incomplete_seeds"] = row.incomplete.size();
  if (!row.incomplete.empty()) json["not_performed"] = row.incomplete.front().first_refusal;
  if (row.is_ranked()) {
    json["downtime_us"] = {{"min", downtime(row.runs.front())},
                           {"median", downtime(row.median())},
                           {"max", downtime(row.runs.back())}};
    const MetricSpread changes = row.leader_changes();
    json["leader_changes"] = {{"min", changes.min}, {"median", changes.median}, {"max", changes.max}};
  } else {
    json["downtime_us"] = json["leader_changes"] = {{"min", Json()}, {"median", Json()}, {"max", Json()}};
  }
  Link link;
  link.source = plan.scenario.edited_source;
  link.protocol = protocol.id;
  link.seed = concat(worst.seed);
  link.at = worst.last_event;
  json["link"] = encode_link(link);
  return json;
}

void print_sweep_rows(std::span<const SweepRow> rows) {
  constexpr char kColumns[] = "%-31s %-22s %-29s %-16s %-15s %s\n";
  say();
  std::printf(kColumns, "protocol", "worst outcome", "its share", "median downtime", "worst downtime",
              "leader changes");
  for (const SweepRow& row : rows) {
    std::string name = full_protocol_name(row.protocol->info());
    if (row.is_ranked())
      std::printf(kColumns, std::exchange(name, {}).c_str(), run_outcome_name(row.worst().outcome),
                  worst_share_text(row).c_str(), downtime_text(row.median()).c_str(),
                  downtime_text(row.runs.back()).c_str(), leader_changes_text(row).c_str());
    name.resize(std::max<size_t>(name.size(), 31), ' ');
    if (!row.incomplete.empty()) print_safe_line(stdout, concat(name, " ", incomplete_text(row)));
  }
}

}  // namespace

SweepRow play_sweep_row(const Protocol<Command>& protocol, const Scenario& scenario, uint64_t seeds,
                        const TableArguments& arguments) {
  OrderedJobs<SeedResult> runs(seeds, arguments.jobs, [&](uint64_t i) {
    return play_seed(protocol, scenario, arguments.first_seed + i);
  });
  SweepRow row{&protocol};
  while (row.seeds() < seeds) row.add(runs.next());
  return row;
}

int sweep_scenario(const TableArguments& arguments) {
  const Result<SweepPlan> plan = open_sweep(arguments.scenario, arguments.protocol);
  if (!plan) return bad_input(plan.error().text);
  std::vector<SweepRow> rows;
  for (const std::string& id : plan->scenario.protocols)
    if (arguments.protocol.empty() || arguments.protocol == id)
      rows.push_back(play_sweep_row(*find_protocol(id), plan->scenario,
                                    arguments.has_seeds ? arguments.seeds : plan->seeds, arguments));
  if (rows.empty())
    return bad_input(concat("--protocol: the experiment does not include ", quote(arguments.protocol),
                            "; leave the option out to see those that it does"));
  std::stable_sort(rows.begin(), rows.end(), ranks_before);

  std::FILE* const notes = arguments.json || arguments.csv ? stderr : stdout;
  print_safe_line(notes, concat(sweep_headline(rows), ". ", sweep_remarks(rows)));
  for (const SweepSetting& setting : describe_sweep(*plan))
    print_safe_line(notes, concat(setting.name, ": ", setting.text));
  if (arguments.csv)
    std::fputs(sweep_csv(rows).c_str(), stdout);
  else if (!arguments.json)
    print_sweep_rows(rows);
  else
    for (const SweepRow& row : rows) say(json_line(sweep_row_json(*plan, row)));
  const auto is_unsafe = [](const SweepRow& row) { return row.count(RunOutcome::unsafe) > 0; };
  return std::any_of(rows.begin(), rows.end(), is_unsafe) ? kNotHeld : kHeld;
}

}  // namespace paxoscope::command
