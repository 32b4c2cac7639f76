// paxoscope table
#include <algorithm>
#include <cmath>
#include <cstdio>
#include <vector>

#include "base/text.h"
#include "kinds/kinds.h"
#include "ui/cli/command.h"
#include "fuzzing/ordered_jobs.h"
#include "scenarios/file/scenario.h"
#include "base/words.h"
#include "scenarios/link/link.h"
#include "scenarios/measure/survival.h"
#include "tester/json_writer.h"

namespace paxoscope::command {

namespace {

/// Of many seeds.
struct Spread {
  double least, median, most;
};
template <class Value>
Spread spread_of(std::vector<Value> values) {
  std::sort(values.begin(), values.end());
  const size_t middle = values.size() / 2;
  return {double(values.front()), double(values[middle]), double(values.back())};
}

struct Cell {
  uint64_t recovers = 0;
  Spread downtime_et, leader_changes;
  double answered = 0;  ///< share of the clients' operations
  std::string link;     ///< to the run with the median downtime
};

Cell play_cell(const Protocol<Command>& protocol, const std::string& text, const Scenario& scenario, const TableArguments& arguments) {
  Cell cell;
  std::vector<std::pair<TimeUs, uint64_t>> downtimes;
  std::vector<uint32_t> changes;
  uint64_t asked = 0, answered = 0;
  OrderedJobs<Survived> runs(arguments.seeds, arguments.jobs,
                             [&](uint64_t i) { return play_survival(protocol, scenario, arguments.first_seed + i); });
  for (uint64_t seed = arguments.first_seed; seed < arguments.first_seed + arguments.seeds; ++seed) {
    const Survived one = runs.next();
    cell.recovers += one.recovers ? 1 : 0;
    downtimes.emplace_back(one.downtime_us, seed);
    changes.push_back(one.leader_changes);
    asked += one.asked;
    answered += one.answered;
  }
  std::sort(downtimes.begin(), downtimes.end());
  const auto in_timeouts = [&](size_t at) { return double(downtimes[at].first) / double(kSurvivalTimeoutUs); };
  cell.downtime_et = {in_timeouts(0), in_timeouts(downtimes.size() / 2), in_timeouts(downtimes.size() - 1)};
  cell.leader_changes = spread_of(changes);
  cell.answered = asked == 0 ? 0 : double(answered) / double(asked);
  Link link;
  link.source = text;
  link.protocol = protocol.info().id;
  link.seed = std::to_string(downtimes[downtimes.size() / 2].second);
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
      const bool replicates = kind_of(info).elects_leaders && info.traits.keeps_disks && servers_per_fault(info) == kServersPerCrash;
      if (!replicates || (!only_protocol.empty() && only_protocol != info.id)) continue;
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
  const bool ends_script = index + 1 == rows.size() || rows[index + 1].script != row.script;
  const bool ends_protocol = ends_script || rows[index + 1].protocol != row.protocol;
  const Published* known = published(row.protocol->info().id, row.script->id);
  if (ends_protocol && known != nullptr && *known->difference != '\0') say("    ", known->difference);
  if (ends_script) say();
  std::fflush(stdout);
}

}  // namespace

int table(const TableArguments& arguments) {
  if (arguments.seeds == 0) return bad_input("--seeds must be at least 1");
  if (arguments.seeds > UINT64_MAX - arguments.first_seed) return bad_input("--first-seed plus --seeds must be less than 2^64");
  if (!arguments.protocol.empty() && find_protocol(arguments.protocol) == nullptr)
    return bad_input("--protocol: unknown protocol " + quote(arguments.protocol) + "; choose one of " + protocol_list());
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
