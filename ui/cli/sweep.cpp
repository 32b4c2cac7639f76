#include "ui/cli/sweep.h"

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <memory>
#include <optional>
#include <utility>

#include "analysis/sweep/sweep_json.h"
#include "base/json_writer.h"
#include "base/text.h"
#include "engine/link/link.h"
#include "fuzzing/ordered_jobs.h"
#include "protocols.h"
#include "ui/cli/open_run.h"

namespace paxoscope::command {
namespace {

/// What `paxoscope table` was given.
struct SweepSource {
  std::unique_ptr<Run> run;
  std::optional<SweepPlan> linked = {};  ///< An experiment link is a plan already.

  [[nodiscard]] Result<SweepPlan> plan(const TableArguments& arguments,
                                       const Variation* variation = nullptr) const {
    if (linked && variation == nullptr) return *linked;
    Result<SweepPlan> plan = plan_sweep(run->simulation(), arguments.protocol, variation);
    if (plan && linked) plan->seeds = linked->seeds;
    return plan;
  }
};

Result<SweepSource> open_sweep(const TableArguments& arguments) {
  const std::string& source = arguments.scenario;
  std::error_code ignored;
  const bool is_link = source.find('#') != std::string::npos && !std::filesystem::exists(source, ignored);
  if (is_link && source.find(kSweepLinkStart) != std::string::npos) {
    Result<SweepPlan> linked = read_sweep_link(source);
    auto run = linked.and_then([](const SweepPlan& plan) { return Run::create(plan.scenario, {}); });
    if (!run) return fail(run.error().text);
    return SweepSource{std::move(*run), std::move(*linked)};
  }
  Result<Opened> opened = is_link ? open_linked(source) : open_file({source, "", "", "", {}});
  if (!opened) return fail(opened.error().text);
  return SweepSource{std::move(opened->run)};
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
void print_json_row(Json json, const std::string& source, const SweepRow& row) {
  Link link;
  link.source = source;
  link.protocol = row.protocol->info().id;
  link.seed = concat(row.example().seed);
  link.at = row.example().last_event;
  json["link"] = encode_link(link);
  say(json_line(json));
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

void print_curve(std::span<const CurvePoint> points, const Protocol<Command>* protocol,
                 const CurveQuestions& asked, const TableArguments& arguments) {
  if (!arguments.json) {
    say();
    say(full_protocol_name(protocol->info()));
    print_sweep_heading(variation_name(points.front().variation));
  }
  for (const CurvePoint& point : points) {
    const SweepRow* row = point.row_of(protocol);
    if (row != nullptr && arguments.json)
      print_json_row(curve_row_json<Json>(point, *row, asked),
                     point.scenario_of(row->example().seed).edited_source, *row);
    else if (row != nullptr)
      print_sweep_row(variation_value_text(point.variation), *row);
  }
  if (arguments.json) return;
  std::vector<CurveMeasure> measures = {{CurveMeasure::Kind::leaderless}, {CurveMeasure::Kind::latency}};
  for (const StoryOutcome& question : asked.questions)
    measures.push_back({CurveMeasure::Kind::answer, question});
  for (const CurveMeasure& measure : measures) {
    std::string figures;
    for (const CurvePoint& point : points)
      if (const SweepRow* row = point.row_of(protocol))
        if (const CurveValue value = curve_value(*row, measure); value.exists)
          append_item(figures, ", ", measure_text(measure, value.median), " at ",
                      variation_value_text(point.variation));
    if (!figures.empty())
      print_safe_line(stdout,
                      concat(measure_name(measure, asked.phrases),
                             measure.kind == CurveMeasure::Kind::answer ? " Yes in " : ": ", figures, "."));
  }
}

}  // namespace

SweepRow play_sweep_row(const Protocol<Command>& protocol, const Scenario& scenario, uint64_t seeds,
                        const TableArguments& arguments) {
  OrderedJobs<SeedResult> runs(seeds, arguments.jobs, [&](uint64_t i) {
    const uint64_t seed = arguments.first_seed + i;
    return arguments.vary ? play_seed(protocol, with_phase_of_seed(scenario, seed), seed, true)
                          : play_seed(protocol, scenario, seed);
  });
  SweepRow row{&protocol};
  while (row.seeds() < seeds) row.add(runs.next());
  return row;
}

int sweep_scenario(const TableArguments& arguments) {
  const Result<SweepPlan> plan =
      open_sweep(arguments).and_then([&](const SweepSource& source) { return source.plan(arguments); });
  if (!plan) return bad_input(plan.error().text);
  Result<std::vector<SweepRow>> rows = play_sweep_rows(*plan, arguments);
  if (!rows) return bad_input(rows.error().text);
  std::stable_sort(rows->begin(), rows->end(), ranks_before);

  print_safe_line(sweep_notes(arguments), concat(sweep_headline(*rows), ". ", sweep_remarks(*rows)));
  print_sweep_setup(*plan, arguments);
  if (arguments.csv) {
    std::fputs(sweep_csv(*rows).c_str(), stdout);
  } else if (arguments.json) {
    for (const SweepRow& row : *rows)
      print_json_row(sweep_row_json<Json>(row), plan->scenario.edited_source, row);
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
  const Result<SweepSource> source = open_sweep(arguments);
  if (!source) return bad_input(source.error().text);
  const auto label = [](const Variation& variation) {
    return concat(variation_name(variation), "=", variation_value_text(variation));
  };
  // A value that does not fit is refused before any is played.
  std::vector<CurvePoint> points;
  for (const Variation& variation : *variations) {
    Result<SweepPlan> plan = source->plan(arguments, &variation);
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
  const CurveQuestions asked = curve_questions(*source->run);
  if (arguments.csv)
    std::fputs(curve_csv(points, asked).c_str(), stdout);
  else
    for (const Protocol<Command>* protocol : curve_protocols(points))
      print_curve(points, protocol, asked, arguments);
  return is_unsafe ? kNotHeld : kHeld;
}

}  // namespace paxoscope::command
