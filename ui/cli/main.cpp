// The headless command: runs scenarios, lists rules, measures, serves.
#include <sys/stat.h>

#include <cstdio>
#include <memory>
#include <new>
#include <string>

#include <CLI/CLI.hpp>

#include "node/platform/file_size_limit.h"
#include "ui/arguments/help.h"
#include "ui/arguments/option_readers.h"
#include "ui/cli/command.h"
#include "ui/cli/installation.h"
#include "ui/cli/lifeline.h"
#include "ui/cli/list.h"
#include "ui/cli/mark.h"
#include "ui/cli/serve/live_commands.h"
#include "ui/cli/open.h"
#include "ui/cli/serve/serve_options.h"
#include "ui/cli/solve.h"
#include "ui/cli/test_command.h"
#include "swarm/swarm_case.h"

namespace paxoscope::command {

int bad_input(const std::string& text) {
  print_safe_line(stderr, "paxoscope: " + text);
  return kBadInput;
}

int refuse_without_servers(std::string_view what) {
  return bad_input(concat("'", what, "' is not in this build, which has no servers. Use a package for Linux on x86-64, or build from "
                          "source with Boost, xxHash and OpenSSL (see 'Installing' in the manual)"));
}

namespace {

constexpr const char* kScenarioFileHelp = "Scenario file (TOML), or the ID of a built-in scenario (see 'paxoscope list').";
constexpr const char* kJobsHelp = "Number of threads. Default: one per core. The results do not depend on it.";
constexpr const char* kScenarioProtocolHelp = "Protocol ID, such as raft or omnipaxos. Default: the scenario's first protocol.";
constexpr const char* kSeedHelp = "Random seed, in place of the scenario's. The same seed always gives the same run.";
constexpr const char* kWithoutHelp = "Disable a rule, such as P5.session (see 'paxoscope rules'). May be repeated.";
constexpr const char* kJsonHelp = "Print the result as one JSON object.";

std::string profile_help() {
  std::string text = "Which faults to emphasize:";
  for (const SwarmProfile& profile : swarm_profiles()) text += concat("\n  ", profile.id, ": ", profile.text);
  return text;
}

void describe_open(CLI::App& command, OpenArguments& to) {
  command.add_option("TARGET", to.targets,
                     "A built-in scenario's ID, a scenario file, a shared link, a history file, or the trace files\n"
                     "of one cluster. Default: the start page.");
  command.add_option("--port", to.port, "Port to listen on (localhost only), or 0 for any free port. Default: the first free port from 8080.")
      ->check(CLI::Range(0, 65535));
  command.add_flag("--no-browser", to.no_browser, "Print the URL without starting a browser.");
}

void describe_check_trace(CLI::App& command, CheckTraceArguments& to) {
  command.add_option("FILE", to.files, "The traces of one cluster, or '-' for standard input.")->required();
  command.add_flag("--json", to.json, kJsonHelp);
  command.footer("Exit code: 0 if the events prove no violation, 1 if they prove one, 2 for invalid input or an inconclusive check.");
}

void describe_mark(CLI::App& command, MarkArguments& to) {
  command.add_option("PATH", to.paths, "Directories or text files with hand-in codes, or '-' for standard input.")->required();
  command.add_option("--assignment", to.assignment, "The link that the students were given, or a file that contains it.")->required();
  command.add_option("--class-list", to.class_list, "A file with the students' names, one per line or as CSV. Each student gets one row.");
  CLI::Option* json = command.add_flag("--json", to.json, kJsonHelp);
  command.add_flag("--csv", to.csv, "Print the results as CSV.")->excludes(json);
  command.footer("Exit code: 0 if every hand-in was marked, 1 if a file, row or code was rejected, is a duplicate or matches nobody, 2 for invalid input.");
}

void describe_solve(CLI::App& command, SolveArguments& to) {
  command.add_option("KIND", to.kind, "What the file holds: logs, paxos (states or messages), history or clocks.")->required();
  command.add_option("FILE", to.file, "The question as text, or '-' for standard input.")->required();
  command.add_option("--protocol", to.protocol, "For logs: raft, omnipaxos, multipaxos or vr. Default: raft.");
  command.add_flag("--json", to.json, kJsonHelp);
  command.footer("Exit code: 0 if the question was answered, whatever the answers are, 2 for invalid input.");
}

void describe_list(CLI::App& command, ListArguments& to) { command.add_flag("--json", to.json, "Print one JSON line per scenario."); }

void describe_run(CLI::App& command, RunArguments& to) {
  command.add_option("FILE", to.file, kScenarioFileHelp);
  CLI::Option* link = command.add_option("--link", to.link,
                                         "Replay a shared link up to the event it points to, instead of FILE.\n"
                                         "With '-', read one link per line from standard input (requires --json).");
  command.add_option("--protocol", to.protocol, kScenarioProtocolHelp)->excludes(link);
  command.add_option("--seed", to.seed, kSeedHelp)->default_str("1")->excludes(link);
  command.add_option("--until", to.until, "Stop at this simulated time, such as 1500ms.")->excludes(link);
  command.add_option("--without", to.without, kWithoutHelp)->expected(1)->take_all()->excludes(link);
  command.add_flag("--answers", to.answers,
                   "Print who can win and what can still be committed, lost or chosen: for typed logs at the start, otherwise where the run stops.");
  command.add_flag("--story", to.story, "Print the run's story: the steps at which the lab's Next stops, each with its reason.");
  command.add_flag("--odds", to.odds, "For each outcome of the whole experiment, print whether it was luck, and what would have changed it.");
  command.add_flag("--print-link", to.print_link, "Print a link that opens this run at its last event.");
  command.add_flag("--json", to.json, kJsonHelp);
  command.add_option("--trace", to.trace, "Write a trace of the run's events to this file.");
  command.add_option("--trace-format", to.trace_format,
                     "Format of the trace: paxoscope (a list of events), live (as real servers write it, with their state),\n"
                     "etcd (etcd's trace events; Raft only) or shiviz (a ShiViz log).")
      ->capture_default_str();
  CLI::Option* metrics = command.add_option("--metrics", to.metrics, "Write latency and throughput over time to this CSV file, and print a summary.");
  command.add_option("--window", to.window, "Length of each row's time window in the metrics.")->capture_default_str()->needs(metrics);
  command.add_option("--seeds", to.seeds, "Measure this many consecutive seeds, starting with the run's seed.")->capture_default_str()->needs(metrics);
  command.add_option("--compare", to.compare, "Also measure this protocol, with the same faults and workload.")->needs(metrics);
  command.footer("Exit code: 0 if all expectations and invariants hold, 1 if one does not, 2 for invalid input.");
}

void describe_fuzz(CLI::App& command, FuzzArguments& to) {
  command.add_option("--target", to.target, "What to test: the protocol alone, or the whole server of 'paxoscope serve' around it.")
      ->check(CLI::IsMember({"protocol", "server"}))->capture_default_str();
  command.add_option("--protocol", to.protocol, "Protocol to test. With --target server, the default is each one in turn.")->capture_default_str();
  command.add_option("--seeds", to.seeds, "Number of runs, each with its own seed.")->capture_default_str();
  command.add_option("--first-seed", to.first_seed, "Seed of the first run. Give each machine its own range to split the work.")
      ->capture_default_str();
  command.add_option("--profile", to.profile, profile_help());
  command.add_option("--without", to.without, kWithoutHelp)->expected(1)->take_all();
  command.add_option("--servers", to.servers, "Number of servers. Default: each seed draws one.")->check(CLI::Range(1, 16));
  command.add_option("--liars", to.liars, "Number of Byzantine servers, such as 2, f or f+1, where the protocol tolerates f. Default: up to f.");
  command.add_flag("--textbook", to.textbook, "Run the protocol as in its paper, with every optimization off.");
  command.add_option("--optimization", to.optimizations, "Turn one optimization on or off, as NAME=on or NAME=off. Repeatable.")
      ->expected(1)->take_all();
  command.add_flag("--keep-going", to.keep_going, "Continue after a failure instead of stopping at the first one.");
  command.add_flag("--violations-only", to.violations_only, "Fail only on safety violations. Stalls are counted but not reported.");
  command.add_option("--out", to.out, "Directory for the minimized scenarios that reproduce failures.")->capture_default_str();
  command.add_option("--jobs", to.jobs, kJobsHelp)->check(CLI::Range(1, 1024));
  command.add_flag("--json", to.json, "Print JSON lines: one per failure, then a summary.");
  command.add_option("--replay", to.replay, "With --target server: play this saved case instead of seeds, and write its trace.")
      ->excludes("--protocol", "--seeds", "--first-seed", "--keep-going", "--jobs");
  command.parse_complete_callback([&command, &to] {
    to.names_protocol = command.count("--protocol") != 0;
    if (to.replay && to.target != "server")
      throw CLI::ValidationError("--replay requires --target server; replay a scenario with 'paxoscope run FILE'");
    for (const char* flag : {"--profile", "--without", "--textbook", "--optimization"})
      if (to.target == "server" && command.count(flag) != 0)
        throw CLI::ValidationError(concat(flag, " cannot be combined with --target server, which runs the protocols as 'serve' does"));
    for (const char* flag : {"--servers", "--liars"})
      if (to.target == "server" && command.count(flag) != 0)
        throw CLI::ValidationError(concat(flag, " cannot be combined with --target server, which draws its own clusters of correct servers"));
  });
  command.footer("Exit code: 0 if no run fails, 1 if one does, 2 for invalid input.");
}

void describe_explore(CLI::App& command, ExploreArguments& to) {
  command.add_option("FILE", to.file, kScenarioFileHelp);
  CLI::Option* explored = command.add_option("--link", to.link, "Start from the state in a shared link, instead of FILE.");
  command.add_option("--protocol", to.protocol, kScenarioProtocolHelp)->excludes(explored);
  command.add_option("--seed", to.seed, kSeedHelp)->default_str("1")->excludes(explored);
  command.add_option("--until", to.until, "Run the scenario to this simulated time, such as 150ms, and search from there.")
      ->excludes(explored);
  command.add_option("--without", to.without, kWithoutHelp)->expected(1)->take_all()->excludes(explored);
  command.add_option("--goal", to.goals, "Condition to reach, such as 'violation' or 'chosen x=1'. If repeated, all must hold.")
      ->expected(1)->take_all()->required();
  command.add_option("--propose", to.wishes, "A client request that may arrive at any time, such as 'A x=1'. May be repeated.")
      ->expected(1)->take_all();
  command.add_option("--timers", to.timers, "Maximum number of timeouts in a run.")->capture_default_str();
  command.add_option("--crashes", to.crashes, "Maximum number of crashes in a run. A crashed server may restart.")->capture_default_str();
  command.add_option("--repeats", to.repeats, "Maximum number of duplicated messages in a run.")->capture_default_str();
  command.add_option("--lies", to.lies, "Maximum number of messages that Byzantine servers alter in a run.")
      ->check(CLI::Range(0, 1000))->capture_default_str();
  command.add_option("--threads", to.threads, "Number of threads. Default: one per core.")->check(CLI::Range(1, 256));
  command.add_option("--states", to.situations, "Maximum number of distinct states to visit.")
      ->check(CLI::Range(1, 50'000'000))->capture_default_str();
  command.add_flag("--json", to.json, kJsonHelp);
  command.footer("Exit code: 0 if the goal is reachable, 1 if it is not within the bounds, 2 for invalid input, 3 if --states was reached.");
}

void describe_exam(CLI::App& command, ExamArguments& to) {
  command.add_option(
      "--kind", to.kind,
      "Generate only questions of this kind, such as 1 (elections). Default: kinds 1 to 22 in turn.");
  command
      .add_option("--skip", to.skipped,
                  "Leave out a kind, such as 13 or 24 (shadow-log futures, which no paper has). Repeatable.")
      ->expected(1)
      ->take_all();
  command.add_flag("--textbook")->description("Ask about the protocols as in their papers. This is always on.");
  command.add_flag("--all-kinds", to.all_kinds, "Without --kind, also ask the kinds after 22.");
  command.add_flag("--separate-events")->description("In clock questions, count a receipt and its reply as two events. This is always on.");
  command.add_option("--seed", to.seed,
                     "Seed of the first question. The same seed always gives the same questions.\n"
                     "Default: 1, or with --sheet a random seed, which is printed.");
  command.add_option("--level", to.level, "Difficulty: easy, medium or hard.")->capture_default_str();
  command.add_option("--count", to.count, "Number of questions.")->check(CLI::Range(1, 1'000'000))->capture_default_str();
  command.add_flag("--json", to.json, "Print one JSON line per question.");
  command.add_option("--sheet", to.sheet, "Write a printable exam sheet, followed by its answer key, to this HTML file.");
  command.add_option("--copies", to.copies, "Number of sheets for --sheet, each with different questions.")
      ->check(CLI::Range(1, 500))->capture_default_str();
  command.add_option("--check", to.check, "Decode a student's result code and print the score. Codes are not tamper-proof.");
}

void describe_table(CLI::App& command, TableArguments& to) {
  CLI::Option* scenario = command.add_option("scenario", to.scenario, "Test the faults of this file, built-in scenario or link, as Test on all protocols does.");
  command.add_option("--protocol", to.protocol, "Measure only this protocol. Default: all that replicate a log.");
  command.add_option("--seeds", to.seeds, "Number of runs per row. For a scenario or the atlas, the default is 20.")
      ->capture_default_str()->each([&to](const std::string&) { to.has_seeds = true; });
  command.add_option("--first-seed", to.first_seed, "Seed of each row's first run.")->capture_default_str();
  command.add_option("--shard", to.shard, "Compute only part I of N, written I/N. Parts 1 to N, concatenated, form the whole table.")
      ->capture_default_str()->excludes(scenario);
  command.add_option("--jobs", to.jobs, kJobsHelp)->check(CLI::Range(1, 1024));
  command.add_flag("--json", to.json, "Print one JSON line per row.");
  command.add_flag("--csv", to.csv, "Print a scenario's rows as CSV.")->needs(scenario)->excludes("--json");
  command.add_option("--vary", to.vary, "Repeat a scenario's test for several timeouts, latencies, loss rates, cluster sizes or times of an action.")
      ->needs(scenario)->excludes("--shard");
  command.add_flag("--atlas", to.atlas, "Print the data of the partition atlas as JSON lines.")
      ->excludes(scenario)->excludes("--protocol")->excludes("--first-seed");
}

void describe_rules(CLI::App& command, RulesArguments& to) {
  command.add_option("--protocol", to.protocol, "List only this protocol's rules.");
  command.add_flag("--json", to.json, "Print the rules as one JSON object.");
  command.add_option("--pages", to.pages, "Write one Markdown page per protocol into this directory.")->check(CLI::ExistingDirectory);
}

void describe_lesson(CLI::App& command, LessonArguments& to) {
  command.add_option("FILE", to.files, "Lesson files (TOML), in teaching order.")->required();
  command.add_option("--seeds", to.seeds, "Play each lesson with seeds 1 to this number.")
      ->check(CLI::Range(1, 1000))->capture_default_str();
  command.add_flag("--strict", to.strict, "Fail on warnings about pictures too.");
  command.footer("Exit code: 0 if every lesson passes, 1 if one has problems, 2 for invalid input.");
}

void describe_bench(CLI::App& command, BenchArguments& to) {
  command.add_flag("--json", to.json, kJsonHelp);
  command.add_option("--files", to.files,
                     "Also measure with every write synced to disk, using three temporary files in this directory.");
  command.add_flag("--quick", to.quick, "Do one hundredth of the work: a smoke test, too short for reliable timings.");
}

void describe_check_history(CLI::App& command, CheckHistoryArguments& to) {
  command.add_option("FILE", to.files,
                     "Histories of up to 2 GiB each, or '-' for standard input. The format is detected:\n"
                     "JSON lines, a JSON array, Jepsen EDN or Jepsen log text.")
      ->required();
  command.add_option("--consistency", to.consistency, "The property to check. With sequential, the report also says whether the history is linearizable.")
      ->check(CLI::IsMember({"linearizable", "sequential"}))->capture_default_str();
  command.add_option("--model", to.model, "register, cas-register or kv. Default: detected from the operations.");
  command.add_option("--initial", to.initial, "Initial value of every key, such as 0. Default: null for registers, \"\" for kv.");
  command.add_option("--independent", to.independent,
                     "Whether values are Jepsen [key value] pairs. If this is set to yes or no, collections are allowed as values.")
      ->check(CLI::IsMember({"auto", "yes", "no"}))->capture_default_str();
  command.add_option("--null-reads", to.null_reads, "What a read of null means: the key is absent, or it may hold any value (as in Knossos).")
      ->check(CLI::IsMember({"absent", "any"}))->capture_default_str();
  command.add_option("--failed-cas", to.failed_cas, "Whether to ignore a failed cas, or to treat it as a mismatch with the expected value.")
      ->check(CLI::IsMember({"ignore", "mismatch"}))->capture_default_str();
  command.add_option("--steps", to.steps, "Maximum number of search steps per file. Default: 50 million, more for long histories.");
  command.add_option("--memory", to.memory_mib, "Maximum size of the search cache in MiB. Default: 96, more for long histories.")
      ->check(CLI::Range(1, 1 << 20));
  command.add_flag("--json", to.json, "Print one JSON line per file.");
  command.add_option("--html", to.html, "Draw the history and its verdict in this self-contained HTML file. Requires a single FILE.");
  command.footer("Exit code: 0 if every history has the property, 1 if one does not, 2 for invalid input or an inconclusive search.");
}

/// A subcommand: what `describe` lets a person say of its arguments, `run` is called with; `code` becomes what it returns.
template <class Arguments>
void add(CLI::App& app, int& code, const char* name, const char* what, int (*run)(const Arguments&),
         void (*describe)(CLI::App&, Arguments&), Arguments initial = {}) {
  const auto arguments = std::make_shared<Arguments>(std::move(initial));
  CLI::App* command = app.add_subcommand(name, what);
  describe(*command, *arguments);
  command->callback([=, &code] { code = run(*arguments); });
}

#ifdef PAXOSCOPE_SERVERS

void describe_certificates(CLI::App& command, CertificatesArguments& to) {
  command.add_option("FOLDER", to.folder, "Directory of the certificate authority. Created if it does not exist.")->required();
  command.add_option("HOST", to.hosts,
                     "A server's host name or IP address, or several separated by commas. Each HOST gets a directory for --tls.");
  command.add_option("--client", to.clients, "Also create a client certificate with this name; it cannot act as a server. May be repeated.")
      ->allow_extra_args(false);
}

void add_server_subcommands(CLI::App& app, int& code) {
  add(app, code, "serve", "Run one server of a replicated key-value store that speaks the Redis protocol", serve, describe_serve);
  add(app, code, "serve-register", "Run one server of a leaderless quorum register (serve --protocol register)",
      serve, describe_serve_register);
  add(app, code, "cluster", "Run three local servers in a temporary directory, with a live view", run_cluster, describe_cluster);
  add(app, code, "watch", "Show a running cluster in the live view, or save its trace", watch_cluster, describe_watch);
  add(app, code, "certificates", "Create TLS certificates for servers and clients", certificates, describe_certificates);
}

#else

/// Each subcommand accepts any arguments, so that the user learns that it is missing rather than what it requires.
void add_server_subcommands(CLI::App& app, int& code) {
  for (const char* name : {"serve", "serve-register", "cluster", "watch", "certificates"}) {
    CLI::App* command = app.add_subcommand(name, "Not in this build; run it to see where to get it");
    command->prefix_command()->set_help_flag();
    command->callback([name, &code] { code = refuse_without_servers(name); });
  }
}

#endif

int dispatch(int argc, char** argv) {
  CLI::App app{"Paxoscope: visualize, simulate, test and run consensus protocols.", "paxoscope"};
  use_fixed_help_layout(app);
  app.require_subcommand(1);
  app.set_version_flag("--version", concat("paxoscope ", program_version()), "Print the version number and exit");
  app.failure_message([](const CLI::App*, const CLI::Error& error) { return std::string(error.what()); });
  int code = kBadInput;
  add(app, code, "open", "Serve the visualizer on localhost and open it in a browser", open_visualizer, describe_open);
  add(app, code, "list", "List the built-in scenarios", list_scenarios, describe_list);
  add(app, code, "run", "Simulate a scenario and check its expectations and the protocol's invariants", run, describe_run);
  add(app, code, "fuzz", "Test a protocol under randomized faults", fuzz, describe_fuzz);
  TestArguments test;
  test.command = take_node_command(argc, argv);
  add(app, code, "test", "Find the bug in your own Raft or key/value lab (MIT 6.5840), or in a Maelstrom node", test_program, describe_test, std::move(test));
  add(app, code, "explore", "Model-check a scenario: find a shortest run that reaches a goal", explore, describe_explore);
  add(app, code, "exam", "Generate exam questions and answers from simulated runs", exam, describe_exam);
  add(app, code, "solve", "Answer an exam question about logs, Paxos acceptors, a history or clocks", solve_file, describe_solve);
  add(app, code, "mark", "Mark an assignment by replaying the students' hand-in codes", mark_codes, describe_mark);
  add(app, code, "table", "Measure how each protocol copes with partial connectivity", table, describe_table);
  add(app, code, "rules", "List each protocol's rules and the switches that disable them", rules, describe_rules);
  add(app, code, "lesson", "Validate lesson files", lesson, describe_lesson);
  add(app, code, "bench", "Benchmark the library and the simulator on this machine", bench, describe_bench);
  add(app, code, "check-history", "Check whether a recorded client history is linearizable", check_history, describe_check_history);
  add(app, code, "check-trace", "Check the invariants that a recorded trace can prove or refute", check_trace, describe_check_trace);
  add_server_subcommands(app, code);
  use_shared_readers(app);
  app.footer("Run 'paxoscope SUBCOMMAND --help' for a subcommand's options.");
  try {
    app.parse(argc, argv);
  } catch (const CLI::Success& help) {
    return app.exit(help);
  } catch (const CLI::ParseError& error) {
    const std::vector<CLI::App*> chosen = app.get_subcommands();
    if (chosen.empty() && argc > 1)
      return bad_input(concat(argv[1][0] == '-' ? "unknown option " : "unknown subcommand ", quote(argv[1]), " (see paxoscope --help)"));
    return bad_input(concat(error.what(), " (see paxoscope ", chosen.empty() ? "" : chosen.front()->get_name() + " ", "--help)"));
  } catch (const std::bad_alloc&) {
    return bad_input("out of memory");
  }
  return code;
}

/// Returns `code`, unless the standard output is a file that lacks part of what was printed.
int check_standard_output(int code) {
  const bool is_whole = std::fflush(stdout) == 0 && std::ferror(stdout) == 0;
  struct stat output {};
  if (is_whole || ::fstat(fileno(stdout), &output) != 0 || !S_ISREG(output.st_mode)) return code;
  return bad_input("cannot write all of the standard output; check the free disk space and the file size limit (ulimit -f)");
}

}  // namespace

}  // namespace paxoscope::command

int main(int argc, char** argv) {
  paxoscope::command::stop_when_launcher_ends();
  paxoscope::native::platform::survive_file_size_limit();
  return paxoscope::command::check_standard_output(paxoscope::command::dispatch(argc, argv));
}
