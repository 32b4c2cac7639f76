#include "ui/cli/live/child_process.h"

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>
#ifdef __linux__
#include <sys/prctl.h>
#endif

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>

#include "base/text.h"
#include "ui/cli/installation.h"

namespace paxoscope::command {

namespace {

/// Runs between fork and exec, where only async-signal-safe functions may be called.
[[noreturn]] void become_child(char* const* words, int output, [[maybe_unused]] pid_t parent,
                               int descriptors) {
  ::setpgid(0, 0);
#ifdef __linux__
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (::getppid() != parent) ::_exit(1);
#endif
  ::dup2(output, STDOUT_FILENO);
  ::dup2(output, STDERR_FILENO);
  // The child must not keep the parent's sockets open.
  for (int descriptor = STDERR_FILENO + 1; descriptor < descriptors; ++descriptor) ::close(descriptor);
  ::execv(words[0], words);
  ::_exit(127);
}

}  // namespace

Result<std::unique_ptr<ChildProcess>> ChildProcess::start(std::vector<std::string> arguments) {
  arguments.insert(arguments.begin(), program_path().string());
  std::vector<char*> words;
  words.reserve(arguments.size() + 1);
  for (std::string& argument : arguments) words.push_back(argument.data());
  words.push_back(nullptr);
  std::array<int, 2> ends{};
  if (::pipe(ends.data()) != 0) return fail(concat("cannot start a server: ", std::strerror(errno)));
  const auto descriptors = static_cast<int>(std::clamp(::sysconf(_SC_OPEN_MAX), 256L, 16'384L));
  const pid_t parent = ::getpid();
  const pid_t child = ::fork();
  if (child == 0) become_child(words.data(), ends[1], parent, descriptors);
  const int error = errno;
  ::close(ends[1]);
  if (child < 0) {
    ::close(ends[0]);
    return fail(concat("cannot start a server: ", std::strerror(error)));
  }
  ::fcntl(ends[0], F_SETFL, O_NONBLOCK);
  return std::unique_ptr<ChildProcess>(new ChildProcess(child, ends[0]));
}

ChildProcess::~ChildProcess() {
  if (!outcome_) {
    ::kill(id_, SIGKILL);
    while (::waitpid(id_, nullptr, 0) < 0 && errno == EINTR) {
    }
  }
  ::close(output_);
}

std::vector<std::string> ChildProcess::read_lines() {
  std::array<char, 4096> bytes{};
  for (ssize_t count = 0; (count = ::read(output_, bytes.data(), bytes.size())) > 0;)
    partial_line_.append(bytes.data(), static_cast<size_t>(count));
  std::vector<std::string> lines;
  for (size_t end = 0; (end = partial_line_.find('\n')) != std::string::npos; partial_line_.erase(0, end + 1))
    lines.push_back(partial_line_.substr(0, end));
  return lines;
}

const std::optional<std::string>& ChildProcess::outcome() {
  int status = 0;
  if (!outcome_ && ::waitpid(id_, &status, WNOHANG) == id_)
    outcome_ = WIFSIGNALED(status) ? concat("was killed by signal ", WTERMSIG(status))
                                   : concat("exited with code ", WEXITSTATUS(status));
  return outcome_;
}

}  // namespace paxoscope::command
