// paxoscope run
#include <algorithm>
#include <cstdio>
#include <fstream>

#include "base/hash.h"
#include "base/json_writer.h"
#include "base/text.h"
#include "node/platform/file_size_limit.h"
#include "node/platform/output_file.h"
#include "ui/cli/command.h"
#include "engine/export/diagrams.h"
#include "engine/export/etcd_trace.h"
#include "engine/export/trace.h"
#include "ui/cli/open_run.h"
#include "ui/cli/reports/run_answers.h"
#include "ui/cli/reports/run_metrics.h"
#include "ui/cli/reports/run_progress.h"
#include "ui/cli/run_odds.h"
#include "ui/cli/run_story.h"
#include "engine/file/warnings.h"
#include "engine/link/link.h"
#include "engine/run/completeness.h"
#include "analysis/metrics/experiment.h"
#include "engine/recording/live_trace.h"
#include "world/initial_logs.h"

namespace paxoscope::command {

namespace {

/// JSON has the servers' letters, also in its sentences.
bool uses_names(const RunArguments& arguments) { return !arguments.json; }

AskedRun asked_of(const RunArguments& arguments) {
  return {arguments.file, arguments.protocol, arguments.seed, arguments.until, arguments.without, uses_names(arguments)};
}

Json summary_json(const RunSummary& summary) {
  Json json;
  json["scenario"] = summary.scenario;
  json["protocol"] = summary.protocol;
  json["seed"] = std::to_string(summary.seed);
  json["events"] = summary.events;
  json["time_us"] = summary.time_us;
  json["state_hash"] = hex16(summary.state_hash);
  json["servers"] = Json::array();
  for (const auto& server : summary.servers) {
    json["servers"].push_back(Json{{"id", server_label(server.id)}, {"decided", server.decided}});
    if (!summary.has_log) json["servers"].back()["held"] = server.held;
  }
  json["leader_changes"] = summary.leader_changes;
  json["elected_leader_changes"] = summary.elected_leader_changes;
  json["longest_stall_us"] = summary.longest_stall_us;
  json["violations"] = Json::array();
  for (const Violation& violation : summary.violations)
    json["violations"].push_back(Json{{"check", violation.check},
                                      {"event", violation.events.empty() ? 0 : violation.events.back()},
                                      {"text", violation.text}});
  json["expectations"] = Json::array();
  for (const ExpectationResult& result : summary.expectations)
    if (result.known) json["expectations"].push_back(Json{{"text", result.text}, {"held", result.held}});
  json["futures"] = Json{{"resolved", summary.futures.resolved},
                         {"cancelled", summary.futures.cancelled},
                         {"pending", summary.futures.pending},
                         {"unknown", summary.futures.unknown}};
  json["cut_short"] = summary.cut_short;
  json["unreached_steps"] = Json::array();
  for (const UnreachedStep& step : summary.unreached_steps)
    json["unreached_steps"].push_back(Json{{"step", step.number}, {"text", step.text}});
  return json;
}

void print_text(const Scenario& scenario, const RunSummary& summary, const std::vector<std::string>& progress) {
  say(scenario.title, ": ", summary.protocol, ", seed ", summary.seed);
  say("  ", summary.events, " events in ", time_label(summary.time_us), ", state ", hex16(summary.state_hash));
  std::string counts;
  for (const auto& server : summary.servers)
    counts += concat("  ", server_name(scenario.world.names, server.id), " ", summary.has_log ? server.decided : server.held);
  if (summary.has_log) {
    say("  decided:", counts);
    say("  elected leader changes: ", summary.elected_leader_changes, ", deciding ballot changes: ", summary.leader_changes,
        ", longest stall: ", time_label(summary.longest_stall_us));
  } else {
    const RunSummary::Futures& ended = summary.futures;
    say("  keys with a value:", counts);
    say("  operations: ", ended.resolved, " completed, ", ended.pending, " pending, ", ended.unknown, " unknown");
  }
  for (const std::string& line : progress) say(line);
  for (const Violation& violation : summary.violations)
    say("  VIOLATION ", violation.check, " at event ", violation.events.empty() ? 0 : violation.events.back(), ": ", violation.text);
  for (const ExpectationResult& result : summary.expectations)
    say("  ", !result.known ? "pending " : result.held ? "met     " : "NOT MET ", "  ", result.text);
  if (summary.unreached_steps.empty()) return;
  const UnreachedStep& first = summary.unreached_steps.front();
  const uint32_t last = summary.unreached_steps.back().number;
  say("  step ", first.number, " was never reached (", first.text, ")",
      last == first.number ? "" : last == first.number + 1 ? concat(", nor was step ", last) : concat(", nor were steps ", first.number + 1, " to ", last));
}

/// A run passes or fails here, so actions that it never reached count as a failed expectation.
RunSummary judged_summary(const Run& run) {
  RunSummary summary = summarize(run);
  if (auto missed = missed_actions(run, summary)) summary.expectations.push_back(std::move(*missed));
  return summary;
}

/// Violations count against a run unless it expects them.
bool held(const Scenario& scenario, const RunSummary& summary) {
  bool expected = false;
  for (const Expectation& expectation : scenario.expectations)
    expected = expected || expectation.kind == Expectation::Kind::violated;
  if (!summary.violations.empty() && !expected) return false;
  for (const ExpectationResult& result : summary.expectations)
    if (result.known && !result.held) return false;
  return true;
}

/// What is wrong with the wish for a trace, or nothing.
std::string trace_problem(const RunArguments& arguments, const Run& run) {
  const std::string& format = arguments.trace_format;
  if (format != "paxoscope" && format != "live" && format != "etcd" && format != "shiviz")
    return "--trace-format: " + quote(format) + " is not a trace format; use paxoscope, live, etcd or shiviz";
  if (format != "paxoscope" && arguments.trace.empty()) return "--trace-format requires --trace OUT";
  if (format == "etcd" && !is_raft(run.options().protocol))
    return "--trace-format etcd requires Raft, but this run uses " + quote(run.options().protocol) +
           "; add --protocol raft";
  return {};
}

Result<void> write_trace(const std::string& format, Run& run, std::ostream& trace) {
  if (format == "etcd") return write_etcd_trace(run, trace);
  if (format == "live") write_live_trace(run, [&trace](const std::string& lines) { trace << lines; });
  else if (format == "shiviz") trace << shiviz_log(run);
  else write_trace_lines(run, 0, [&trace](const std::string& line) { trace << line << '\n'; });
  return {};
}

std::vector<std::string> warnings_of(const Run& run) { return scenario_warnings(run.scenario(), run.options().protocol); }

/// Calls `read` at the moment that --answers is about: the start if logs were typed and no other moment was named.
template <class Read>
auto read_answers(const RunArguments& arguments, const Opened& opened, Read read) {
  Run& run = *opened.run;
  const uint64_t event = run.event();
  if (has_initial_state(run.scenario().world) && arguments.until.empty() && !opened.at) run.seek(0);
  auto answers = read(run);
  run.seek(event);
  return answers;
}

Json result_json(const RunArguments& arguments, const Opened& opened) {
  Json json = summary_json(judged_summary(*opened.run));
  json["warnings"] = warnings_of(*opened.run);
  if (arguments.json) json["progress"] = progress_json(opened.run->simulation());
  if (arguments.print_link) json["link"] = encode_link(link_to(*opened.run, opened.source));
  if (arguments.answers && arguments.json) json["answers"] = read_answers(arguments, opened, answers_json);
  return json;
}

Result<ExperimentOptions> metrics_options(const RunArguments& arguments, const Opened& opened) {
  const auto window_us = parse_duration(arguments.window);
  if (!window_us) return fail("--window: " + window_us.error().text);
  const ExperimentOptions options{*window_us, arguments.seeds, opened.until_us};
  if (const auto valid = check_experiment_options(*opened.run, options); !valid) return fail("--metrics: " + valid.error().text);
  const std::vector<std::string> known = known_protocols();
  if (!arguments.compare.empty() && std::find(known.begin(), known.end(), arguments.compare) == known.end())
    return fail(concat("--compare: unknown protocol ", quote(arguments.compare), " (see paxoscope rules)"));
  return options;
}

/// Measures the run to its end or to --until, past any violation, and writes the CSV file.
Result<std::vector<MetricsSeries>> write_metrics(const RunArguments& arguments, const ExperimentOptions& options, Run& run,
                                                 const native::OutputFile& file) {
  if (!arguments.compare.empty())
    if (const auto compared = run.stand_beside(RightSide{arguments.compare}); !compared) return fail("--compare: " + compared.error().text);
  Experiment experiment(run, options);
  experiment.finish();
  if (const auto written = file.write(metrics_csv(experiment.series())); !written) return fail(written.error().text);
  return experiment.series();
}

/// Returns no file if `flag` was not given.
Result<std::optional<native::OutputFile>> claim_run_output(const char* flag, const std::string& path, native::OutputKind kind,
                                                           const std::vector<std::string>& other_paths) {
  if (path.empty()) return std::optional<native::OutputFile>();
  return native::OutputFile::claim(flag, path, kind, other_paths).map([](const native::OutputFile& file) { return std::optional(file); });
}

/// Tells the story of a run that has been played, and that a violation may have stopped early.
Result<ToldStory> story_so_far(const Opened& opened) {
  return tell_story(*opened.run, opened.until_us, opened.run->violated() ? opened.run->event() : UINT64_MAX);
}

int run_one(const RunArguments& arguments, Opened opened) {
  Run& run = *opened.run;
  if (const std::string problem = trace_problem(arguments, run); !problem.empty()) return bad_input(problem);
  const Result<ExperimentOptions> measuring = arguments.metrics.empty() ? ExperimentOptions{} : metrics_options(arguments, opened);
  if (!measuring) return bad_input(measuring.error().text);
  if (const Result<ToldStory> story = arguments.story ? tell_story(run, 0) : ToldStory(); !story) return bad_input("--story: " + story.error().text);
  const auto odds = arguments.odds ? report_odds(run) : std::vector<OddsReport>();
  if (!odds) return bad_input("--odds: " + odds.error().text);
  const auto trace_file = claim_run_output("--trace", arguments.trace, native::OutputKind::simulated_trace, {arguments.file, arguments.metrics});
  if (!trace_file) return bad_input(trace_file.error().text);
  const auto metrics_file = claim_run_output("--metrics", arguments.metrics, native::OutputKind::metrics, {arguments.file});
  if (!metrics_file) return bad_input(metrics_file.error().text);
  std::ofstream trace;
  if (*trace_file) {
    trace.open((*trace_file)->path(), std::ios::binary | std::ios::trunc);
    if (!trace) return bad_input("cannot write " + arguments.trace);
  }
  for (const std::string& warning : warnings_of(run)) bad_input("warning: " + warning);
  play(opened);
  if (trace.is_open()) {
    if (const auto written = write_trace(arguments.trace_format, run, trace); !written)
      return bad_input(written.error().text);
    if (!trace.flush())
      return bad_input(concat("--trace: cannot write ", arguments.trace, ": ", native::platform::describe_file_error(errno)));
  }
  const RunSummary summary = judged_summary(run);
  Json json = result_json(arguments, opened);  // Before --compare adds a second side to the run.
  const auto answers = arguments.answers && !arguments.json ? read_answers(arguments, opened, answer_lines) : std::vector<std::string>();
  const auto series = arguments.metrics.empty() ? std::vector<MetricsSeries>() : write_metrics(arguments, *measuring, run, **metrics_file);
  if (!series) return bad_input(series.error().text);
  if (arguments.json) {
    if (!series->empty()) json["metrics"] = metrics_json(*series);
    if (arguments.story) json["story"] = story_json(*story_so_far(opened));
    if (arguments.odds) json["odds"] = odds_json<Json>(*odds);
    say(json_line(json));
  } else {
    print_text(run.scenario(), summary, progress_lines(run.simulation()));
    print_metrics(*series);
    if (arguments.print_link) say("  ", json["link"].get<std::string>());
    for (const std::string& line : answers) say(line);
    if (arguments.story) print_story(*story_so_far(opened));
    if (arguments.odds) print_odds(*odds);
  }
  return held(run.scenario(), summary) ? kHeld : kNotHeld;
}

/// Reads the next line without its line ending, or returns false at the end of the input. It stops within a line that is longer than any link.
bool read_line(std::string& line) {
  line.clear();
  int c = std::getchar();
  if (c == EOF) return false;
  for (; c != EOF && c != '\n'; c = std::getchar()) {
    line += static_cast<char>(c);
    if (line.size() > kMaxLinkBytes + 1) return true;  // The longest link may be followed by a carriage return.
  }
  if (!line.empty() && line.back() == '\r') line.pop_back();
  return true;
}

/// One line of JSON for each link on standard input.
int run_links(const RunArguments& arguments) {
  int worst = kHeld;
  for (std::string line; read_line(line);) {
    auto opened = open_linked(line, uses_names(arguments));
    if (opened) {
      play(*opened);
      Json json = result_json(arguments, *opened);
      if (arguments.story) {
        const Result<ToldStory> story = story_so_far(*opened);
        json["story"] = story ? story_json(*story) : Json();
      }
      if (arguments.odds) json["odds"] = report_odds(*opened->run).map(odds_json<Json>).value_or(Json());
      say(json_line(json));
    } else {
      say(json_line(Json{{"error", opened.error().text}}));
    }
    const bool fine = opened && held(opened->run->scenario(), judged_summary(*opened->run));
    worst = std::max(worst, !opened ? kBadInput : fine ? kHeld : kNotHeld);
    if (line.size() > kMaxLinkBytes) break;  // The line may never end.
  }
  return worst;
}

}  // namespace

int run(const RunArguments& arguments) {
  if (arguments.file.empty() == arguments.link.empty()) return bad_input("run requires either a scenario FILE or --link, but not both");
  if (arguments.link == "-") {
    if (!arguments.json) return bad_input("--link - prints one line of JSON per link, so it requires --json");
    if (!arguments.trace.empty()) return bad_input("--trace cannot be combined with --link -, because a trace holds only one run");
    if (!arguments.metrics.empty()) return bad_input("--metrics cannot be combined with --link -; measure one link at a time");
    return run_links(arguments);
  }
  auto opened = arguments.link.empty() ? open_file(asked_of(arguments)) : open_linked(arguments.link, uses_names(arguments));
  if (!opened) return bad_input(opened.error().text);
  return run_one(arguments, std::move(*opened));
}

}  // namespace paxoscope::command
