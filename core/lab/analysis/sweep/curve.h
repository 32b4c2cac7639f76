// "Vary": a sweep for each value of one setting, and what is plotted of its runs.
#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "analysis/sweep/sweep.h"
#include "engine/run/run.h"

namespace paxoscope {

/// One value of the setting.
struct CurvePoint {
  Variation variation;
  SweepPlan plan;
  std::vector<SweepRow> rows = {};

  /// Returns null if the protocol has not played it.
  [[nodiscard]] const SweepRow* row_of(const Protocol<Command>* protocol) const;
  /// Returns the scenario that a seed has played, with its text.
  [[nodiscard]] Scenario scenario_of(uint64_t seed) const;
};

struct CurveMeasure {
  /// Downtime is what the clients see, and `leaderless` is all the time in which no leader could decide.
  enum class Kind : uint8_t { downtime, leaderless, leader_changes, latency, answer };

  Kind kind = Kind::downtime;
  StoryOutcome question = {};  ///< With Kind::answer, the share of the runs that affirm this, in percent.
};

/// The figures of one protocol at one point.
struct CurveValue {
  /// False unless at least half of the runs have a figure. One that is stuck has no downtime, for example.
  /// Nothing below holds then.
  bool exists = false;
  int64_t min = 0;
  int64_t median = 0;
  int64_t max = 0;
  /// The runs with those figures. For an answer, `lowest` says no and `highest` yes, and either may be null.
  const SeedResult* lowest = nullptr;
  const SeedResult* middle = nullptr;
  const SeedResult* highest = nullptr;
};
CurveValue curve_value(const SweepRow& row, const CurveMeasure& measure);
/// Returns how many of the row's ranked runs answer `question` with yes.
size_t count_affirming(const SweepRow& row, const StoryOutcome& question);

/// Plays a curve in slices: seed 1 at every point, then seed 2, and so on.
class Curve {
 public:
  /// `protocols` are IDs. Without any, it plays all that a sweep compares.
  Curve(std::vector<Variation> variations, std::vector<std::string> protocols,
        uint32_t seeds = kDefaultSweepSeeds);
  Curve(const Curve&) = delete;
  Curve& operator=(const Curve&) = delete;
  ~Curve();

  /// Plans one more point, or else plays up to `max_events` more events. Returns false when it has finished.
  /// Until is_planned(), `simulation` must have the same experiment each time. Then it is not used.
  bool advance(const Simulation& simulation, uint64_t max_events);
  /// Changes the number of seeds, which must be at least finished_seeds().
  void set_seeds(uint32_t seeds) { seeds_ = seeds; }

  [[nodiscard]] bool is_planned() const { return planned_ == variations_.size(); }
  [[nodiscard]] bool is_running() const {
    return !is_planned() || (!points_.empty() && finished_seeds_ < seeds_);
  }
  [[nodiscard]] uint32_t seeds() const { return seeds_; }
  [[nodiscard]] uint32_t finished_seeds() const { return finished_seeds_; }
  /// Their rows have the seeds that all points have finished. A value that could not be planned has no point.
  [[nodiscard]] std::span<const CurvePoint> points() const { return points_; }
  /// Says why the first of those values could not be planned, or lacks a protocol. It is empty if all are
  /// whole.
  [[nodiscard]] const std::string& refusal() const { return refusal_; }

 private:
  void plan_next(const Simulation& simulation);

  std::vector<Variation> variations_;
  std::vector<std::string> protocols_;
  uint32_t seeds_;
  uint32_t finished_seeds_ = 0;
  size_t planned_ = 0;
  std::vector<CurvePoint> points_;
  std::vector<std::unique_ptr<Sweep>> sweeps_;  ///< One for each point.
  size_t playing_ = 0;
  std::string refusal_;
};

/// Returns the protocols that have played any of the points, in the order of the table of protocols.
std::vector<const Protocol<Command>*> curve_protocols(std::span<const CurvePoint> points);

}  // namespace paxoscope
