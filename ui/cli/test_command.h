// paxoscope test
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace CLI {
class App;
}

namespace paxoscope::command {

inline constexpr uint64_t kDefaultTestSeeds = 500;
/// Each seed of a node starts several processes, so nodes get fewer.
inline constexpr uint64_t kDefaultNodeSeeds = 100;
/// An autograder has several cases and little time. A node needs 36 seeds to meet each schedule with three
/// and with five servers.
inline constexpr uint64_t kGradedTestSeeds = 100, kGradedNodeSeeds = 36;
/// The exit code after Ctrl-C if nothing had failed, as a shell reports it.
inline constexpr int kInterrupted = 130;

struct TestArguments {
  std::string directory;
  std::vector<std::string> command;  ///< A Maelstrom node's command line.
  std::string init;                  ///< The language of a starter to write into `directory`.
  std::string replay;                ///< A saved case.
  std::optional<uint64_t> seeds;     ///< Unset: the default, or as many as fit into the time budget.
  uint64_t first_seed = 1;
  std::optional<uint64_t> seed;
  uint32_t servers = 0;  ///< 0: by seed.
  std::string part;      ///< Empty: the last one that the program implements.
  std::string schedule;
  std::string time_budget;
  std::vector<std::string> skip;
  std::vector<std::string> fields;
  bool real_time = false;
  bool restarts = false;
  bool keep_going = false;
  bool no_shrink = false;
  bool open = false;
  bool json = false;
  std::string out;                ///< Empty: see default_output_directory().
  uint32_t jobs = 0;              ///< 0: the program's default.
  std::string junit, gradescope;  ///< The paths of an autograder's reports.
  std::vector<std::string> points;
  std::string visibility = "visible";
};

/// If the subcommand is `test`, removes "--" and all that follows it from the arguments, and returns what
/// followed. CLI11 must not see a node's command line, because it would rewrite some of its words.
std::vector<std::string> take_node_command(int& argc, char** argv);

/// `to.command` must already hold what take_node_command() has returned.
void describe_test(CLI::App& command, TestArguments& to);
/// Returns kNotHeld if a seed fails, and kBadInput if the program cannot be built or started.
int test_program(const TestArguments& arguments);

}  // namespace paxoscope::command
