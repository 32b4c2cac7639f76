// Searches for the ballots that leave acceptors with given proposals for one value or one slot.
//
// The search may assume that ballots run one after another, in ascending order, because every run has such an
// equivalent. Each whole number is at most one ballot.
#pragma once

#include <array>
#include <string>
#include <vector>

#include "feasibility/log_feasibility.h"
#include "replica/options.h"

namespace paxoscope::ballots {

struct Acceptor {
  uint32_t promised = UINT32_MAX;  ///< A promise that was not typed may be as high as needed.
  uint32_t accepted = 0;           ///< The ballot of its proposal, or 0 for none.
  std::string value = {};
};

/// The typed state of one value or slot.
struct Slot {
  ServerSet members = 0;
  QuorumSizes quorums = {};
  uint32_t index = 0;                                    ///< 0 for a single value.
  std::array<Acceptor, kMaxServers + 1> acceptors = {};  ///< By server ID.

  /// Returns the acceptors whose promise is at least `ballot`.
  [[nodiscard]] ServerSet may_promise(uint32_t ballot) const;
  /// Returns the acceptors that have accepted `ballot`, or with `or_later` also a later one.
  [[nodiscard]] ServerSet holders(uint32_t ballot, bool or_later = false) const;
};

/// What one ballot proposes in one slot.
struct Proposal {
  uint32_t ballot = 0;
  std::string value = {};
  ServerSet accepters = 0;
  // A quorum of promises allows the value if it is within `supporters`, and has one of `reporters`.
  ServerSet supporters = 0;
  ServerSet reporters = 0;  ///< They report the value. Empty if the proposer brings it.
};

struct SlotHistory {
  LogVerdict verdict = {};               ///< It has a text only if the state is impossible.
  std::vector<Proposal> proposals = {};  ///< If it is possible: by ascending ballot.
};

/// One ballot of a run that ends in the typed state.
struct PlannedBallot {
  uint32_t number = 0;
  ServerId leader = 0;   ///< It is in the quorum. 0 stands for a proposer that is no acceptor.
  ServerSet quorum = 0;  ///< The leader receives their promises.
  std::vector<Proposal> proposals = {};  ///< By index - 1, up to the last one that anybody accepts.
  // The rest is only for a log. A leader crashes before it has persisted the entries after `kept`.
  uint32_t first = 1;      ///< The first index that the leader does not know to be decided.
  uint32_t inherited = 0;  ///< Up to this index, it proposes reported entries and no-ops.
  uint32_t kept = 0;
  uint32_t decided = 0;    ///< It decides the indexes from `first` to this one.
  ServerSet informed = 0;  ///< They learn of that.
};

struct Plan {
  LogVerdict verdict = {};
  std::vector<PlannedBallot> ballots = {};  ///< If the state is possible: ascending.
};

/// The steps that the searches for one verdict may take together.
inline constexpr int64_t kMaxSteps = 4'000'000;

/// Ends each verdict on a log that would not hold if the entries at an index had the same value.
inline constexpr const char* kAssumesDifferentValues =
    ". This assumes that different numbers at one index are different values, although a leader may propose "
    "the same value again in its own ballot";

/// Returns the promises of `config`, with nothing accepted.
Slot empty_slot(const WorldConfig& config, ServerSet members);
/// Subtracts its steps from `steps_left`. The verdict is unknown only if they run out.
SlotHistory explain_slot(const WorldConfig& config, const Slot& slot, int64_t& steps_left);
/// Adds members of `from` to `quorum` until it has `size`.
void fill_quorum(ServerSet& quorum, ServerSet from, uint32_t size);
/// Returns "A", "A and B" or "A, B and C", with the names that were typed.
std::string acceptor_names(const WorldConfig& config, ServerSet servers);

}  // namespace paxoscope::ballots
