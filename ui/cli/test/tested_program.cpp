#include "ui/cli/test/tested_program.h"

#include <utility>

#include "base/text.h"
#include "tester/go/go_program.h"
#include "tester/maelstrom/node_program.h"
#include "ui/cli/reports/status_line.h"
#include "ui/cli/test/case_store.h"

namespace paxoscope::command {
namespace {

testing::Part last_implemented_part(const GoProgram& program) {
  if (!program.replicates) return testing::Part::election;
  if (!program.persists) return testing::Part::log;
  return program.has_snapshots ? testing::Part::snapshot : testing::Part::persist;
}

Result<TestedProgram> prepare_lab_solution(const TestArguments& arguments) {
  StatusLine status;
  status.show("Building. The first build takes about half a minute…");
  const Result<GoProgram> built = build_go_program(arguments.directory);
  status.clear();
  if (!built) return tl::unexpected<Error>(built.error());
  return TestedProgram{.name = std::filesystem::path(built->directory).filename().string(),
                       .description = concat(built->directory, " with ", built->go_version),
                       .arguments = shell_argument(built->directory),
                       .directory = built->directory,
                       .go_version = built->go_version,
                       .make_cluster = go_cluster_factory(*built),
                       .exact = built->exact,
                       .inexact_reason = built->inexact_reason,
                       .default_part = last_implemented_part(*built),
                       .default_seeds = kDefaultTestSeeds,
                       .graded_seeds = kGradedTestSeeds,
                       .output_directory = default_output_directory(built->directory)};
}

Result<TestedProgram> prepare_node(const TestArguments& arguments) {
  const Result<NodeProgram> node = prepare_node_program({.command = arguments.command,
                                                         .directory = arguments.directory,
                                                         .real_time = arguments.real_time,
                                                         .restarts = arguments.restarts});
  if (!node) return tl::unexpected<Error>(node.error());
  const std::string command = shell_command(node->command);
  return TestedProgram{.name = node->name,
                       .description = concat(command, node->exact ? " in virtual time" : " in real time"),
                       .arguments = "-- " + command,
                       .directory = node->directory,
                       .command = node->command,
                       .front_end = testing::node_front_end(node->restarts, node->exact),
                       .make_cluster = node_cluster_factory(*node),
                       .exact = node->exact,
                       .inexact_reason = node->inexact_reason,
                       .default_part = testing::Part::store,
                       .default_seeds = kDefaultNodeSeeds,
                       .graded_seeds = kGradedNodeSeeds,
                       .default_jobs = node->suggested_jobs};
}

}  // namespace

Result<TestedProgram> prepare_program(const TestArguments& arguments) {
  return arguments.command.empty() ? prepare_lab_solution(arguments) : prepare_node(arguments);
}

testing::FrontEnd front_end_of(const TestArguments& arguments) {
  if (arguments.command.empty()) return {};
  return testing::node_front_end(arguments.restarts, !arguments.real_time);
}

}  // namespace paxoscope::command
