// Keeps the verdict on progress up to date while a run moves, with a little work in each frame.
#pragma once

#include <optional>
#include <string>
#include <utility>

#include "analysis/availability/progress_text.h"

namespace paxoscope::ui {

/// Watches one simulation, which must outlive it. While the run is paused, the verdict becomes that of the
/// current event. While it plays, the verdict is renewed after each action and every few election timeouts.
class ProgressWatch {
 public:
  explicit ProgressWatch(const Simulation& simulation) : simulation_(&simulation) {}

  /// Call it before each frame. `wants_repair`: the explanation is on screen. Returns whether work is left.
  bool update(bool playing, bool wants_repair);

  [[nodiscard]] const Connectivity& network() const { return network_; }
  /// Returns null until the first trial since the latest fault or jump has ended.
  [[nodiscard]] const ProgressReport* report() const { return report_ ? &*report_ : nullptr; }
  /// Returns "Stuck", for example, or "Checking" if there is no report.
  [[nodiscard]] const char* word() const;
  /// Returns the verdict's sentences. They are empty if there is no report.
  [[nodiscard]] std::string summary() const;
  /// Requires a report.
  [[nodiscard]] const ProgressText& text() const;
  /// Returns null until a search for a repair has ended.
  [[nodiscard]] const Repair* repair() const;

 private:
  using Moment = std::pair<uint64_t, uint64_t>;  ///< A revision of the simulation, and an event.

  /// Returns whether the trial that began last says nothing about the current moment.
  [[nodiscard]] bool is_outdated() const;

  const Simulation* simulation_;
  std::optional<Moment> seen_;
  Connectivity network_;
  Connectivity lasting_network_;  ///< It ignores outages, which the trial has already played.
  Moment tried_;                  ///< Where the latest trial began.
  TimeUs tried_us_ = 0;
  std::optional<ProgressCheck> check_;  ///< Only while it is being played.
  std::optional<ProgressReport> report_;
  mutable std::optional<ProgressText> text_;
  std::optional<FaultRepairSearch> search_;
  bool has_searched_ = false;
};

}  // namespace paxoscope::ui
