#include "ui/screens/lab/experiment/vary_tool.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "engine/run/run_identity.h"
#include "protocols.h"
#include "ui/kit/frame_work.h"
#include "view/describe_text.h"

namespace paxoscope::ui {

void VaryTool::follow(const Run& run, const ScriptedExperiment& experiment) {
  std::string identity = run_identity(run);
  is_visiting_ = identity == visited_;
  if (is_visiting_ || identity == origin_) return;
  origin_ = std::move(identity);
  visited_.clear();
  world_ = run.scenario().world;
  asked_ = {questions_among(experiment.outcomes), experiment.phrases};
  settings_ = variable_settings(world_, experiment.actions);
  measures_ = {{CurveMeasure::Kind::downtime},
               {CurveMeasure::Kind::leaderless},
               {CurveMeasure::Kind::leader_changes},
               {CurveMeasure::Kind::latency}};
  for (const StoryOutcome& question : asked_.questions)
    measures_.push_back({CurveMeasure::Kind::answer, question});
  protocols_ = {&experiment.protocol};
  for (const auto* protocol : paxoscope::protocols())
    if (protocol != &experiment.protocol && is_compared_by_default(protocol->info()))
      protocols_.push_back(protocol);
  if (measure_ >= measures_.size()) measure_ = 0;
  if (rival_ > protocols_.size()) rival_ = 0;
  choose_setting(setting_ < settings_.size() ? setting_ : 0);
}

void VaryTool::choose_setting(size_t setting) {
  setting_ = setting;
  variations_ = variations_around(settings_[setting], world_);
  values_.clear();
  problem_.clear();
  for (const Variation& variation : variations_) append_item(values_, ", ", variation_value_text(variation));
  restart();
}

void VaryTool::choose_rival(size_t rival) {
  rival_ = rival;
  restart();
}

void VaryTool::type_values(std::string values) {
  values_ = std::move(values);
  Result<std::vector<Variation>> variations =
      parse_variations(concat(variation_name(settings_[setting_]), "=", values_));
  problem_ = variations ? "" : capital(variations.error().text) + ".";
  if (!variations || *variations == variations_) return;
  variations_ = std::move(*variations);
  restart();
}

void VaryTool::restart() {
  std::vector<std::string> ids;
  if (rival_ < protocols_.size()) ids = {protocols_[0]->info().id, protocols_[rival_]->info().id};
  curve_.emplace(variations_, std::move(ids));
  selected_.reset();
}

bool VaryTool::advance(const Run& run) {
  return curve_->advance(run.simulation(), kEventsPerSlice);
}

CurveChart VaryTool::chart() const {
  CurveChart chart{.points = curve_->points(), .measure = measures_[measure_], .selected = selected_};
  for (size_t point = 0; point < chart.points.size(); ++point)
    if (chart.points[point].variation == settings_[setting_]) chart.own = {point, protocols_.front()};
  return chart;
}

Result<std::unique_ptr<Run>> VaryTool::visit(uint64_t seed) {
  if (!selected_) return fail("no point is selected");
  auto run = Run::create(curve_->points()[selected_->point].scenario_of(seed),
                         {selected_->protocol->info().id, seed, {}});
  if (run) visited_ = run_identity(**run);
  return run;
}

}  // namespace paxoscope::ui
