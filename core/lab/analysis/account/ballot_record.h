// The ballots of a protocol that chooses one value: their promises and refusals, and who learns the outcome.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <vector>

#include "analysis/facts/stored_values.h"
#include "analysis/subjects/milestone.h"

namespace paxoscope {

/// A value. It follows a simulation whose storyline is Storyline::one_value.
class BallotRecord {
 public:
  /// `replay` stands at the run's start.
  explicit BallotRecord(const RunReplay& replay);

  /// Call this after each event. It appends that event's milestones.
  void observe(const RunReplay& replay, const FactsStep& step, Milestones& found);

 private:
  struct Attempt {
    ServerId proposer = 0;
    Epoch ballot = {};
    BallotDetail detail = {};  ///< Its reports are those of every promise that was made.
    ServerSet heard = 0;       ///< The promises that the proposer has counted.
    bool was_refused = false;
    std::optional<ServerSet> stuck_with = {};  ///< The replies with which this phase was last found stuck.

    [[nodiscard]] Milestone milestone(Stage stage, ServerSet servers, ServerId other = 0) const {
      return {stage, proposer, other, servers, ballot, detail};
    }
  };
  /// One event, as a change of one server.
  struct Change {
    const World& world;
    const FactsStep& step;
    ServerId id;
    const BallotFacts& before;
    const BallotFacts& after;
    const MessageFacts* message;  ///< What this server has handled, or null.
    Milestones& found;
  };

  /// Returns the proposer's latest attempt with this ballot, or null.
  Attempt* find(ServerId proposer, const Epoch& ballot);
  void note_start(const Change& change);
  void note_request(const Change& change, Attempt& attempt, bool is_accept);
  void note_phase_two(const Change& change, Attempt& attempt);
  void note_choice(const Change& change);
  void note_learning(const Change& change);
  void note_answers(const Change& change);
  void note_stuck(const RunReplay& replay, ServerId id, Milestones& found);
  /// Returns the detail of the server's latest attempt, if it has one, about the value that it has learned.
  BallotDetail outcome_at(const Change& change);

  std::array<BallotFacts, kMaxServers + 1> servers_ = {};  ///< By ID.
  std::vector<Attempt> attempts_;                          ///< The latest ones, oldest first.
  uint32_t started_ = 0;
  uint64_t chosen_ = 0;  ///< The identity of the first value that was chosen.
};

}  // namespace paxoscope
