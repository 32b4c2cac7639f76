// A comparison's story on the screen: both sides at one time, and how they end.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <tuple>
#include <utility>

#include "analysis/story/prediction.h"
#include "ui/screens/lab/beside.h"
#include "ui/screens/lab/compared_side.h"
#include "ui/screens/lab/decision_strip.h"

namespace paxoscope::ui {

class ComparisonView {
 public:
  struct Setting {
    StepChoice choice;
    SideNames names;
    std::array<const ProgressReport*, 2> reports = {};  ///< Null while there is no verdict.
    bool has_motion = true;
    double now_s = 0;
  };

  /// `run` must outlive the view.
  ComparisonView(Run& run, TimeUs first_us) : run_(run), story_(run, first_us) {}

  /// Works on the stories and the outcome for one frame. Returns whether there is more to do.
  bool work(uint64_t max_events);
  /// Returns where Next leads, or nothing while that is not known yet. At rest, it leads nowhere else.
  [[nodiscard]] std::optional<ComparisonStory::Stop> next_stop(const StepChoice& choice) const;
  /// These two move the run.
  void go_forward(const ComparisonStory::Stop& stop);
  void go_back(const StepChoice& choice);
  /// Describes the run's moment, if that has changed. Returns whether it has.
  bool refresh(const Setting& setting);
  /// Ends the motion that Next has begun. Returns false if there is none.
  bool finish_motion();

  [[nodiscard]] bool is_moving() const {
    return sides_[0].scene().is_moving() || sides_[1].scene().is_moving();
  }
  [[nodiscard]] bool is_at_rest() const { return is_at_rest_; }
  /// Returns what is new at this moment, on either side.
  [[nodiscard]] const ToldStep& told() const { return told_; }
  [[nodiscard]] const std::optional<Prediction>& prediction() const { return prediction_; }

  /// Draws both sides, and under them the remark or the closing sentence.
  void draw(Context& context, const Rect& area, BesideLab& beside, bool ignores_pointer) const;
  void draw_strip(Context& context, const Rect& area) const { draw_decision_strip(context, area, strip_); }

 private:
  using Stops = std::vector<ComparisonStory::Stop>;
  /// All that the description depends on: the stories, each side's event, the stops passed, the subject, and
  /// which of the outcome and the two verdicts are known.
  using Moment = std::tuple<uint64_t, uint64_t, uint64_t, size_t, std::optional<Subject>, bool, bool, bool>;

  [[nodiscard]] std::pair<uint64_t, TimeUs> outcome_inputs() const {
    return {story_.revision(), run_.end_us()};
  }
  [[nodiscard]] bool knows_outcome() const {
    return outcome_ && outcome_->is_complete() && measured_ == outcome_inputs();
  }
  void describe_side(size_t side, std::span<const ComparisonStory::Stop> passed, const Setting& setting);
  /// Moves the run there and back if the step is not at its side's current event.
  ToldStep tell(size_t side, const StoryStep& step, const Setting& setting);
  void describe_strip(const Stops& stops, size_t passed, const Setting& setting);
  void draw_remark(Context& context, const Rect& area) const;

  Run& run_;
  ComparisonStory story_;
  std::optional<ComparisonOutcome> outcome_;
  std::pair<uint64_t, TimeUs> measured_;  ///< The stories' revision and the duration that `outcome_` is for.
  std::optional<Moment> described_;
  std::optional<std::array<uint64_t, 2>> came_from_;  ///< The events that Next has just left.
  std::array<ComparedSide, 2> sides_;
  ToldStep told_;
  std::optional<Prediction> prediction_;
  DecisionStrip strip_;
  bool is_at_rest_ = false;
};

}  // namespace paxoscope::ui
