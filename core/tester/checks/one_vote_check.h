// one-vote: a server votes for at most one candidate in a term, and may be that candidate itself.
#pragma once

#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "checks/evidence.h"
#include "model/failure.h"

namespace paxoscope::testing::checks {

struct Vote {
  ServerId candidate = 0;
  EventIndex event = 0;   ///< A grant, a vote request of its own, or its first act as leader.
  MessageId request = 0;  ///< The request that it granted or sent; 0 if it acted as leader.
};

class OneVoteCheck {
 public:
  std::optional<Failure> observe(const Moment& now);

 private:
  std::optional<Failure> add(const Moment& now, int64_t term, const Vote& vote);

  std::map<std::pair<int64_t, ServerId>, std::vector<Vote>> votes_;  ///< By term and voter.
};

}  // namespace paxoscope::testing::checks
