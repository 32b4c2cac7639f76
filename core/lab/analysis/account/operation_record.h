// The reads and writes of registers: their two phases, and what their clients are told.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "analysis/facts/stored_values.h"
#include "analysis/subjects/milestone.h"

namespace paxoscope {

/// A value. It follows a simulation whose storyline is Storyline::registers.
///
/// It tells every operation of the user's or the script's. Of the background clients', it tells the run's
/// first in full, and after each action the first that ends, that is stuck, and that returns a stale value.
class OperationRecord {
 public:
  /// Call this after each event. It appends that event's milestones.
  void observe(const RunReplay& replay, const FactsStep& step, Milestones& found);

 private:
  enum class Telling : uint8_t { none, ending, whole };
  /// An operation, from its client's first request until its end.
  struct Request {
    uint64_t id = 0;  ///< As EntryName::request.
    Command command = {};
    Telling telling = Telling::none;
    bool has_retried = false;
    StampedValue completed = {};  ///< The newest value that any operation had completed with when it began.
    Epoch stamp = {};             ///< The timestamp that a write has got.
    bool is_repeated =
        false;              ///< A retry of this write has found an earlier attempt, and writes back instead.
    ServerSet replied = 0;  ///< In the latest phase of its latest attempt.
  };
  /// One attempt of a request at its coordinator.
  struct Round {
    ServerId server = 0;
    RoundView view = {};
    bool is_stored = false;                    ///< A quorum holds its value.
    std::optional<ServerSet> stuck_with = {};  ///< The replies with which this phase was last found stuck.
  };

  /// Returns null once the request has ended.
  Request* find(uint64_t attempt_id);
  static Milestone milestone_of(Stage stage, const Request& request, const Round& round);
  void note_invocation(const HistoryEvent& event);
  void note_rounds(const ClusterFacts& facts, const FactsStep& step, ServerId id, Milestones& found);
  void note_answer(const World& world, const FactsStep& step, const HistoryEvent& event, Milestones& found);
  void note_progress(const RunReplay& replay, Round& round, Milestones& found);

  std::vector<Request> requests_;
  std::vector<Round> rounds_;
  std::map<std::string, StampedValue> completed_;  ///< By key.
  bool has_told_quorum_ = false;                   ///< Some write's Stage::value_stored has been told.
  // What is still to be told of the background clients.
  Telling next_client_ = Telling::whole;
  bool awaits_stuck_ = true;
  bool awaits_stale_ = true;
};

}  // namespace paxoscope
