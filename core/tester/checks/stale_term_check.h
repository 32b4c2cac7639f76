// stale-term: a server refuses every request whose term is below its own.
#pragma once

#include <array>
#include <map>
#include <optional>

#include "checks/evidence.h"
#include "model/failure.h"

namespace paxoscope::testing::checks {

/// An event that shows that a server has reached a term.
struct TermProof {
  int64_t term = 0;
  EventIndex event = 0;
};

class StaleTermCheck {
 public:
  std::optional<Failure> observe(const Moment& now);

 private:
  struct Terms {
    TermProof current;  ///< The highest term that it must be in.
    TermProof
        persisted;  ///< The highest term in which it has granted, accepted or led. It survives a restart.
  };

  void raise(ServerId server, TermProof proof, bool persisted);
  void add_delivered(const Moment& now, const Message& message);
  std::optional<Failure> add_reply(const Moment& now, const Message& reply);

  std::array<Terms, kMaxServers> terms_ = {};
  std::map<MessageId, TermProof> stale_requests_;  ///< Unanswered requests that were stale when they arrived.
};

}  // namespace paxoscope::testing::checks
