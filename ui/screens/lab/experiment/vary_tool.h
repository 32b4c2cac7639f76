// The state of "Vary": what the user has chosen, and its curve. It outlasts a visit to one of the curve's
// runs.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "analysis/experiment/scripted_experiment.h"
#include "analysis/sweep/curve_text.h"
#include "ui/views/charts/curve_chart.h"

namespace paxoscope::ui {

class VaryTool {
 public:
  /// Call it whenever the lab has another experiment. The choices stay where they can.
  void follow(const Run& run, const ScriptedExperiment& experiment);
  /// Plays a slice of the curve. `run` is the lab's. Returns whether work is left.
  bool advance(const Run& run);

  // Each of the choices is a position in its list.
  [[nodiscard]] const std::vector<Variation>& settings() const { return settings_; }
  [[nodiscard]] size_t setting() const { return setting_; }
  void choose_setting(size_t setting);
  [[nodiscard]] const std::vector<CurveMeasure>& measures() const { return measures_; }
  [[nodiscard]] size_t measure() const { return measure_; }
  void choose_measure(size_t measure) { measure_ = measure; }
  /// The run's own protocol comes first. The choice after the last stands for all of them.
  [[nodiscard]] const std::vector<const Protocol<paxoscope::Command>*>& protocols() const {
    return protocols_;
  }
  [[nodiscard]] size_t rival() const { return rival_; }
  void choose_rival(size_t rival);
  /// Returns the values as the user types them: "25ms, 50ms".
  [[nodiscard]] const std::string& values() const { return values_; }
  void type_values(std::string values);
  /// Says what is wrong with them. The curve is then that of the last good ones.
  [[nodiscard]] const std::string& problem() const { return problem_; }

  // These require follow().
  Curve& curve() { return *curve_; }
  [[nodiscard]] const Curve& curve() const { return *curve_; }
  [[nodiscard]] const CurveQuestions& asked() const { return asked_; }
  [[nodiscard]] CurveChart chart() const;
  [[nodiscard]] const std::optional<CurveSpot>& selected() const { return selected_; }
  void select(const CurveSpot& spot) { selected_ = spot; }

  /// Returns a run of the selected spot, at event 0. The curve stays while the lab shows it.
  Result<std::unique_ptr<Run>> visit(uint64_t seed);
  [[nodiscard]] bool is_visiting() const { return is_visiting_; }

 private:
  void restart();

  std::string origin_;   ///< The identity of the run that is varied.
  std::string visited_;  ///< The same for the latest result of visit().
  bool is_visiting_ = false;
  WorldConfig world_;
  CurveQuestions asked_;
  std::vector<Variation> settings_;
  size_t setting_ = 0;
  std::vector<CurveMeasure> measures_;
  size_t measure_ = 0;
  std::vector<const Protocol<paxoscope::Command>*> protocols_;
  size_t rival_ = 0;
  std::string values_;
  std::string problem_;
  std::vector<Variation> variations_;
  std::optional<Curve> curve_;
  std::optional<CurveSpot> selected_;
};

}  // namespace paxoscope::ui
