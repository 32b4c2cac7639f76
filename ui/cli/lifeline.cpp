#include "ui/cli/lifeline.h"

#include <fcntl.h>
#include <pthread.h>
#include <unistd.h>

#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstdlib>
#include <thread>

#include "base/words.h"

namespace paxoscope::command {
namespace {

constexpr const char* kLifelineVariable = "PAXOSCOPE_LIFELINE_FD";
/// Long enough for a server to hand over its leadership, and for `cluster` to remove its data.
constexpr auto kTimeToStop = std::chrono::seconds(20);

void watch_lifeline(int descriptor) {
  char ignored = 0;
  while (read(descriptor, &ignored, 1) < 0 && errno == EINTR) continue;
  kill(getpid(), SIGTERM);
  std::this_thread::sleep_for(kTimeToStop);
  kill(getpid(), SIGKILL);
}

}  // namespace

void stop_when_launcher_ends() {
  const char* variable = std::getenv(kLifelineVariable);
  if (variable == nullptr) return;
  const int descriptor = parse_integer<int>(variable).value_or(-1);
  // Children get neither the variable nor the pipe.
  unsetenv(kLifelineVariable);
  if (fcntl(descriptor, F_SETFD, FD_CLOEXEC) != 0) return;
  fcntl(descriptor, F_SETFL, fcntl(descriptor, F_GETFL) & ~O_NONBLOCK);

  // The thread inherits a full mask, so signals still go to the threads that expect them.
  sigset_t all, previous;
  sigfillset(&all);
  pthread_sigmask(SIG_SETMASK, &all, &previous);
  std::thread(watch_lifeline, descriptor).detach();
  pthread_sigmask(SIG_SETMASK, &previous, nullptr);
}

}  // namespace paxoscope::command
