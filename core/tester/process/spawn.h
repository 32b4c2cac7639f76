// Starts another program. The tester, the local cluster and the browser share this; only the supervisor,
// which traces its child from before the exec, has a launcher of its own.
#pragma once

#include <sys/types.h>

#include <string>
#include <vector>

namespace paxoscope::testing {

struct Launch {
  enum class Lifetime {
    /// A janitor or a guard ends it (see subprocess.h), so it starts with no signal blocked, and with the
    /// default actions for SIGTERM, SIGQUIT and SIGPIPE.
    guarded,
    /// On Linux, it is killed when the calling thread ends. It keeps no descriptor but the listed ones, which
    /// must not be -1. If the program cannot be executed, it exits with code 127.
    bound,
    detached,  ///< It may outlive this process.
  };

  /// The first is the program's path. Unless it is `bound`, a name without a slash is looked up in PATH.
  std::vector<std::string> arguments = {};
  /// NAME=VALUE, added to this process's environment. The last wins.
  std::vector<std::string> environment = {};
  /// For each of the child's descriptors from 0, which of ours it gets; -1 for /dev/null.
  std::vector<int> descriptors = {};
  Lifetime lifetime = Lifetime::guarded;
};

/// Starts a process in `group`, or in a new group if that is 0, so Ctrl-C does not reach it. Returns its ID,
/// or -1 with errno set.
pid_t spawn_process(const Launch& launch, pid_t group = 0);

/// These return the null-terminated lists that exec takes, which point into the given strings.
std::vector<char*> exec_arguments(const std::vector<std::string>& arguments);
std::vector<char*> exec_environment(const std::vector<std::string>& additions);

}  // namespace paxoscope::testing
