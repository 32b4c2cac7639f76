// Enforces an assignment's rules and judges its goal. The student's screen and the marking share it.
#pragma once

#include <memory>
#include <span>
#include <string>

#include "assignment/variant.h"

namespace paxoscope {
class World;
struct RunState;
}  // namespace paxoscope

namespace paxoscope::assignment {

/// How much of an assignment's limits has been used.
struct Usage {
  uint32_t actions = 0;
  uint32_t moves = 0;  ///< All actions except drops.
  uint32_t crashes = 0;
  uint32_t proposals = 0;

  void add(const Action& action);
};

/// Fails with a sentence unless the assignment permits `action` in `world`, after `used`. The simulator may
/// still find the action impossible.
Result<void> check_move(const Assignment& assignment, const Usage& used, const World& world,
                        const Action& action);

/// Returns the simulator's refusal of a move as a sentence.
tl::unexpected<Error> impossible_move(const Error& reason);

struct GoalStatus {
  bool reached = false;  ///< The goal held after some action. Later moves do not take that back.
  Usage used;
  uint32_t moves_to_goal = 0;  ///< The number of moves after which the goal first held.
  std::string sentence;        ///< What was achieved, or else what is missing.
};

/// Replays one attempt, an action at a time.
class Referee {
 public:
  /// Plays the opening. Fails if it is impossible, or if the goal holds before the first move.
  static Result<std::unique_ptr<Referee>> create(Variant variant);
  // The state points to the variant's scenario.
  Referee(const Referee&) = delete;
  Referee& operator=(const Referee&) = delete;
  ~Referee();

  /// Fails if `action` is not permitted or impossible.
  Result<void> play(const Action& action);
  [[nodiscard]] const GoalStatus& status() const { return status_; }
  [[nodiscard]] const World& world() const;

 private:
  explicit Referee(Variant variant);
  void judge_goal();

  Variant variant_;
  std::unique_ptr<RunState> state_;
  GoalStatus status_;
};

/// Replays `moves` from the start. Call it when the moves change, rather than in every frame.
Result<GoalStatus> judge(const Variant& variant, std::span<const Action> moves);

/// Fails unless the assignment can be started as written and in a sample of its variants. It does not check
/// that the goal can be reached.
Result<void> check_assignment(const Assignment& assignment);

}  // namespace paxoscope::assignment
