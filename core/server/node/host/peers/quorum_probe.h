// Finds out whether a majority of a proposed membership responds.
//
// An open connection proves little: a frozen process or a silently broken link keeps it open. So a server
// counts as reachable only after it has answered a probe that was sent for this very change.
#pragma once

#include <cstdint>
#include <string>

#include "base/text.h"
#include "base/types.h"

namespace paxoscope::native {

class QuorumProbe {
 public:
  static constexpr int64_t kResendMs = 100;
  static constexpr int64_t kMaxWaitMs = 2'000;

  /// `self` is the server that asks. It counts as reachable if it is one of `voters`.
  QuorumProbe(ServerSet voters, ServerId self) : voters_(voters), silent_(voters & ~server_bit(self)) {}

  void record_answer(ServerId from) { silent_ &= ~server_bit(from); }
  /// Returns the voters that have not answered yet.
  ServerSet silent() const { return silent_; }
  bool has_majority() const { return 2 * count_of(silent_) < count_of(voters_); }

  /// Returns the error message for a probe that found no majority.
  std::string refusal() const {
    std::string ids;
    for (const ServerId id : servers_in(silent_)) ids += concat(ids.empty() ? "" : ", ", id);
    const bool several = count_of(silent_) > 1;
    return concat(several ? "servers " : "server ", ids, several ? " are" : " is",
                  " unreachable, so the change would leave no majority (", count_of(voters_ & ~silent_),
                  " of ", count_of(voters_), " voters reachable); start or remove ", several ? "them" : "it",
                  " first, or force the change (FORCE)");
  }

 private:
  ServerSet voters_;
  ServerSet silent_;
};

}  // namespace paxoscope::native
