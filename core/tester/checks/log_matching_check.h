// log-matching: an index and a term identify one entry, and with it all earlier entries.
#pragma once

#include <array>
#include <optional>

#include "checks/evidence.h"
#include "model/failure.h"

namespace paxoscope::testing::checks {

class LogMatchingCheck {
 public:
  std::optional<Failure> observe(const Moment& now);

 private:
  /// For each server, its latest successful reply to a request whose previous entry it never received. The
  /// true log has yet to confirm that it took the entries.
  std::array<MessageId, kMaxServers> suspect_replies_ = {};
};

}  // namespace paxoscope::testing::checks
