#include "ui/cli/sweep.h"

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <utility>

#include "analysis/sweep/sweep_text.h"
#include "base/json_writer.h"
#include "base/text.h"
#include "engine/file/writer.h"
#include "engine/link/link.h"
#include "fuzzing/ordered_jobs.h"
#include "protocols.h"
#include "ui/cli/open_run.h"

namespace paxoscope::command {
namespace {

Result<SweepPlan> open_sweep(const TableArguments& arguments, const Variation* variation = nullptr) {
  const std::string& source = arguments.scenario;
  std::error_code ignored;
  const bool is_link = source.find('#') != std::string::npos && !std::filesystem::exists(source, ignored);
  if (is_link && source.find(kSweepLinkStart) != std::string::npos) {
    Result<SweepPlan> linked = read_sweep_link(source);
    if (!linked || variation == nullptr) return linked;
    const auto run = Run::create(linked->scenario, {});
    if (!run) return fail(run.error().text);
    Result<SweepPlan> varied = plan_sweep((*run)->simulation(), arguments.protocol, variation);
    if (varied) varied->seeds = linked->seeds;
    return varied;
  }
  const Result<Opened> opened = is_link ? open_linked(source) : open_file({source, "", "", "", {}});
  if (!opened) return fail(opened.error().text);
  return plan_sweep(opened->run->simulation(), arguments.protocol, variation);
}

/// Plays the protocols of the plan, or the one of --protocol.
Result<std::vector<SweepRow>> play_sweep_rows(const SweepPlan& plan, const TableArguments& arguments) {
  std::vector<SweepRow> rows;
  for (const std::string& id : plan.scenario.protocols)
    if (arguments.protocol.empty() || arguments.protocol == id)
      rows.push_back(play_sweep_row(*find_protocol(id), plan.scenario,
                                    arguments.has_seeds ? arguments.seeds : plan.seeds, arguments));
  if (rows.empty())
    return fail(concat("--protocol: the experiment does not include ", quote(arguments.protocol),
                       "; leave the option out to see those that it does"));
  return rows;
}

bool has_unsafe_run(std::span<const SweepRow> rows) {
  return std::any_of(rows.begin(), rows.end(),
                     [](const SweepRow& row) { return row.count(RunOutcome::unsafe) > 0; });
}

/// Returns where everything but the rows is printed.
std::FILE* sweep_notes(const TableArguments& arguments) {
  return arguments.json || arguments.csv ? stderr : stdout;
}

void print_sweep_setup(const SweepPlan& plan, const TableArguments& arguments) {
  for (const SweepSetting& setting : describe_sweep(plan))
    print_safe_line(sweep_notes(arguments), concat(setting.name, ": ", setting.text));
}

/// `source` is the scenario that the row's example has played.
Json sweep_row_json(const std::string& source, const SweepRow& row) {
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
  link.source = source;
  link.protocol = protocol.id;
  link.seed = concat(worst.seed);
  link.at = worst.last_event;
  json["link"] = encode_link(link);
  return json;
}

constexpr char kSweepColumns[] = "%-31s %-22s %-29s %-16s %-15s %s\n";

void print_sweep_heading(const std::string& first_column) {
  std::printf(kSweepColumns, first_column.c_str(), "worst outcome", "its share", "median downtime",
              "worst downtime", "leader changes");
}

void print_sweep_row(std::string name, const SweepRow& row) {
  if (row.is_ranked())
    std::printf(kSweepColumns, std::exchange(name, {}).c_str(), run_outcome_name(row.worst().outcome),
                worst_share_text(row).c_str(), downtime_text(row.median()).c_str(),
                downtime_text(row.runs.back()).c_str(), leader_changes_text(row).c_str());
  name.resize(std::max<size_t>(name.size(), 31), ' ');
  if (!row.incomplete.empty()) print_safe_line(stdout, concat(name, " ", incomplete_text(row)));
}

/// One value of --vary.
struct CurvePoint {
  Variation variation;
  SweepPlan plan;
  std::vector<SweepRow> rows = {};
};

Json curve_point_json(const CurvePoint& point, const SweepRow& row) {
  const Result<std::string> source =
      write_scenario(with_phase_of_seed(point.plan.scenario, row.example().seed));
  PAXO_ASSERT(source.has_value());  // It differs from the plan's only in some times.
  Json json = sweep_row_json(*source, row);
  json["setting"] = variation_name(point.variation);
  json["value"] = point.variation.value;
  return json;
}

/// Prints one protocol's rows, if it has any.
void print_curve(std::span<const CurvePoint> points, const Protocol<Command>* protocol,
                 const TableArguments& arguments) {
  bool has_heading = false;
  for (const CurvePoint& point : points) {
    const auto row = std::find_if(point.rows.begin(), point.rows.end(),
                                  [&](const SweepRow& one) { return one.protocol == protocol; });
    if (row == point.rows.end()) continue;
    if (arguments.csv) {
      std::fputs(concat(variation_cell(point.variation), ",", sweep_csv_line(*row)).c_str(), stdout);
    } else if (arguments.json) {
      say(json_line(curve_point_json(point, *row)));
    } else {
      if (!std::exchange(has_heading, true)) {
        say();
        say(full_protocol_name(protocol->info()));
        print_sweep_heading(variation_name(point.variation));
      }
      print_sweep_row(variation_value_text(point.variation), *row);
    }
  }
}

}  // namespace

SweepRow play_sweep_row(const Protocol<Command>& protocol, const Scenario& scenario, uint64_t seeds,
                        const TableArguments& arguments) {
  OrderedJobs<SeedResult> runs(seeds, arguments.jobs, [&](uint64_t i) {
    const uint64_t seed = arguments.first_seed + i;
    return arguments.vary ? play_seed(protocol, with_phase_of_seed(scenario, seed), seed)
                          : play_seed(protocol, scenario, seed);
  });
  SweepRow row{&protocol};
  while (row.seeds() < seeds) row.add(runs.next());
  return row;
}

int sweep_scenario(const TableArguments& arguments) {
  const Result<SweepPlan> plan = open_sweep(arguments);
  if (!plan) return bad_input(plan.error().text);
  Result<std::vector<SweepRow>> rows = play_sweep_rows(*plan, arguments);
  if (!rows) return bad_input(rows.error().text);
  std::stable_sort(rows->begin(), rows->end(), ranks_before);

  print_safe_line(sweep_notes(arguments), concat(sweep_headline(*rows), ". ", sweep_remarks(*rows)));
  print_sweep_setup(*plan, arguments);
  if (arguments.csv) {
    std::fputs(sweep_csv(*rows).c_str(), stdout);
  } else if (arguments.json) {
    for (const SweepRow& row : *rows) say(json_line(sweep_row_json(plan->scenario.edited_source, row)));
  } else {
    say();
    print_sweep_heading("protocol");
    for (const SweepRow& row : *rows) print_sweep_row(full_protocol_name(row.protocol->info()), row);
  }
  return has_unsafe_run(*rows) ? kNotHeld : kHeld;
}

int vary_scenario(const TableArguments& arguments) {
  const Result<std::vector<Variation>> variations = parse_variations(arguments.vary.value_or(""));
  if (!variations) return bad_input("--vary: " + variations.error().text);
  if (const Result<SweepPlan> unchanged = open_sweep(arguments); !unchanged)
    return bad_input(unchanged.error().text);
  const auto label = [](const Variation& variation) {
    return concat(variation_name(variation), "=", variation_value_text(variation));
  };
  // A value that does not fit is refused before any is played.
  std::vector<CurvePoint> points;
  for (const Variation& variation : *variations) {
    Result<SweepPlan> plan = open_sweep(arguments, &variation);
    if (!plan) return bad_input(concat("--vary ", label(variation), ": ", plan.error().text));
    points.push_back({variation, std::move(*plan)});
  }
  bool is_unsafe = false;
  for (CurvePoint& point : points) {
    Result<std::vector<SweepRow>> rows = play_sweep_rows(point.plan, arguments);
    if (!rows) return bad_input(rows.error().text);
    point.rows = std::move(*rows);
    is_unsafe |= has_unsafe_run(point.rows);
    print_safe_line(sweep_notes(arguments), concat(label(point.variation), ": ", sweep_headline(point.rows),
                                                   ". ", sweep_remarks(point.rows)));
  }
  print_safe_line(sweep_notes(arguments), concat("This is the setup for ", label(points.front().variation),
                                                 ". Each seed delays it by up to one election timeout."));
  print_sweep_setup(points.front().plan, arguments);
  if (arguments.csv)
    std::fputs(concat(variation_column(points.front().variation), ",", sweep_csv_header()).c_str(), stdout);
  for (const Protocol<Command>* protocol : protocols()) print_curve(points, protocol, arguments);
  return is_unsafe ? kNotHeld : kHeld;
}

}  // namespace paxoscope::command
