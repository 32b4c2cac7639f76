// A simulation as a RunSource.
#pragma once

#include <functional>
#include <utility>
#include <vector>

#include "engine/run/run.h"
#include "engine/run/run_source.h"

namespace paxoscope::ui {

/// Reads a simulation that something else owns.
class SimulatedSource final : public RunSource {
 public:
  explicit SimulatedSource(Run& run) : locate_([&run]() -> Run& { return run; }) {}
  /// For an owner that may replace its run, as a lesson does: `locate` returns the current one.
  explicit SimulatedSource(std::function<Run&()> locate) : locate_(std::move(locate)) {}

  [[nodiscard]] const Scenario& scenario() const override { return locate_().scenario(); }
  [[nodiscard]] uint64_t event() const override { return locate_().event(); }
  [[nodiscard]] TimeUs now_us() const override { return locate_().now_us(); }
  [[nodiscard]] TimeUs end_us() const override { return locate_().end_us(); }
  bool step(const Stop& to) override { return locate_().step(to); }
  bool step_back(const Stop& to) override { return locate_().step_back(to); }
  bool seek(uint64_t event) override { return locate_().seek(event); }
  bool seek_time(TimeUs time_us) override { return locate_().seek_time(time_us); }
  bool run_until(TimeUs time_us) override { return locate_().run_until(time_us); }
  void pause_at(const std::vector<Stop>& stops) override { locate_().pause_at(stops); }
  [[nodiscard]] bool at_pause() const override { return locate_().at_pause(); }
  [[nodiscard]] Observation observe(const LogWindow& window) const override {
    return locate_().observe(window);
  }
  [[nodiscard]] const Timeline& timeline() const override { return locate_().timeline(); }
  [[nodiscard]] std::vector<Violation> violations() const override { return locate_().violations(); }
  [[nodiscard]] bool violated() const override { return locate_().violated(); }
  [[nodiscard]] std::vector<LessonStep> narration() const override { return locate_().lesson(); }
  [[nodiscard]] std::vector<ExpectationResult> expectations() const override {
    return locate_().expectations();
  }
  [[nodiscard]] Run* simulator() const override { return &locate_(); }

 private:
  std::function<Run&()> locate_;
};

}  // namespace paxoscope::ui
