// The Go front end of `paxoscope test`: builds a solution to MIT's 6.824/6.5840 Raft lab or key/value lab,
// and runs it.
#pragma once

#include <memory>
#include <string>

#include "base/result.h"
#include "model/cluster.h"

namespace paxoscope::testing {

struct GoBinary;

/// A solution that has been built together with the adapter.
struct GoProgram {
  std::string directory = {};     ///< The absolute path of the directory with the solution's Raft or service.
  std::string go_version = {};    ///< Such as "go1.26.3".
  std::string architecture = {};  ///< Go's, which under Rosetta is not the machine's.
  FrontEnd front_end = {};
  bool exact = false;               ///< A seed always gives the same run.
  std::string inexact_reason = {};  ///< If not `exact`: a sentence that says why, and what would help.
  /// What the source implements, beyond the skeleton's empty functions and comments.
  bool replicates = false, persists = false, has_snapshots = false;
  /// The executable, which is deleted with the last program, factory or cluster that refers to it.
  std::shared_ptr<const GoBinary> binary = {};
};

/// Builds the solution in `directory`, which may be its Raft directory, `src` or the repository's root.
/// Writes nothing there. An error consists of finished sentences, and of the compiler's messages if it
/// failed.
Result<GoProgram> build_go_program(const std::string& directory);

/// Returns the front end of the solution in `directory` without building it, or that of a usual Raft if it
/// cannot be read.
FrontEnd lab_front_end(const std::string& directory);

/// Returns a factory whose clusters each run `program` in a new process.
ClusterFactory go_cluster_factory(const GoProgram& program);

}  // namespace paxoscope::testing
