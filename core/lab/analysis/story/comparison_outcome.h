// How the two sides of a comparison end, and the sentence that says how they differ.
#pragma once

#include <array>
#include <optional>
#include <string>

#include "analysis/metrics/measured_run.h"
#include "analysis/story/story_claim.h"
#include "analysis/story/story_player.h"

namespace paxoscope {

using SideNames = std::array<std::string, 2>;

/// Measures what the clients see of both sides up to the scenario's end, as the Metrics tool does. When the
/// servers could decide is in each side's account.
class ComparisonOutcome {
 public:
  /// `story` must have two sides, must be complete, and must outlive the outcome.
  explicit ComparisonOutcome(const StoryPlayer& story);
  ComparisonOutcome(const ComparisonOutcome&) = delete;
  ComparisonOutcome& operator=(const ComparisonOutcome&) = delete;

  /// Plays at most `max_events` more events of each side. Returns whether both have been measured.
  bool advance(uint64_t max_events = UINT64_MAX);
  [[nodiscard]] bool is_complete() const { return is_complete_; }
  /// Requires is_complete().
  [[nodiscard]] const RunMetrics& metrics(size_t side) const { return metrics_[side]; }
  [[nodiscard]] const Account& account(size_t side) const { return story_.story(side).account(); }

 private:
  const StoryPlayer& story_;
  std::array<MeasuredInputs, 2> inputs_;
  std::array<MeasuredRun, 2> runs_;
  std::array<bool, 2> has_ended_ = {};
  std::array<RunMetrics, 2> metrics_;
  bool is_complete_ = false;
};

/// Returns the claims of outcome_headline(), which are empty if there is no headline.
Sentences outcome_claims(const ComparisonOutcome& outcome, size_t side, TimeUs now_us);
/// Returns "Recovered after 1.20 s." or "Still down." for a side that is at rest at `now_us`. Returns nothing
/// if the side could decide throughout, or has not settled.
std::optional<std::string> outcome_headline(const ComparisonOutcome& outcome, size_t side, TimeUs now_us);

/// Returns the claims of compare_outcomes().
Sentences closing_claims(const Run& run, const ComparisonOutcome& outcome, const SideNames& names,
                         const std::array<const ProgressReport*, 2>& reports);
/// Returns a sentence with each side's gaps, its downtime and their cause, and another one if servers were
/// added. `run` must be at rest. `reports` are the verdicts on its sides; without them, no cause is named.
std::string compare_outcomes(const Run& run, const ComparisonOutcome& outcome, const SideNames& names,
                             const std::array<const ProgressReport*, 2>& reports);

}  // namespace paxoscope
