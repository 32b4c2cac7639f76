// paxoscope table
#include <algorithm>
#include <cmath>
#include <cstdio>
#include <vector>

#include "base/json_writer.h"
#include "base/text.h"
#include "ui/cli/command.h"
#include "ui/cli/sweep.h"
#include "fuzzing/ordered_jobs.h"
#include "analysis/atlas/atlas.h"
#include "engine/file/scenario.h"
#include "base/words.h"
#include "engine/link/link.h"
#include "analysis/benchmarks/survival.h"
#include "analysis/sweep/sweep_plan.h"

namespace paxoscope::command {

namespace {

/// Of many seeds.
struct Spread {
  double least, median, most;
};

struct Cell {
  uint64_t recovers = 0;  ///< Includes the unstable runs, which answer requests too.
  uint64_t unstable = 0;
  Spread downtime_et, leader_changes;
  double answered = 0;  ///< share of the clients' operations
  std::string link;     ///< to the run with the median downtime
};

Cell play_cell(const Protocol<Command>& protocol, const std::string& text, const Scenario& scenario, const TableArguments& arguments) {
  Cell cell;
  const SweepRow row = play_sweep_row(protocol, scenario, arguments.seeds, arguments);
  PAXO_ASSERT(row.incomplete.empty());  // Every protocol can perform these scripts.
  uint64_t asked = 0, answered = 0;
  for (const SeedResult& run : row.runs) {
    asked += run.requests;
    answered += run.completed_requests;
  }
  cell.unstable = row.count(RunOutcome::unstable);
  cell.recovers = row.count(RunOutcome::recovers) + cell.unstable;
  const auto in_timeouts = [](TimeUs time_us) { return double(time_us) / double(kSurvivalTimeoutUs); };
  const auto [shortest, longest] = std::minmax_element(row.runs.begin(), row.runs.end(),
                                                       [](const SeedResult& a, const SeedResult& b) { return a.downtime_us < b.downtime_us; });
  cell.downtime_et = {in_timeouts(shortest->downtime_us), in_timeouts(row.median().downtime_us), in_timeouts(longest->downtime_us)};
  const MetricSpread changes = row.leader_changes();
  cell.leader_changes = {double(changes.min), double(changes.median), double(changes.max)};
  cell.answered = asked == 0 ? 0 : double(answered) / double(asked);
  Link link;
  link.source = text;
  link.protocol = protocol.info().id;
  link.seed = std::to_string(row.median().seed);
  cell.link = encode_link(link);
  return cell;
}

void print_json(const ProtocolInfo& protocol, const SurvivalScript& script, uint32_t servers, const Cell& cell,
                const TableArguments& arguments) {
  const auto rounded = [](double value) { return std::round(value * 100) / 100; };
  const auto spread = [&](const Spread& of) {
    return Json{{"min", rounded(of.least)}, {"median", rounded(of.median)}, {"max", rounded(of.most)}};
  };
  Json json{{"protocol", protocol.id},
            {"name", protocol.name},
            {"script", script.id},
            {"text", script.text},
            {"servers", servers},
            {"first_seed", arguments.first_seed},
            {"seeds", arguments.seeds},
            {"recovers", cell.recovers},
            {"unstable", cell.unstable},
            {"downtime_timeouts", spread(cell.downtime_et)},
            {"leader_changes", spread(cell.leader_changes)},
            {"answered", rounded(cell.answered)}};
  if (const Published* known = published(protocol.id, script.id)) {
    json["published"] = known->recovers;
    if (*known->difference != '\0') json["difference"] = known->difference;
  }
  json["link"] = cell.link;
  say(json_line(json));
}

void print_line(const ProtocolInfo& protocol, const SurvivalScript& script, uint32_t servers, const Cell& cell,
                const TableArguments& arguments) {
  const Published* known = published(protocol.id, script.id);
  const char* mark = cell.recovers == arguments.seeds ? "yes" : cell.recovers == 0 ? "no" : "some";
  std::printf("  %-30s %7u  %-4s %5.1f%%  %5.1f %6.1f %6.1f  %3.0f %6.0f %3.0f  %8.1f%%  %s\n", protocol.name, servers, mark,
              100.0 * double(cell.recovers) / double(arguments.seeds), cell.downtime_et.least, cell.downtime_et.median,
              cell.downtime_et.most, cell.leader_changes.least, cell.leader_changes.median, cell.leader_changes.most,
              100 * cell.answered, known == nullptr ? "" : known->recovers ? "yes" : "no");
}

void print_heading(const SurvivalScript& script) {
  say(script.id, ": ", script.text);
  std::printf("  %52s  downtime (timeouts)  leader changes  requests   recovers in\n", "");
  std::printf("  %-30s servers  recovers       min median    max  min median max  completed  the paper\n", "protocol");
}

/// One protocol under one script with one cluster size. Rows are independent, so they can be computed anywhere.
struct TableRow {
  const SurvivalScript* script;
  const Protocol<Command>* protocol;
  uint32_t servers;
};

std::vector<TableRow> table_rows(const std::string& only_protocol) {
  std::vector<TableRow> rows;
  for (const SurvivalScript& script : survival_scripts())
    for (const Protocol<Command>* protocol : protocols()) {
      const ProtocolInfo& info = protocol->info();
      if (!is_compared_by_default(info) || (!only_protocol.empty() && only_protocol != info.id)) continue;
      for (const uint32_t servers : script.servers)
        if (servers != 0) rows.push_back({&script, protocol, servers});
    }
  return rows;
}

/// The half-open range of rows that the shard "I/N" computes.
Result<std::pair<uint64_t, uint64_t>> shard_range(std::string_view shard, uint64_t rows) {
  const size_t slash = shard.find('/');
  const auto index = read_number(shard.substr(0, slash), UINT32_MAX);
  const auto count = read_number(shard.substr(slash + 1), UINT32_MAX);
  if (slash == std::string_view::npos || !index || !count || *index == 0 || *index > *count)
    return fail("--shard: " + quote(shard) + " must have the form I/N with I from 1 to N, such as 3/16");
  return std::pair(rows * (*index - 1) / *count, rows * *index / *count);
}

/// Prints row `index` as text, with the heading before it and the note after it if they belong there.
void print_row(const std::vector<TableRow>& rows, size_t index, const Cell& cell, const TableArguments& arguments) {
  const TableRow& row = rows[index];
  if (index == 0 || rows[index - 1].script != row.script) print_heading(*row.script);
  print_line(row.protocol->info(), *row.script, row.servers, cell, arguments);
  if (cell.unstable > 0) say("    Leaders keep changing in ", cell.unstable, " of these runs.");
  const bool ends_script = index + 1 == rows.size() || rows[index + 1].script != row.script;
  const bool ends_protocol = ends_script || rows[index + 1].protocol != row.protocol;
  const Published* known = published(row.protocol->info().id, row.script->id);
  if (ends_protocol && known != nullptr && *known->difference != '\0') say("    ", known->difference);
  if (ends_script) say();
  std::fflush(stdout);
}

int print_atlas(const TableArguments& arguments) {
  const uint64_t seeds = arguments.has_seeds ? arguments.seeds : atlas::kAtlasSeeds;
  if (seeds > kMaxSweepSeeds) return bad_input(concat("--seeds must be at most ", kMaxSweepSeeds, " with --atlas"));
  const std::vector<atlas::Case> cases = atlas::all_cases();
  const auto range = shard_range(arguments.shard, cases.size() + 1);
  if (!range) return bad_input(range.error().text);
  OrderedJobs<std::string> lines(range->second - range->first, arguments.jobs, [&](uint64_t i) {
    const uint64_t line = range->first + i;
    return line == 0 ? atlas::header_line(seeds) : atlas::case_line(cases[line - 1], seeds);
  });
  for (uint64_t line = range->first; line < range->second; ++line) say(lines.next());
  return kHeld;
}

}  // namespace

int table(const TableArguments& arguments) {
  if (arguments.seeds == 0) return bad_input("--seeds must be at least 1");
  if (arguments.seeds > UINT64_MAX - arguments.first_seed) return bad_input("--first-seed plus --seeds must be less than 2^64");
  if (!arguments.protocol.empty() && find_protocol(arguments.protocol) == nullptr)
    return bad_input("--protocol: unknown protocol " + quote(arguments.protocol) + "; choose one of " + protocol_list());
  if (arguments.atlas) return print_atlas(arguments);
  if (!arguments.scenario.empty()) return arguments.vary ? vary_scenario(arguments) : sweep_scenario(arguments);
  const std::vector<TableRow> rows = table_rows(arguments.protocol);
  if (rows.empty()) bad_input("warning: the table covers only protocols that replicate a log on disk and need only a majority, so it has no rows for " + quote(arguments.protocol));
  const auto range = shard_range(arguments.shard, rows.size());
  if (!range) return bad_input(range.error().text);
  for (size_t index = range->first; index < range->second; ++index) {
    const TableRow& row = rows[index];
    const std::string text = survival_text(*row.script, row.servers);
    const auto scenario = load_scenario(text, row.script->id);
    if (!scenario) return bad_input(scenario.error().text);
    const Cell cell = play_cell(*row.protocol, text, *scenario, arguments);
    if (arguments.json)
      print_json(row.protocol->info(), *row.script, row.servers, cell, arguments);
    else
      print_row(rows, index, cell, arguments);
  }
  return kHeld;
}

}  // namespace paxoscope::command
