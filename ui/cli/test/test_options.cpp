#include <CLI/CLI.hpp>
#include <algorithm>
#include <filesystem>

#include "base/text.h"
#include "play/schedules.h"
#include "ui/cli/test/autograder/grade_sheet.h"
#include "ui/cli/test_command.h"

namespace paxoscope::command {
namespace {

std::string schedule_help() {
  std::string text = "Play this aimed schedule in every seed:";
  for (const testing::ScheduleInfo& schedule : testing::schedules())
    text += concat("\n  ", schedule.name, ": ", schedule.text,
                   schedule.nodes_only     ? " (nodes only)"
                   : schedule.needs_clerks ? " (key/value lab)"
                                           : "");
  return text;
}

void describe_node_options(CLI::App& command, TestArguments& to) {
  constexpr const char* kGroup = "Maelstrom nodes";
  command
      .add_option_function<std::string>(
          "--bin",
          [&to](const std::string& program) {
            if (!to.command.empty())
              throw CLI::ValidationError("give either --bin or a command after --, but not both");
            // Maelstrom takes a path, so a bare name means the file in this directory if there is one.
            std::error_code ignored;
            const bool is_here =
                program.find('/') == std::string::npos && std::filesystem::exists(program, ignored);
            to.command = {is_here ? "./" + program : program};
          },
          "The node's program, as for Maelstrom. The same as '-- PROGRAM'.")
      ->group(kGroup);
  command.add_flag("--real-time", to.real_time, "Run in real time, even where virtual time would work.")
      ->group(kGroup);
  command
      .add_flag("--restarts", to.restarts,
                "Also crash and restart servers. Each keeps the files in its working directory.")
      ->group(kGroup);
  command
      .add_option("--init", to.init, "Write a starter node into DIR, in python, go or cpp, and test nothing.")
      ->group(kGroup);
}

void describe_autograder_options(CLI::App& command, TestArguments& to) {
  constexpr const char* kGroup = "Autograders";
  command
      .add_option("--junit", to.junit,
                  "Play each part as a case of its own, and write JUnit XML to this file.")
      ->excludes("--replay", "--open", "--init")
      ->group(kGroup);
  command
      .add_option("--gradescope", to.gradescope,
                  "Play each part as a case of its own, and write Gradescope's JSON to this file.")
      ->excludes("--replay", "--open", "--init")
      ->group(kGroup);
  command
      .add_option("--points", to.points,
                  "Set a case's points, such as log=30. Default: 1. A schedule's name adds that schedule as "
                  "a case. May be repeated.")
      ->allow_extra_args(false)
      ->group(kGroup);
  command
      .add_option("--visibility", to.visibility,
                  "When Gradescope shows the results to the student. Default: visible.")
      ->check(CLI::IsMember(std::vector<std::string>(std::begin(kVisibilities), std::end(kVisibilities))))
      ->needs("--gradescope")
      ->group(kGroup);
}

}  // namespace

std::vector<std::string> take_node_command(int& argc, char** argv) {
  if (argc < 2 || std::string_view(argv[1]) != "test") return {};
  char** const end = argv + argc;
  char** const separator = std::find(argv, end, std::string_view("--"));
  argc = static_cast<int>(separator - argv);
  return {separator == end ? end : separator + 1, end};
}

void describe_test(CLI::App& command, TestArguments& to) {
  command.add_option("DIR", to.directory,
                     "Your solution to MIT's 6.824/6.5840 Raft lab: src/raft, src/raft1 or the repository.\n"
                     "For the key/value lab: src/kvraft or src/kvraft1.\n"
                     "For a Maelstrom node, leave it out, and give the node's command last: paxoscope test "
                     "-- python3 raft.py");
  CLI::Option* replay = command.add_option(
      "--replay", to.replay, "Run a saved case, such as seed-17.toml, against the program as it is now.");
  CLI::Option* seed =
      command.add_option("--seed", to.seed, "Play only this seed, and save its trace even if it passes.")
          ->check(CLI::NonNegativeNumber)
          ->excludes(replay);
  command
      .add_option("--seeds", to.seeds,
                  concat("Number of runs, each with its own seed. Default: ", testing::kDefaultTestSeeds,
                         ", or ", testing::kDefaultNodeSeeds, " for a node."))
      ->check(CLI::Range(uint64_t{1}, uint64_t{1'000'000'000}))
      ->excludes(replay, seed);
  command.add_option("--first-seed", to.first_seed, "Seed of the first run.")
      ->check(CLI::NonNegativeNumber)
      ->capture_default_str()
      ->excludes(replay, seed);
  command
      .add_option("--time-budget", to.time_budget,
                  "Play and shrink for at most this much real time, such as 60s or 5min. With --junit or "
                  "--gradescope, it includes the build.")
      ->excludes(replay, seed);
  command
      .add_option("--part", to.part,
                  "election, log, persist or snapshot (the lab's parts A to D). Default: the last one that "
                  "you have implemented.\nFor the key/value lab: log, persist or snapshot.\nFor a node: "
                  "election, log or store. Default: store.")
      ->excludes(replay);
  command.add_option("--servers,--node-count", to.servers, "Number of servers. Default: 3 or 5, by seed.")
      ->check(CLI::Range(testing::kMinTestServers, testing::kMaxTestServers))
      ->excludes(replay);
  command.add_option("--schedule", to.schedule, schedule_help())->excludes(replay);
  command
      .add_option(
          "--skip", to.skip,
          "Turn a check off, such as ack-kept or stall, to see the bugs that it hides. May be repeated.")
      ->allow_extra_args(false);
  command
      .add_option("--field", to.fields,
                  "Give your name for a message field, such as prevlogindex=Before. May be repeated.")
      ->allow_extra_args(false);
  command.add_flag("--keep-going", to.keep_going,
                   "Continue after a failure, and report each different failure once.");
  command.add_flag("--no-shrink", to.no_shrink,
                   "Report a failure as it was found, without searching for a smaller case.");
  command.add_flag(
      "--no-survey", to.no_survey,
      "Stop at the first failure, without playing a few more seeds to count each kind of failure.");
  command.add_flag("--open", to.open, "Show the first failure in the lab.");
  command.add_option("--out", to.out,
                     "Directory for saved cases and traces. Default: the current one, unless it is in your "
                     "solution's tree.");
  command
      .add_option("--jobs", to.jobs,
                  "Number of seeds at a time. Default: one per core, and more in real time. The results do "
                  "not depend on it.")
      ->check(CLI::Range(1, 1024));
  command.add_flag("--json", to.json, "Print JSON lines: one per failure, then a summary.");
  describe_node_options(command, to);
  describe_autograder_options(command, to);
  command.footer(
      "Exit code: 0 if every seed passes, 1 if one fails, 2 for invalid input or a program that cannot be "
      "built or started.");
}

}  // namespace paxoscope::command
