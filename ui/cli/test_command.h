// paxoscope test
#pragma once

#include <string>
#include <vector>

#include "session/session_options.h"

namespace CLI {
class App;
}

namespace paxoscope::command {

/// The exit code after Ctrl-C if nothing had failed, as a shell reports it.
inline constexpr int kInterrupted = 130;

struct TestArguments : testing::SessionOptions {
  std::string init;  ///< The language of a starter to write into `directory`.
  std::string part;  ///< Empty: the last one that the program implements.
  std::string schedule;
  std::string time_budget;
  bool json = false;
  std::string junit, gradescope;  ///< The paths of an autograder's reports.
  std::vector<std::string> points;
  std::string visibility = "visible";
};

/// If the subcommand is `test`, removes "--" and all that follows it from the arguments, and returns what
/// followed. CLI11 must not see a node's command line, because it would rewrite some of its words.
std::vector<std::string> take_node_command(int& argc, char** argv);

/// `to.command` must already hold what take_node_command() has returned.
void describe_test(CLI::App& command, TestArguments& to);
/// Returns kNotHeld if a seed fails, and kBadInput if the program cannot be built or started, or if no seed
/// fits into the time budget.
int test_program(const TestArguments& arguments);

}  // namespace paxoscope::command
