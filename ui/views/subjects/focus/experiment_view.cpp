#include "ui/views/subjects/focus/experiment_view.h"

#include <algorithm>
#include <cmath>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "analysis/sweep/curve_text.h"
#include "base/text.h"
#include "engine/run/run_identity.h"
#include "ui/kit/frame_work.h"
#include "ui/views/charts/curve_chart.h"

namespace paxoscope::ui {
namespace {

struct LessonQuestions {
  std::string run;  ///< Identifies the run that the others are about.
  std::optional<ScriptedExperiment> experiment = {};
  std::optional<Odds> odds = {};
  std::optional<Curve> curve = {};
};

LessonQuestions& questions_of(Context& context, const Run& run) {
  auto& kept = context.memory.of<std::shared_ptr<LessonQuestions>>("lesson questions");
  if (std::string identity = run_identity(run); !kept || kept->run != identity) {
    kept = std::make_shared<LessonQuestions>();
    kept->run = std::move(identity);
  }
  return *kept;
}

/// Each frame does the same share of the work on any machine. A figure cannot wait for later frames.
template <class Advance>
void work_on_view(Context& context, const Advance& advance) {
  constexpr int kSlicesPerFrame = 64;
  for (int slices = 0; advance();)
    if (++slices == kSlicesPerFrame && drawing_on_screen()) return void(context.animating = true);
}

}  // namespace

float experiment_view_height(const Run& run, StepView view, float width, float zoom) {
  if (view == StepView::timeouts) return px(250 * zoom);
  const std::vector<ScenarioStep>& steps = run.scenario().steps;
  const auto is_told = [](const ScenarioStep& step) { return !step.title.empty(); };
  return odds_chart_height(width, static_cast<size_t>(std::count_if(steps.begin(), steps.end(), is_told)),
                           zoom);
}

void draw_experiment_view(Context& context, const Rect& area, const Run& run, StepView view, float zoom,
                          bool hides) {
  LessonQuestions& asked = questions_of(context, run);
  const ChartButton describe = [&](const Rect& rect, const std::string& label, const std::string& value,
                                   bool) {
    context.semantics.add(label, SemanticRole::text, label, value, rect);
    return false;
  };
  const Rect chart{area.min,
                   {area.max.x, area.min.y + experiment_view_height(run, view, area.width(), zoom)}};
  if (view == StepView::timeouts) {
    const WorldConfig& world = run.scenario().world;
    if (!asked.curve)
      asked.curve.emplace(variations_around({.value = world.election_timeout_us}, world),
                          std::vector{run.options().protocol});
    work_on_view(context, [&] { return asked.curve->advance(run.simulation(), kEventsPerSlice); });
    const Curve& curve = *asked.curve;
    const std::string caption =
        concat("Time without a leader: the median and the range of ", curve.finished_seeds(), " runs");
    elided_text({chart.min.x, chart.min.y + px(11 * zoom)}, Font::regular, std::round(14 * zoom), ink.body,
                caption, chart.width());
    if (curve.finished_seeds() > 0)
      draw_curve_chart({{chart.min.x, chart.min.y + px(24 * zoom)}, chart.max},
                       {.points = curve.points(), .measure = {CurveMeasure::Kind::leaderless}, .zoom = zoom},
                       describe);
    return;
  }
  if (!asked.experiment) {
    const Outcomes questions = questions_among(asked.experiment.emplace(run.simulation(), 0).outcomes);
    if (std::vector<OddsStep> steps = narrated_odds_steps(run.simulation());
        !questions.empty() && !steps.empty())
      asked.odds.emplace(*asked.experiment, std::move(steps), Outcomes{questions[first_question(questions)]});
  }
  if (!asked.odds) return;
  work_on_view(context, [&] { return asked.odds->advance(kEventsPerSlice); });
  const std::vector<OddsStep>& steps = asked.odds->steps();
  const auto is_passed = [&](const OddsStep& step) { return step.event + (hides ? 1 : 0) <= run.event(); };
  const auto passed = static_cast<size_t>(std::count_if(steps.begin(), steps.end(), is_passed));
  draw_odds_chart(chart,
                  {.odds = *asked.odds,
                   .steps = telling_steps(*asked.odds, steps.size()),
                   .shown_steps = passed,
                   .zoom = zoom},
                  describe);
}

}  // namespace paxoscope::ui
