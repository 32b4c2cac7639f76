// Finds the reply that made a leader commit an entry that no majority has.
#pragma once

#include <optional>
#include <string>

#include "checks/failure_builder.h"

namespace paxoscope::testing::checks {

/// An entry that the latest event shows its server to have committed too early.
struct EarlyCommit {
  std::string name = {};              ///< "entry 9"
  std::optional<int64_t> index = {};  ///< As the messages number it.
  int64_t command = 0;
  ServerSet holders = 0;
};

/// Adds the reply that the leader has miscounted and its request, or else that no follower has replied. It
/// adds nothing if the commit may have followed from several kinds of reply, or from a true acknowledgement.
/// Returns the request, or null.
const Message* add_misread_reply(const Moment& now, FailureBuilder& failure, const EarlyCommit& commit);

}  // namespace paxoscope::testing::checks
