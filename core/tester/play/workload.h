// The commands or requests of a run, and the progress that the program must make after the last fault.
#pragma once

#include <memory>

#include "base/rng.h"
#include "model/failure.h"
#include "play/testbed.h"

namespace paxoscope::testing {

class Workload {
 public:
  Workload() = default;
  Workload(const Workload&) = delete;
  Workload& operator=(const Workload&) = delete;
  virtual ~Workload() = default;

  /// Submits one command while the faults last. Returns to how many servers it went.
  virtual uint32_t submit(Rng& rng) = 0;
  /// The faults have ended. The servers in `connected`, which are a majority, must make progress.
  virtual void begin_calm(ServerSet connected) = 0;
  /// Submits what has_recovered() needs. It is called once per election timeout in the calm.
  virtual void probe() = 0;
  /// Is asked after every event in the calm.
  virtual bool has_recovered() = 0;
  virtual Failure describe_stall(TimeUs calm_since_us, Cluster& cluster) = 0;
};

/// Progress is a leader whose term everybody shares or, after the part `election`, a new command that every
/// service applies. The references must outlive the result.
std::unique_ptr<Workload> make_service_workload(const TestCase& test_case, Testbed& testbed);
/// Progress is, by part, a leader that lasts, a new entry that every follower acknowledges, or a successful
/// read of every key and a successful write, at any node.
std::unique_ptr<Workload> make_client_workload(const TestCase& test_case, Testbed& testbed);
/// Progress is the return of every open operation, a new read of every key, a new entry at every service, and
/// a Raft state within the lab's limit.
std::unique_ptr<Workload> make_clerk_workload(Testbed& testbed);

}  // namespace paxoscope::testing
