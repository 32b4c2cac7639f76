// Checks on what the servers hand to their services. They need no knowledge of the messages.
#pragma once

#include <array>
#include <map>
#include <optional>

#include "checks/evidence.h"
#include "model/failure.h"

namespace paxoscope::testing::checks {

/// decided-agree: all servers apply the same command at an index.
class AgreementCheck {
 public:
  std::optional<Failure> observe(const Moment& now);

 private:
  std::map<int64_t, EventIndex> first_applications_;  ///< By index.
};

/// How far a service has come since its server started.
struct ServiceProgress {
  int64_t index = 0;
  EventIndex event = kNever;  ///< The entry or snapshot that brought it there.
};

/// Follows each service's progress. Call add() after the checks below have seen the event.
class ServiceTracker {
 public:
  void add(const Moment& now);
  [[nodiscard]] const ServiceProgress& progress(ServerId server) const { return progress_[server - 1]; }

 private:
  std::array<ServiceProgress, kMaxServers> progress_ = {};
};

/// apply-order: a service receives the entries in order. Without `snapshots` it may receive one again.
std::optional<Failure> check_apply_order(const Moment& now, const ServiceTracker& services, bool snapshots);

/// snapshots-agree: a snapshot holds what its index says, and never takes the service back.
std::optional<Failure> check_snapshot(const Moment& now, const ServiceTracker& services);

}  // namespace paxoscope::testing::checks
