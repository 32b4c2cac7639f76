// What `paxoscope test` needs to know about a program, whichever front end runs it.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

#include "model/cluster.h"
#include "play/case_file.h"
#include "play/test_case.h"
#include "session/session_options.h"

namespace paxoscope::testing {

struct TestedProgram {
  std::string name = {};         ///< For traces and reports: "raft1" or "raft.py".
  std::string description = {};  ///< Completes "Testing …": "python3 raft.py in virtual time".
  std::string arguments = {};    ///< What selects it after `paxoscope test`, quoted for a shell.
  std::string directory = {};    ///< The solution's directory, or the one in which `command` was given.
  std::vector<std::string> command = {};  ///< Empty for a lab solution.
  std::string go_version = {};            ///< Empty for a node.
  std::string architecture = {};          ///< Such as "arm64".

  FrontEnd front_end = {};
  ClusterFactory make_cluster = {};
  bool exact = false;               ///< A seed always gives the same run.
  std::string inexact_reason = {};  ///< If not `exact`: a sentence that says why.

  Part default_part = Part::snapshot;
  uint64_t default_seeds = 0;
  uint64_t graded_seeds = 0;                    ///< The default for each case of an autograder.
  uint32_t default_jobs = 0;                    ///< 0: one per core.
  std::filesystem::path output_directory = {};  ///< Where cases and traces go without --out.
};

/// Builds the lab solution, or checks the node's command. A command's relative paths start at
/// `options.directory`, or else at the current directory.
Result<TestedProgram> prepare_program(const SessionOptions& options);

/// Returns a warning if the case was saved with another architecture or version of Go, with which the same
/// seed can give another run. Otherwise returns an empty string.
std::string replay_warning(const SavedCase& saved, const TestedProgram& program);

/// Returns the front end that the options select, without running anything.
FrontEnd front_end_of(const SessionOptions& options);

}  // namespace paxoscope::testing
