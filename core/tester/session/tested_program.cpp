#include "session/tested_program.h"

#include <utility>

#include "base/text.h"
#include "go/go_program.h"
#include "maelstrom/node_program.h"
#include "process/architecture.h"
#include "session/case_store.h"

namespace paxoscope::testing {
namespace {

Part last_implemented_part(const GoProgram& program) {
  if (!program.replicates) return Part::election;
  if (!program.persists) return Part::log;
  return program.has_snapshots ? Part::snapshot : Part::persist;
}

Result<TestedProgram> prepare_lab_solution(const SessionOptions& options) {
  const Result<GoProgram> built = build_go_program(options.directory);
  if (!built) return tl::unexpected<Error>(built.error());
  return TestedProgram{.name = std::filesystem::path(built->directory).filename().string(),
                       .description = concat(built->directory, " with ", built->go_version),
                       .arguments = shell_argument(built->directory),
                       .directory = built->directory,
                       .go_version = built->go_version,
                       .architecture = built->architecture,
                       .front_end = built->front_end,
                       .make_cluster = go_cluster_factory(*built),
                       .exact = built->exact,
                       .inexact_reason = built->inexact_reason,
                       .default_part = last_implemented_part(*built),
                       .default_seeds = kDefaultTestSeeds,
                       .graded_seeds = kGradedTestSeeds,
                       .output_directory = default_output_directory(built->directory)};
}

Result<TestedProgram> prepare_node(const SessionOptions& options) {
  const Result<NodeProgram> node = prepare_node_program({.command = options.command,
                                                         .directory = options.directory,
                                                         .real_time = options.real_time,
                                                         .restarts = options.restarts});
  if (!node) return tl::unexpected<Error>(node.error());
  const std::string command = shell_command(node->command);
  const char* kind_of_time = node->virtual_time ? " in virtual time" : " in real time";
  return TestedProgram{.name = node->name,
                       .description = concat(command, kind_of_time),
                       .arguments = "-- " + command,
                       .directory = node->directory,
                       .command = node->command,
                       .architecture = kArchitecture,
                       .front_end = node_front_end(node->restarts, node->virtual_time),
                       .make_cluster = node_cluster_factory(*node),
                       .exact = node->exact,
                       .inexact_reason = node->inexact_reason,
                       .default_part = Part::store,
                       .default_seeds = kDefaultNodeSeeds,
                       .graded_seeds = kGradedNodeSeeds,
                       .default_jobs = node->suggested_jobs};
}

}  // namespace

Result<TestedProgram> prepare_program(const SessionOptions& options) {
  return options.command.empty() ? prepare_lab_solution(options) : prepare_node(options);
}

std::string replay_warning(const SavedCase& saved, const TestedProgram& program) {
  if (saved.architecture.empty()) return "";
  if (saved.architecture == program.architecture && saved.go_version == program.go_version) return "";
  const auto describe = [](const auto& where) {
    return concat(where.go_version.empty() ? "" : concat("with ", where.go_version, " "), "on ",
                  where.architecture);
  };
  return concat("This case was saved ", describe(saved), ", but runs here ", describe(program),
                ". The same case can then give another run.");
}

FrontEnd front_end_of(const SessionOptions& options) {
  if (options.command.empty()) return lab_front_end(options.directory);
  return node_front_end(options.restarts, !options.real_time);
}

}  // namespace paxoscope::testing
