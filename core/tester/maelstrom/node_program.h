// The Maelstrom front end of `paxoscope test`: runs a program that speaks JSON lines, once for each server.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "base/result.h"
#include "model/cluster.h"

namespace paxoscope::testing {

class NodeCommand;

struct NodeProgramOptions {
  std::vector<std::string> command = {};  ///< As the user typed it. It must not be empty.
  std::string directory = {};  ///< Where the command's relative paths start. Empty: the current directory.
  bool real_time = false;      ///< Use real time even if virtual time would work.
  bool restarts = false;       ///< Servers may crash, and restart in the working directory that they left.
};

/// A command that has been checked, and the kind of time in which it will run.
struct NodeProgram {
  std::vector<std::string> command = {};  ///< As the user typed it.
  std::string directory = {};             ///< The absolute path at which its relative paths start.
  std::string name = {};                  ///< The script or executable, such as "raft.py".
  bool virtual_time = false;
  bool exact = false;               ///< A seed always gives the same run. This needs virtual time.
  std::string inexact_reason = {};  ///< If not `exact`: a sentence that says why.
  bool restarts = false;
  uint32_t suggested_jobs = 0;  ///< How many seeds to run at once. In real time they mostly sleep.
  std::shared_ptr<const NodeCommand> prepared = {};
};

/// Checks the command, and tries it briefly to choose between virtual and real time. An error is a finished
/// sentence, and means that the program cannot be started. stop_child_processes() interrupts it.
Result<NodeProgram> prepare_node_program(const NodeProgramOptions& options);

/// Returns a factory whose clusters run each server in a new process, with a working directory of its own.
ClusterFactory node_cluster_factory(const NodeProgram& program);

}  // namespace paxoscope::testing
