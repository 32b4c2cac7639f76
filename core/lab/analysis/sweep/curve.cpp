#include "analysis/sweep/curve.h"

#include <algorithm>
#include <optional>
#include <tuple>
#include <utility>

#include "base/sort_items.h"
#include "base/text.h"
#include "engine/file/writer.h"
#include "protocols.h"

namespace paxoscope {
namespace {

std::optional<int64_t> figure_of(const SeedResult& run, const CurveMeasure& measure) {
  switch (measure.kind) {
    case CurveMeasure::Kind::downtime:
      return run.outcome < RunOutcome::stuck ? std::optional(run.downtime_us) : std::nullopt;
    case CurveMeasure::Kind::leaderless: {
      const StoryOutcome* outage = find_outcome(run.outcomes, {.topic = StoryOutcome::Topic::outage});
      const bool is_over = outage != nullptr && is_affirmed(*outage) && run.outcome != RunOutcome::unsafe;
      return is_over ? std::optional(outage->value) : std::nullopt;
    }
    case CurveMeasure::Kind::leader_changes:
      return run.leader_changes;
    case CurveMeasure::Kind::latency:
      return run.latency_us > 0 ? std::optional(run.latency_us) : std::nullopt;
    case CurveMeasure::Kind::answer:
      break;
  }
  return affirms(run.outcomes, measure.question) ? 1 : 0;
}

}  // namespace

const SweepRow* CurvePoint::row_of(const Protocol<Command>* protocol) const {
  const auto row =
      std::find_if(rows.begin(), rows.end(), [&](const SweepRow& one) { return one.protocol == protocol; });
  return row != rows.end() ? &*row : nullptr;
}

Scenario CurvePoint::scenario_of(uint64_t seed) const {
  Scenario scenario = with_phase_of_seed(plan.scenario, seed);
  Result<std::string> source = write_scenario(scenario);
  PAXO_ASSERT(source.has_value());  // It differs from the plan's only in some times.
  scenario.edited_source = std::move(*source);
  return scenario;
}

size_t count_affirming(const SweepRow& row, const StoryOutcome& question) {
  return static_cast<size_t>(std::count_if(row.runs.begin(), row.runs.end(), [&](const SeedResult& run) {
    return affirms(run.outcomes, question);
  }));
}

CurveValue curve_value(const SweepRow& row, const CurveMeasure& measure) {
  std::vector<std::pair<int64_t, const SeedResult*>> runs;
  for (const SeedResult& run : row.runs)
    if (const std::optional<int64_t> figure = figure_of(run, measure)) runs.emplace_back(*figure, &run);
  CurveValue value{.exists = !runs.empty() && 2 * runs.size() >= row.seeds()};
  if (!value.exists) return value;
  sort_items(runs, [](const auto& one, const auto& other) { return one.first < other.first; });
  if (measure.kind == CurveMeasure::Kind::answer) {
    value.min = value.median = value.max =
        static_cast<int64_t>(100 * count_affirming(row, measure.question) / runs.size());
    if (runs.front().first == 0) value.lowest = runs.front().second;
    if (runs.back().first == 1) value.highest = runs.back().second;
    return value;
  }
  std::tie(value.min, value.lowest) = runs.front();
  // A run without a figure counts as slower than all others, as in SweepRow::median().
  std::tie(value.median, value.middle) = runs[(row.runs.size() - 1) / 2];
  std::tie(value.max, value.highest) = runs.back();
  return value;
}

Curve::Curve(std::vector<Variation> variations, std::vector<std::string> protocols, uint32_t seeds)
    : variations_(std::move(variations)), protocols_(std::move(protocols)), seeds_(seeds) {}

Curve::~Curve() = default;

void Curve::plan_next(const Simulation& simulation) {
  const Variation& variation = variations_[planned_++];
  Result<SweepPlan> plan = plan_sweep(simulation, protocols_.empty() ? "" : protocols_.back(), &variation);
  if (plan && !protocols_.empty())
    std::erase_if(plan->scenario.protocols, [&](const std::string& id) {
      return std::find(protocols_.begin(), protocols_.end(), id) == protocols_.end();
    });
  if (!plan || plan->scenario.protocols.empty()) {
    if (refusal_.empty())
      refusal_ = concat(variation_label(variation), ": ",
                        plan ? "The test does not include this protocol." : plan.error().text);
    return;
  }
  const std::vector<std::string>& played = plan->scenario.protocols;
  for (const std::string& id : protocols_)
    if (refusal_.empty() && std::find(played.begin(), played.end(), id) == played.end())
      refusal_ = concat(variation_label(variation), ": The test does not include ",
                        find_protocol(id)->info().name, ".");
  points_.push_back({variation, *plan});
  plan->seeds = kMaxSweepSeeds;
  sweeps_.push_back(std::make_unique<Sweep>(std::move(*plan)));
}

bool Curve::advance(const Simulation& simulation, uint64_t max_events) {
  PAXO_ASSERT(seeds_ <= kMaxSweepSeeds);
  if (!is_running()) return false;
  if (!is_planned()) {
    plan_next(simulation);
    return is_running();
  }
  sweeps_[playing_]->advance(max_events);
  if (sweeps_[playing_]->finished_seeds() == finished_seeds_ || ++playing_ < sweeps_.size()) return true;
  playing_ = 0;
  ++finished_seeds_;
  for (size_t i = 0; i < points_.size(); ++i) points_[i].rows = sweeps_[i]->rows();
  return is_running();
}

std::vector<const Protocol<Command>*> curve_protocols(std::span<const CurvePoint> points) {
  std::vector<const Protocol<Command>*> played;
  for (const Protocol<Command>* protocol : protocols())
    if (std::any_of(points.begin(), points.end(),
                    [&](const CurvePoint& point) { return point.row_of(protocol) != nullptr; }))
      played.push_back(protocol);
  return played;
}

}  // namespace paxoscope
