// Checks on who may act as leader.
#pragma once

#include <map>
#include <optional>
#include <utility>

#include "checks/evidence.h"
#include "model/failure.h"

namespace paxoscope::testing::checks {

/// one-leader: no two servers lead the same term.
std::optional<Failure> check_one_leader(const Moment& now);

/// leader-majority: a server leads a term only after a majority's votes for that term have reached it.
class LeaderMajorityCheck {
 public:
  std::optional<Failure> observe(const Moment& now);

 private:
  void add_delivered(const Moment& now, const Message& message);

  /// By term and candidate: the servers whose answers may have been votes.
  std::map<std::pair<int64_t, ServerId>, ServerSet> voters_;
  MessageId granted_request_ = 0;  ///< The latest one, until votes are recognized.
  bool votes_recognized_ = false;
};

}  // namespace paxoscope::testing::checks
