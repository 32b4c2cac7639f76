// Raft's rule that a server votes for at most one candidate in a term (Raft §5.2).
#pragma once

#include <array>
#include <map>
#include <optional>

#include "engine/recording/known_state.h"
#include "engine/recording/recording.h"
#include "engine/recording/server_names.h"

namespace paxoscope::traces {

inline constexpr const char* kOneVote = "one-vote";

class VoteCheck {
 public:
  explicit VoteCheck(const ServerNames& names) : names_(names) {}

  /// Takes every line, with its server's state after it. Returns a violation for a second vote.
  std::optional<Violation> add(uint64_t event, const TraceLine& line, const KnownState& state);
  /// Forgets the votes that were only in the server's memory, which a crash may lose without harm.
  void forget_volatile(ServerId server) { volatile_[server].clear(); }
  /// Returns the number of distinct votes so far.
  [[nodiscard]] uint64_t votes() const { return votes_; }

 private:
  struct Vote {
    ServerId voter = 0, candidate = 0;
    Epoch term;
    bool binding = false;  ///< It has reached the disk or has been counted, so it must survive a crash.
  };
  struct Witness {
    ServerId candidate = 0;
    uint64_t event = 0;
  };
  using VotesByTerm = std::map<std::pair<ConfigurationId, uint64_t>, Witness>;

  static std::vector<Vote> votes_in(const TraceLine& line, const KnownState& state);
  std::optional<Violation> add_vote(uint64_t event, const Vote& vote);

  const ServerNames& names_;
  std::array<VotesByTerm, kMaxServerId + 1> binding_, volatile_;  ///< By voter.
  uint64_t votes_ = 0;
};

}  // namespace paxoscope::traces
