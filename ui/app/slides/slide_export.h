// Everything that can be exported for slides from the open lesson or run.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "analysis/metrics/experiment.h"
#include "ui/app/app.h"
#include "ui/app/slides/animation.h"
#include "ui/app/slides/strip_moments.h"

namespace paxoscope::ui {

enum class SlideKind : uint8_t { lesson, diagram, run, metrics, latency, throughput, strip };

inline constexpr uint64_t kMaxDiagramEvents = 5000;

/// Works on a copy of what the App shows, so that exporting changes neither the user's run nor their
/// progress.
class SlideExport {
 public:
  static Result<std::unique_ptr<SlideExport>> create(App& app);

  /// Identifies the scenario, the protocol and the seed, under which the dialog remembers the user's edits.
  [[nodiscard]] std::string run_key() const;

  [[nodiscard]] bool offers(SlideKind kind) const;
  /// Returns the lesson steps or the events from which the user can choose.
  [[nodiscard]] SlideRange bounds(SlideKind kind) const;
  [[nodiscard]] SlideRange suggestion(SlideKind kind) const;

  /// Returns the time of an event within the diagram's bounds.
  [[nodiscard]] TimeUs time_of(uint64_t event) const {
    return frame().timeline.event_times_us[static_cast<size_t>(event)];
  }

  /// Returns the servers' names as the user would type them, or "" for a recording, which has its own.
  [[nodiscard]] std::string typed_names() const;
  /// Renames the servers in the strip and the diagram. An error changes nothing.
  Result<void> rename_servers(std::string_view typed);

  /// Returns what the last diagram that was planned can hide; see diagram_kinds().
  [[nodiscard]] const std::vector<std::string>& kinds() const { return kinds_; }
  [[nodiscard]] bool shows(const std::string& kind) const;
  /// Shows or hides one of kinds(). From then on, the range no longer decides what is hidden.
  void show(const std::string& kind, bool shown);

  /// Returns the moments for a strip, which must be offered and prepared.
  StripMoments& moments() { return *moments_; }
  /// Returns a moment with its default heading and caption, under the servers' names.
  StripMoment described(const StripMoment& moment);
  /// Return the Moments and the Description of public/slides-strip.js.
  [[nodiscard]] std::string moments_json() const;
  std::string description_json(const StripMoment& moment);
  /// The moments that plan() puts into a strip.
  std::vector<StripMoment>& strip() { return strip_; }

  /// Does a little of the simulation that `kind` needs. Call it until it returns false, before plan().
  bool prepare(SlideKind kind);
  /// Returns an offered figure, which must not outlive this object. A still figure has one shot.
  /// Plots and the strip ignore `range`, and only animations use `speed`.
  Result<Animation> plan(SlideKind kind, SlideRange range, double speed);
  /// Returns the suggested diagram, plots or strip as an SVG document.
  Result<std::string> still_svg(SlideKind kind, const SlideStyle& style);

 private:
  Result<void> copy_run(const Run& run);
  [[nodiscard]] Frame frame() const;
  [[nodiscard]] Animation still(Slide slide) const;
  Animation plan_diagram(SlideRange events);
  [[nodiscard]] Result<Animation> plan_plots(SlideKind kind) const;

  Scenario scenario_;
  std::unique_ptr<Run> run_;  ///< Null for a recording, of which only the timeline is copied.
  Timeline recorded_timeline_;
  Observation seen_;
  uint64_t last_event_ = 0;
  SlideRange suggested_events_;
  TimelineView view_;
  std::vector<std::string> hidden_;  ///< What the lab hides.
  std::vector<std::string> kinds_, hidden_kinds_;
  bool user_chose_kinds_ = false;
  std::vector<std::string> names_;
  size_t servers_ = 0;
  bool is_comparison_ = false;
  std::optional<StripMoments> moments_;
  std::vector<StripMoment> strip_;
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
