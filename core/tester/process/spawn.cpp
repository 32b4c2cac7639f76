#include "process/spawn.h"

#include <fcntl.h>
#include <spawn.h>
#include <unistd.h>
#ifdef __linux__
#include <sys/prctl.h>
#endif

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <string_view>

extern char** environ;

namespace paxoscope::testing {
namespace {

/// posix_spawn() cannot ask for a signal on the parent's death, so this forks.
pid_t fork_bound_child(const Launch& launch, pid_t group, char* const* arguments, char* const* environment) {
  const auto max_descriptors = static_cast<int>(std::clamp(sysconf(_SC_OPEN_MAX), 256L, 16'384L));
  [[maybe_unused]] const pid_t parent = getpid();
  if (const pid_t child = fork(); child != 0) return child;
  // From here on, only async-signal-safe functions may be called.
  setpgid(0, group);
#ifdef __linux__
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (getppid() != parent) _exit(1);
#endif
  int target = 0;
  for (const int source : launch.descriptors) dup2(source, target++);
  while (target < max_descriptors) close(target++);
  execve(arguments[0], arguments, environment);
  _exit(127);
}

}  // namespace

pid_t spawn_process(const Launch& launch, pid_t group) {
  const std::vector<char*> arguments = exec_arguments(launch.arguments);
  const std::vector<char*> environment = exec_environment(launch.environment);
  if (launch.lifetime == Launch::Lifetime::bound)
    return fork_bound_child(launch, group, arguments.data(), environment.data());

  posix_spawn_file_actions_t actions;
  posix_spawn_file_actions_init(&actions);
  for (int target = 0; const int source : launch.descriptors) {
    if (source < 0)
      posix_spawn_file_actions_addopen(&actions, target++, "/dev/null", O_RDWR, 0);
    else
      posix_spawn_file_actions_adddup2(&actions, source, target++);
  }

  posix_spawnattr_t attributes;
  posix_spawnattr_init(&attributes);
  posix_spawnattr_setpgroup(&attributes, group);
  int flags = POSIX_SPAWN_SETPGROUP;
  if (launch.lifetime == Launch::Lifetime::guarded) {
    flags |= POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF;
#ifdef __APPLE__
    // It has no pipe2(), so another thread's pipe may not be marked yet.
    flags |= POSIX_SPAWN_CLOEXEC_DEFAULT;
#endif
    sigset_t signals;
    sigemptyset(&signals);
    posix_spawnattr_setsigmask(&attributes, &signals);
    for (const int number : {SIGTERM, SIGQUIT, SIGPIPE}) sigaddset(&signals, number);
    posix_spawnattr_setsigdefault(&attributes, &signals);
  }
  posix_spawnattr_setflags(&attributes, static_cast<short>(flags));

  pid_t id = 0;
  const int error =
      posix_spawnp(&id, arguments[0], &actions, &attributes, arguments.data(), environment.data());
  posix_spawnattr_destroy(&attributes);
  posix_spawn_file_actions_destroy(&actions);
  errno = error;
  return error == 0 ? id : -1;
}

std::vector<char*> exec_arguments(const std::vector<std::string>& arguments) {
  std::vector<char*> pointers(arguments.size() + 1);
  std::transform(arguments.begin(), arguments.end(), pointers.begin(),
                 [](const std::string& argument) { return const_cast<char*>(argument.c_str()); });
  return pointers;
}

std::vector<char*> exec_environment(const std::vector<std::string>& additions) {
  std::vector<char*> variables;
  for (char** variable = environ; *variable != nullptr; ++variable) variables.push_back(*variable);
  for (const std::string& addition : additions) {
    const std::string_view name = std::string_view(addition).substr(0, addition.find('=') + 1);
    std::erase_if(variables, [&](std::string_view variable) { return variable.starts_with(name); });
    variables.push_back(const_cast<char*>(addition.c_str()));
  }
  variables.push_back(nullptr);
  return variables;
}

}  // namespace paxoscope::testing
