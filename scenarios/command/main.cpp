// The headless command: runs scenarios, lists rules, measures, serves.
#include <cstdio>
#include <memory>
#include <string>

#include <CLI/CLI.hpp>

#include "scenarios/command/command.h"
#include "swarm/swarm_case.h"

namespace paxoscope::command {

int bad_input(const std::string& text) {
  std::fprintf(stderr, "paxoscope: %s\n", text.c_str());
  return kBadInput;
}

namespace {

/// The first line of a parser's complaint.
std::string first_line(const std::string& text) { return text.substr(0, text.find('\n')); }

std::string profile_help() {
  std::string text = "Bias of the faults:";
  for (const SwarmProfile& profile : swarm_profiles())
    text += (text.back() == ':' ? " " : "; ") + std::string(profile.id) + " (" + profile.text + ")";
  return text;
}

/// What servers of all protocols are told.
void add_serve_options(CLI::App& command, ServeArguments& arguments) {
  command.add_option("--data", arguments.data, "The folder that it keeps everything in; made if it is not there");
  command.add_option("--id", arguments.id, "Which of the servers this is; a folder that was used before knows");
  command.add_option("--peers", arguments.peers,
                     "All servers, this one included: ID=HOST:PORT or ID=PORT on the loopback, with commas between; likewise");
  command.add_option("--clients", arguments.clients, "Where clients connect: HOST:PORT, PORT or off; default: 1000 above the port for servers");
  command.add_option("--page", arguments.page, "Likewise, over HTTP; default: 2000 above");
  command.add_option("--tls", arguments.tls, "A folder with ca.pem, cert.pem and key.pem: servers and clients show certificates of that authority");
  command.add_option("--trace", arguments.trace, "Write what the server does to this file, as JSON lines");
  command.add_option("--timeout-ms", arguments.timeout_ms, "A request without a quorum gets an error after so long")
      ->check(CLI::Range(1, 600'000))
      ->capture_default_str();
}

void describe_run(CLI::App& command, RunArguments& to) {
  command.add_option("FILE", to.file, "Scenario file (TOML)");
  CLI::Option* link = command.add_option(
      "--link", to.link, "In place of FILE: the run that this link means, at its moment; -: a link per line of standard input, for --json");
  command.add_option("--protocol", to.protocol, "Protocol id; default: the scenario's first")->excludes(link);
  command.add_option("--seed", to.seed, "Seed of the random numbers")->capture_default_str()->excludes(link);
  command.add_option("--until", to.until, "Stop at this virtual time, like 1500ms")->excludes(link);
  command.add_option("--without", to.without, "Switch a rule off, like P5.session (may be repeated)")
      ->expected(1)->take_all()->excludes(link);
  command.add_flag("--print-link", to.print_link, "Print the link that brings others to the run's last event");
  command.add_flag("--json", to.json, "Print one JSON object");
  command.add_option("--trace", to.trace, "Write one JSON line per event to this file");
  command.add_option("--trace-format", to.trace_format,
                     "paxoscope; etcd: Raft in the words of etcd's trace events; shiviz: a log for ShiViz")
      ->capture_default_str();
}

void describe_fuzz(CLI::App& command, FuzzArguments& to) {
  command.add_option("--protocol", to.protocol, "Protocol id")->capture_default_str();
  command.add_option("--seeds", to.seeds, "How many seeds")->capture_default_str();
  command.add_option("--first-seed", to.first_seed, "The first of them")->capture_default_str();
  command.add_option("--profile", to.profile, profile_help());
  command.add_option("--without", to.without, "Switch a rule off, like P5.session (may be repeated)")
      ->expected(1)->take_all();
  command.add_flag("--keep-going", to.keep_going, "Go on after a failure");
  command.add_flag("--violations-only", to.violations_only, "Count stalls, but go on past them");
  command.add_option("--out", to.out, "Folder for the scenarios that replay failures")->capture_default_str();
  command.add_flag("--json", to.json, "Print JSON lines: one per failure, then a summary");
}

void describe_explore(CLI::App& command, ExploreArguments& to) {
  command.add_option("FILE", to.file, "Scenario file (TOML)");
  CLI::Option* explored = command.add_option("--link", to.link, "In place of FILE: go on from a link's moment");
  command.add_option("--protocol", to.protocol, "Protocol id; default: the scenario's first")->excludes(explored);
  command.add_option("--seed", to.seed, "Seed of the random numbers")->capture_default_str()->excludes(explored);
  command.add_option("--until", to.until, "Play the scenario to this virtual time first, like 150ms")
      ->excludes(explored);
  command.add_option("--without", to.without, "Switch a rule off, like S4.lower (may be repeated)")
      ->expected(1)->take_all()->excludes(explored);
  command.add_option("--goal", to.goals, "What is to hold, like 'violation' or 'chosen x=1' (may be repeated)")
      ->expected(1)->take_all()->required();
  command.add_option("--propose", to.wishes, "A client's wish, like 'A x=1'; it may come at any time (may be repeated)")
      ->expected(1)->take_all();
  command.add_option("--timers", to.timers, "So many timers may end")->capture_default_str();
  command.add_option("--crashes", to.crashes, "So many servers may crash, and restart")->capture_default_str();
  command.add_option("--repeats", to.repeats, "So many messages may arrive once more")->capture_default_str();
  command.add_option("--threads", to.threads, "So many threads; default: one for each processor")->check(CLI::Range(1, 256));
  command.add_option("--states", to.situations, "Different situations to look at, at most")
      ->check(CLI::Range(1, 50'000'000))->capture_default_str();
  command.add_flag("--json", to.json, "Print one JSON object");
}

void describe_exam(CLI::App& command, ExamArguments& to) {
  command.add_option("--kind", to.kind, "Only this kind, like 1: who can win an election? Default: all in turn");
  command.add_option("--seed", to.seed, "Number of the first question: the same one everywhere")->capture_default_str();
  command.add_option("--level", to.level, "easy, medium or hard")->capture_default_str();
  command.add_option("--count", to.count, "How many")->check(CLI::Range(1, 1'000'000))->capture_default_str();
  command.add_flag("--json", to.json, "Print a JSON line per question");
  command.add_option("--sheet", to.sheet, "Write them to this HTML file, to be printed, with the answers behind them");
  command.add_option("--copies", to.copies, "So many sheets, each with other questions")->check(CLI::Range(1, 500))->capture_default_str();
  command.add_option("--check", to.check, "What does this result's code say? (Who knows how can forge one.)");
}

void describe_table(CLI::App& command, TableArguments& to) {
  command.add_option("--protocol", to.protocol, "Only this protocol");
  command.add_option("--seeds", to.seeds, "So many runs of each cell")->capture_default_str();
  command.add_option("--first-seed", to.first_seed, "The first of them")->capture_default_str();
  command.add_flag("--json", to.json, "Print a JSON line per cell");
}

void describe_rules(CLI::App& command, RulesArguments& to) {
  command.add_option("--protocol", to.protocol, "Only the rules of this protocol");
  command.add_flag("--json", to.json, "Print one JSON object");
  command.add_option("--pages", to.pages, "Write a page per protocol into this folder")->check(CLI::ExistingDirectory);
}

void describe_lesson(CLI::App& command, LessonArguments& to) {
  command.add_option("FILE", to.files, "Lessons (TOML), in the order in which they are taught")->required();
  command.add_option("--seeds", to.seeds, "With the seeds from 1 to this one")
      ->check(CLI::Range(1, 1000))->capture_default_str();
}

void describe_bench(CLI::App& command, BenchArguments& to) {
  command.add_flag("--json", to.json, "Print one JSON object");
  command.add_option("--files", to.files,
                     "Also with each write synced to a file in this folder (three files, removed afterwards)");
}

void describe_check_history(CLI::App& command, CheckHistoryArguments& to) {
  command.add_option("FILE", to.files, "Histories (JSON lines)")->required();
  command.add_option("--model", to.model, "register, cas-register or kv")->required();
  command.add_option("--steps", to.steps, "Tried operations per file, at most")->capture_default_str();
  command.add_flag("--json", to.json, "Print one JSON object per file");
}

void describe_serve(CLI::App& command, ServeArguments& to) {
  add_serve_options(command, to);
  command.get_option("--data")->required();
  CLI::Option* join = command.add_option("--join", to.join, "A server of a running cluster, which takes up this one: HOST:PORT or PORT");
  command.add_option("--at", to.at, "Where the other servers reach who joins: HOST:PORT or PORT")->needs(join);
  command.add_option("--restore", to.restore,
                     "A file that SNAPSHOT has named: the servers of a new cluster begin with what it holds. For one of them");
  command.add_option("--protocol", to.protocol, "Protocol id; default: raft-both");
  command.add_option("--reads", to.reads,
                     "quorum: each read asks a majority; lease: none, but trusts clocks to 5 %; log: reads are entries")
      ->check(CLI::IsMember({"quorum", "lease", "log"}))->default_str("quorum");
  command.add_option("--election-ms", to.election_ms, "A leader that is silent for so long is replaced")
      ->check(CLI::Range(50, 60'000))->capture_default_str();
}

void describe_serve_register(CLI::App& command, ServeArguments& to) {
  add_serve_options(command, to);
  command.get_option("--id")->required();
}

void describe_certificates(CLI::App& command, CertificatesArguments& to) {
  command.add_option("FOLDER", to.folder, "Where the authority is kept; made if it is not there")->required();
  command.add_option("HOST", to.hosts, "one.example, 10.0.0.1, or both with a comma between: each gets a folder for --tls");
  command.add_option("--client", to.clients, "Also create a client certificate with this name; it cannot act as a server. May be repeated.")
      ->allow_extra_args(false);
}

/// Without a folder for its data it gets one named after it.
int serve_register(const ServeArguments& given) {
  ServeArguments arguments = given;
  arguments.protocol = "register";
  if (arguments.data.empty()) arguments.data = "paxoscope-register-" + std::to_string(arguments.id);
  return serve(arguments);
}

/// A subcommand: what `describe` lets a person say of its arguments, `run` is called with; `code` becomes what it returns.
template <class Arguments>
void add(CLI::App& app, int& code, const char* name, const char* what, int (*run)(const Arguments&),
         void (*describe)(CLI::App&, Arguments&)) {
  const auto arguments = std::make_shared<Arguments>();
  CLI::App* command = app.add_subcommand(name, what);
  describe(*command, *arguments);
  command->callback([=, &code] { code = run(*arguments); });
}

int dispatch(int argc, char** argv) {
  CLI::App app{"Paxoscope: watch consensus happen. Runs scenarios without a screen.", "paxoscope"};
  app.require_subcommand(1);
  app.failure_message([](const CLI::App*, const CLI::Error& error) { return std::string(error.what()); });
  int code = kBadInput;
  add(app, code, "run", "Run a scenario and check what it expects", run, describe_run);
  add(app, code, "fuzz", "Try to break a protocol with random faults, seed by seed", fuzz, describe_fuzz);
  add(app, code, "explore", "Is there a run in which something holds? Finds a shortest one", explore, describe_explore);
  add(app, code, "exam", "Questions made from real runs, with answers and the runs that prove them", exam, describe_exam);
  add(app, code, "table", "Who survives partial connectivity: each protocol, each script of failing links", table, describe_table);
  add(app, code, "rules", "List the rules and what can be switched off", rules, describe_rules);
  add(app, code, "lesson", "Does a lesson keep the rules for lessons?", lesson, describe_lesson);
  add(app, code, "bench", "Measure the library and the simulator on this machine", bench, describe_bench);
  add(app, code, "check-history", "Is a recorded history of clients linearizable?", check_history, describe_check_history);
  add(app, code, "serve", "Run a server of a replicated key-value store, for redis-cli and its like", serve, describe_serve);
  add(app, code, "serve-register", "Short for serve --protocol register: a few servers share registers, without a leader",
      serve_register, describe_serve_register);
  add(app, code, "certificates", "Make certificates for servers that other machines reach", certificates, describe_certificates);
  try {
    app.parse(argc, argv);
  } catch (const CLI::Success& help) {
    return app.exit(help);
  } catch (const CLI::ParseError& error) {
    return bad_input(first_line(error.what()) + " (see paxoscope --help)");
  }
  return code;
}

}  // namespace

}  // namespace paxoscope::command

int main(int argc, char** argv) { return paxoscope::command::dispatch(argc, argv); }
