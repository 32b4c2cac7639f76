// Everything that can be exported for slides from the open lesson or run.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "scenarios/metrics/experiment.h"
#include "ui/app/app.h"
#include "ui/app/slides/animation.h"

namespace paxoscope::ui {

enum class SlideKind : uint8_t { lesson, diagram, run, metrics, latency, throughput };

inline constexpr uint64_t kMaxDiagramEvents = 5000;

/// Works on a copy of what the App shows, so that exporting changes neither the user's run nor their
/// progress.
class SlideExport {
 public:
  static Result<std::unique_ptr<SlideExport>> create(App& app);

  [[nodiscard]] bool offers(SlideKind kind) const;
  /// Returns the lesson steps or the events from which the user can choose.
  [[nodiscard]] SlideRange bounds(SlideKind kind) const;
  [[nodiscard]] SlideRange suggestion(SlideKind kind) const;

  /// Does a little of the simulation that `kind` needs. Call it until it returns false, before plan().
  bool prepare(SlideKind kind);
  /// Returns an offered figure, which must not outlive this object. A still figure has one shot.
  /// Plots ignore `range`, and only animations use `speed`.
  Result<Animation> plan(SlideKind kind, SlideRange range, double speed);
  /// Returns the suggested diagram or plots as an SVG document.
  Result<std::string> still_svg(SlideKind kind, const SlideStyle& style);

 private:
  Result<void> copy_run(const Run& run);
  [[nodiscard]] Frame frame() const;
  [[nodiscard]] Animation still(Slide slide) const;
  [[nodiscard]] Result<Animation> plan_plots(SlideKind kind) const;

  Scenario scenario_;
  std::unique_ptr<Run> run_;  ///< Null for a recording, of which only the timeline is copied.
  Timeline recorded_timeline_;
  Observation seen_;
  uint64_t last_event_ = 0;
  SlideRange suggested_events_;
  TimelineView view_;
  std::vector<std::string> hidden_;
  std::vector<LessonStep> no_steps_;
  std::optional<Experiment> experiment_;

  struct OpenLesson {
    Scenario scenario;
    RunOptions options;
    size_t steps = 0;
  };
  std::optional<OpenLesson> lesson_;
};

}  // namespace paxoscope::ui
