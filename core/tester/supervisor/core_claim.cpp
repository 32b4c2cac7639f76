#include "supervisor/platform.h"

#if PAXOSCOPE_HAS_SUPERVISOR

#include <sys/socket.h>
#include <sys/un.h>

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <string>

#include "supervisor/core_claim.h"

namespace paxoscope::testing::supervisor {

CoreClaim::CoreClaim() {
  if (sched_getaffinity(0, sizeof allowed_, &allowed_) != 0) return;
  cpu_set_t only;
  CPU_ZERO(&only);
  // The kernel has chosen the current core, so it is probably the least busy.
  const int core = claim(std::max(sched_getcpu(), 0));
  CPU_SET(core, &only);
  pinned_ = sched_setaffinity(0, sizeof only, &only) == 0;
}

CoreClaim::~CoreClaim() {
  if (pinned_) sched_setaffinity(0, sizeof allowed_, &allowed_);
}

int CoreClaim::claim(int preferred) {
  constexpr int kMaxRunsPerCore = 64;
  name_ = Descriptor(socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0));
  for (int rank = 0; rank < kMaxRunsPerCore; ++rank) {
    for (int offset = 0; offset < CPU_SETSIZE; ++offset) {
      const int core = (preferred + offset) % CPU_SETSIZE;
      if (!CPU_ISSET(core, &allowed_)) continue;
      const std::string name = "paxoscope-core-" + std::to_string(core) + "-" + std::to_string(rank);
      sockaddr_un address = {};
      address.sun_family = AF_UNIX;
      name.copy(address.sun_path + 1, name.size());
      const auto size = static_cast<socklen_t>(offsetof(sockaddr_un, sun_path) + 1 + name.size());
      if (bind(name_.number(), reinterpret_cast<const sockaddr*>(&address), size) == 0) return core;
      if (errno != EADDRINUSE) return preferred;
    }
  }
  return preferred;
}

}  // namespace paxoscope::testing::supervisor

#endif
