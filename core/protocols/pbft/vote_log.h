// The Prepares and Commits that a server has received. They are volatile, because peers repeat them.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "pbft/cluster.h"
#include "pbft/messages.h"

namespace paxoscope::pbft {

/// Why a vote can never count. It is kept only so that the user can see it.
enum class VoteDefect : uint8_t { none, forged, from_primary };

struct LoggedVote {
  Vote vote = {};
  Phase phase = Phase::prepare;
  VoteDefect defect = VoteDefect::none;
  uint8_t copies = 1;  ///< How often it counts. It exceeds 1 only while Z1.distinct is disabled.

  bool is_for(const PrePrepare& proposal) const {
    return vote.view == proposal.view && vote.request == proposal.request.command;
  }
};

class VoteLog {
 public:
  /// Returns the votes for an index, in order of arrival.
  std::span<const LoggedVote> at(LogIndex index) const;
  size_t index_count() const { return indexes_.size(); }
  bool contains(const LoggedVote& vote) const;

  /// Adds a vote, or counts another copy of it. Only a few votes per signer, phase and index are kept, and
  /// one for the `accepted` proposal is never the one that makes room. `accepted` may be null.
  void add(const LoggedVote& vote, const PrePrepare* accepted);

  /// Returns how many votes support the proposal. With `any_request`, their digests are not compared. Their
  /// signatures are added to `signatures` unless it is null.
  uint32_t tally(Phase phase, const PrePrepare& proposal, bool any_request,
                 std::vector<Signature>* signatures = nullptr) const;

  void drop_through(LogIndex index);
  void drop_views_below(View view);
  void add_to(Hasher& hasher) const;

 private:
  /// A correct server casts one vote per view, and messages of a few views can be under way at once.
  static constexpr size_t kMaxVotesPerSigner = 3;

  struct IndexVotes {
    LogIndex index = 0;
    std::vector<LoggedVote> votes = {};
  };

  /// Returns the position of the first element whose index is at least `index`.
  size_t position_of(LogIndex index) const;

  std::vector<IndexVotes> indexes_;  ///< Ascending.
};

}  // namespace paxoscope::pbft
