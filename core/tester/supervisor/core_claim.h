// Pins the calling thread, and so the children that it starts, to one core.
#pragma once

#include <sched.h>

#include "process/subprocess.h"

namespace paxoscope::testing::supervisor {

/// The supervisor and a node take turns, and waking another core at each turn is several times slower.
///
/// A claim is a name in Linux's abstract socket namespace, so all runs on the machine see it, and it vanishes
/// with its owner. The socket never listens. No core gets a second run while another has none.
class CoreClaim {
 public:
  CoreClaim();
  CoreClaim(const CoreClaim&) = delete;
  CoreClaim& operator=(const CoreClaim&) = delete;
  ~CoreClaim();

 private:
  /// Returns the claimed core, or `preferred` if claims are impossible.
  int claim(int preferred);

  cpu_set_t allowed_ = {};
  bool pinned_ = false;
  Descriptor name_;
};

}  // namespace paxoscope::testing::supervisor
