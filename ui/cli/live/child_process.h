// Another run of this program, whose output is read line by line.
#pragma once

#include <sys/types.h>

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/result.h"

namespace paxoscope::command {

/// The child has its own process group, so Ctrl-C reaches only its parent. It is killed when this object is
/// destroyed, and on Linux also when the parent dies.
class ChildProcess {
 public:
  static Result<std::unique_ptr<ChildProcess>> start(std::vector<std::string> arguments);
  ChildProcess(const ChildProcess&) = delete;
  ChildProcess& operator=(const ChildProcess&) = delete;
  ~ChildProcess();

  [[nodiscard]] pid_t id() const { return id_; }
  /// Returns the complete lines that the child has written to either stream since the last call. Never
  /// blocks.
  std::vector<std::string> read_lines();
  /// Returns how the child ended, such as "was killed by signal 9", or nothing while it runs. Never blocks.
  const std::optional<std::string>& outcome();

 private:
  ChildProcess(pid_t id, int output) : id_(id), output_(output) {}

  pid_t id_;
  int output_;
  std::string partial_line_;
  std::optional<std::string> outcome_;
};

}  // namespace paxoscope::command
