// The checks of the key/value lab, above those of its Raft.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "checks/evidence.h"
#include "model/failure.h"

namespace paxoscope::testing::checks {

/// Checks that the Clerks' history is linearizable, once the current event has ended one of its operations.
std::optional<Failure> check_clerk_history(const Moment& now);

/// Checks that Raft hands every service the same commands, and leaves none out.
class DeliveryCheck {
 public:
  std::optional<Failure> check_agreement(const Moment& now) const;
  std::optional<Failure> check_order(const Moment& now) const;
  /// Call it after the checks of each event.
  void add(const Moment& now);

 private:
  std::map<int64_t, EventIndex> first_deliveries_;  ///< By index.
  std::map<ServerId, int64_t> reached_;  ///< The last index that the current incarnation has received. At
                                         ///< first it is unknown, because the service reads its own snapshot.
};

/// Checks that the snapshot of one Clerk and one key stays small.
std::optional<Failure> check_store_snapshot(const Moment& now);

/// Returns whether the snapshot that is being taken contains the value of an entry after its index. That
/// proves nothing, because we do not know what its bytes mean.
bool holds_later_value(const Moment& now);

}  // namespace paxoscope::testing::checks
