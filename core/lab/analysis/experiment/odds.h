// "Was it luck?" From each step of a run, it plays other futures, and counts those that end the same way.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "analysis/experiment/scripted_experiment.h"
#include "engine/run/run.h"

namespace paxoscope {

inline constexpr uint32_t kDefaultFutures = 100;

struct OddsStep {
  uint64_t event = 0;
  std::string label;
  uint64_t pauses = 0;  ///< How many of the events up to it are a lesson's pauses, which a script lacks.
};

/// Returns the steps of a complete story, without those that only set the stage. Of a long one, it takes a
/// part.
std::vector<OddsStep> odds_steps(const Story& story, const ScriptedExperiment& experiment);
/// Returns the steps of a lesson that have a title.
std::vector<OddsStep> narrated_odds_steps(const Simulation& simulation);

/// The futures from one step, for one question.
struct StepOdds {
  uint32_t runs = 0;
  uint32_t same = 0;        ///< Those that give the same answer as the run.
  uint32_t incomplete = 0;  ///< Those that could not perform a later action. They are counted too.
  uint32_t other_seed = 0;  ///< The first seed with the other answer, or 0.
};

/// A future has other delays and timeouts, and the same later actions at their places. Seed 1 is played from
/// every step, then seed 2, and so on.
class Odds {
 public:
  /// `experiment` must outlive this object. There must be a question.
  Odds(const ScriptedExperiment& experiment, std::vector<OddsStep> steps, Outcomes questions);
  // The run in progress refers to the questions.
  Odds(const Odds&) = delete;
  Odds& operator=(const Odds&) = delete;

  /// Plays about `budget` more events. Returns false when all futures have been played.
  bool advance(int64_t budget);
  /// Changes the number of futures for each step, which must be at least finished_runs().
  void set_runs(uint32_t runs);

  [[nodiscard]] const ScriptedExperiment& experiment() const { return experiment_; }
  [[nodiscard]] const std::vector<OddsStep>& steps() const { return steps_; }
  [[nodiscard]] const Outcomes& questions() const { return questions_; }
  /// At first this is kDefaultFutures, or fewer if the run is long.
  [[nodiscard]] uint32_t runs() const { return runs_; }
  [[nodiscard]] uint32_t finished_runs() const { return finished_runs_; }
  [[nodiscard]] bool is_running() const { return finished_runs_ < runs_; }
  /// Returns one count for each step, of the seeds that all steps have finished.
  [[nodiscard]] std::span<const StepOdds> counts(size_t question) const {
    return std::span(counts_).subspan(question * steps_.size(), steps_.size());
  }
  /// Returns the first step from which on every future has ended the same way. It is steps().size() if there
  /// is none.
  [[nodiscard]] size_t settling_step(size_t question) const;
  /// Returns a comparison of the run, on the left, with its future from `step` for `seed`, at event 0.
  [[nodiscard]] Result<std::unique_ptr<Run>> beside_future(size_t step, uint32_t seed) const;

 private:
  void count_future();

  const ScriptedExperiment& experiment_;
  std::vector<OddsStep> steps_;
  Outcomes questions_;
  uint32_t runs_ = kDefaultFutures;
  uint32_t finished_runs_ = 0;
  std::vector<StepOdds> counts_;    ///< By question, and then by step.
  std::vector<StepOdds> counting_;  ///< The same, with the seed in progress.
  OutcomeRun own_run_;
  std::vector<OutcomeRun> starts_;  ///< The own run at each of the steps that it has reached.
  size_t step_ = 0;
  std::optional<OutcomeRun> playing_;
};

}  // namespace paxoscope
