// Who would vote for whom, with the logs as they are now.
#pragma once

#include <vector>

#include "engine/answers/holdings.h"

namespace paxoscope {

struct CastVote {
  enum class Reason : uint8_t {
    own,            ///< The candidate supports itself.
    up_to_date,     ///< The voter's log ranks no higher.
    already_given,  ///< The voter has already voted for this candidate in this term.
    better_log,     ///< The voter's log ranks higher.
    later_term,     ///< The voter is in a later term. For a PreVote, the same term is enough.
    already_voted,  ///< The voter has voted for another server in this term.
  };
  ServerId voter = 0;
  Reason reason = Reason::own;

  [[nodiscard]] bool granted() const { return reason <= Reason::already_given; }
};

struct Election {
  uint64_t term = 0;                 ///< 0 unless votes go by logs.
  std::vector<CastVote> votes = {};  ///< One for each voter.
  bool won = false;

  [[nodiscard]] ServerSet supporters() const;
};

/// Where a leader adopts the most recent log, a candidacy is that of the server's log, and has no term.
struct Candidacy {
  ServerId server = 0;
  bool is_under_way = false;  ///< The server is a candidate now, and `next` is that election.
  bool asks_first = false;    ///< It uses PreVote.
  Election next = {};         ///< The election that its next timeout starts.
  Election earliest = {};     ///< The first election that it can win, or else `next`.

  [[nodiscard]] bool can_win() const { return earliest.won; }
};

Candidacy assess_candidacy(const World& world, const Holdings& holdings, ServerId candidate);
/// Returns the votes for a candidate whose timeouts have taken it to `term`.
Election election_in(const Holdings& holdings, const Candidacy& candidacy, uint64_t term);

}  // namespace paxoscope
